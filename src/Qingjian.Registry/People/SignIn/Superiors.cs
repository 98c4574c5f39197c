namespace Qingjian.Registry.People.SignIn;

internal sealed class Superiors(SignInDb db) : ISuperiors
{
    public async Task<bool> Hold(Role role, CancellationToken ct)
    {
        var areas = await db.Serving().Where(post => post.Role == role).Select(post => post.Division).ToListAsync(ct);
        return areas.Select(DivisionScope.Prefix).Any(area => area != db.ScopeOfCaller && db.ScopeOfCaller.StartsWith(area, StringComparison.Ordinal));
    }
}
