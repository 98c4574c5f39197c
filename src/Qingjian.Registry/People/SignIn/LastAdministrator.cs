namespace Qingjian.Registry.People.SignIn;

/// <summary>Every area keeps a security administrator whose access has no end: only he can give posts and correct a last day.</summary>
internal static class LastAdministrator
{
    /// <summary>The posts of security administrators who serve today, with no end of the post and no last day.</summary>
    public static Task<List<Post>> ListPermanentPosts(SignInDb db, CancellationToken ct) =>
        db.QueryActivePosts()
            .Where(post =>
                post.Role == Role.SecurityAdministrator && post.Until == null && !db.Tenures.Any(person => person.Id == post.PersonId && person.LeftOn != null)
            )
            .ToListAsync(ct);

    /// <summary>Why these posts may not end; null when another administrator stays for the area of each.</summary>
    public static Refusal? CheckMayEnd(IReadOnlyList<Post> permanentPosts, Func<Post, bool> isEnding) =>
        permanentPosts
            .Where(isEnding)
            .All(endingPost =>
                permanentPosts.Any(other => !isEnding(other) && endingPost.Division.StartsWith(DivisionScope.Prefix(other.Division), StringComparison.Ordinal))
            )
            ? null
            : Refusal.Of("last-administrator", "这是本辖区最后一位长期在任的安全管理员，此后将无人管理账号。请先任命接任的安全管理员，再办理。");
}
