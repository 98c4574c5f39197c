namespace Qingjian.Platform.Core.Access;

/// <summary>What a request that stays open for hours has to check again about the person who made it.</summary>
public interface ISignedIn
{
    /// <summary>Names the session or token of the present request; null without one.</summary>
    string? SessionName { get; }

    /// <summary>Returns those of the given sessions that have not ended.</summary>
    Task<IReadOnlySet<string>> FindActive(IReadOnlyList<string> sessionNames, CancellationToken ct);

    /// <summary>The callers for the given people in each post that they hold today, including as deputies.</summary>
    Task<IReadOnlyList<Caller>> ListPosts(IReadOnlyList<string> personIds, CancellationToken ct);
}
