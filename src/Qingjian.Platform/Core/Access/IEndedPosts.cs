namespace Qingjian.Platform.Core.Access;

/// <summary>What goes on in the name of a post, such as a subscription or an open connection, stops when the post ends. Implemented by the module that stores
/// the posts.</summary>
public interface IEndedPosts
{
    /// <summary>Returns those of the given posts in which nobody can work today: the term is over, the holder has left, or the holder's account is
    /// disabled.</summary>
    Task<IReadOnlySet<string>> FindEnded(IReadOnlyList<string> postIds, CancellationToken ct);
}
