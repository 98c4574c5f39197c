using Qingjian.Platform.Access;

namespace Qingjian.Registry.Contract;

/// <summary>Who would find in his inbox what is sent to him.</summary>
public interface IPostHolders
{
    /// <summary>By id of everybody who can sign in and holds a duty today, whatever the caller's area: the division code of that post.</summary>
    Task<IReadOnlyDictionary<string, string>> Holding(Duty duty, CancellationToken stop);
/// <summary>For work that is done in somebody's name while he is away.</summary>
{
    /// <summary>The caller that the holder of a post is today; null when the post has ended or his account is disabled.</summary>
    Task<Caller?> Of(string postId, CancellationToken stop);
}
