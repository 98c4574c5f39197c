namespace Qingjian.Platform.Core.Access;

/// <summary>Builds the callers for posts that are held today. Implemented by the module that stores the posts.</summary>
public interface IPostCallers
{
    /// <summary>Lets background work read as the holder of a post would.</summary>
    /// <returns>The holder in this post and in those that are joined with it; null if nobody can work in the post today.</returns>
    Task<Caller?> FindReader(string postId, CancellationToken ct);

    /// <summary>Finds who could be addressed about a matter, whatever the caller's area.</summary>
    /// <returns>A caller for each post that is held today in an area that contains one of the divisions, for the enterprise, or by one of the people.</returns>
    Task<IReadOnlyList<Caller>> ListInCharge(IReadOnlyList<string> divisions, string? enterpriseId, IReadOnlyList<string> people, CancellationToken ct);

    /// <summary>Today's posts of the bureau's staff that are for exactly one of these division codes, or are held by one of these people.</summary>
    Task<IReadOnlyList<Caller>> ListStaff(IReadOnlyList<string> divisions, IReadOnlyList<string> personIds, CancellationToken ct);
}
