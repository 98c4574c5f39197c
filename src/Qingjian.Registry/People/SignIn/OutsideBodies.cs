using Qingjian.Registry.Contract;

namespace Qingjian.Registry.People.SignIn;

/// <summary>Reads the names of outside bodies off the posts that are held today.</summary>
internal sealed class OutsideBodies(SignInDb db) : IOutsideBodies
{
    public async Task<string?> FindName(Role role, string division, CancellationToken ct)
    {
        var posts = await db.PostsHeldOn(db.Today).Where(post => post.Role == role && post.Division == division).ToListAsync(ct);
        return posts.Select(post => post.OrganisationName).Distinct().ToList() is [var only] ? only : null;
    }
}
