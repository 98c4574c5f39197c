namespace Qingjian.Platform.Core.Access;

/// <summary>What a request that stays open for hours has to ask again about whoever made it.</summary>
public interface ISignedIn
{
    /// <summary>Names the session or token of the present request; null without one.</summary>
    string? SessionName { get; }

    /// <summary>Those of some sessions that have not ended.</summary>
    Task<IReadOnlySet<string>> Lasting(IReadOnlyList<string> sessionNames, CancellationToken ct);

    /// <summary>Some people in each post that they hold today, also as deputies.</summary>
    Task<IReadOnlyList<Caller>> PostsOf(IReadOnlyList<string> personIds, CancellationToken ct);
}
