namespace Qingjian.Platform.Core.Access;

/// <summary>What goes on in the name of a post, such as a subscription or an open connection, stops with it. Answered by the room that keeps the
/// posts.</summary>
public interface IEndedPosts
{
    /// <summary>Those of some posts in which nobody can work today: the term is over, the holder has left, or his account is disabled.</summary>
    Task<IReadOnlySet<string>> Among(IReadOnlyList<string> postIds, CancellationToken ct);
}
