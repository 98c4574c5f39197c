namespace Qingjian.Registry.People.SignIn;

internal sealed class Superiors(SignInDb db) : ISuperiors
{
    public async Task<bool> HasHolder(Role role, CancellationToken ct)
    {
        var areas = await db.QueryActivePosts().Where(post => post.Role == role).Select(post => post.Division).ToListAsync(ct);
        return areas.Select(DivisionScope.Prefix).Any(area => area != db.ScopeOfCaller && db.ScopeOfCaller.StartsWith(area, StringComparison.Ordinal));
    }
}
