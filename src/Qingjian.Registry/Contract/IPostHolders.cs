using Qingjian.Platform.Access;

namespace Qingjian.Registry.Contract;

/// <summary>Who would find in his inbox what is sent to him.</summary>
public interface IPostHolders
{
    /// <summary>By id of everybody who can sign in and holds a duty today, whatever the caller's area: the division code of that post.</summary>
    Task<IReadOnlyDictionary<string, string>> Holding(Duty duty, CancellationToken stop);
}
