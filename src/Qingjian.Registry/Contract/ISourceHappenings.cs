namespace Qingjian.Registry.Contract;

/// <summary>Reports what happened to an enterprise in a module: orders, verdict days, clues, cases. Modules with such data register an implementation
/// (<c>services.AddScoped&lt;ISourceHappenings, …&gt;()</c>); the enterprise's file shows them all in one history.</summary>
public interface ISourceHappenings
{
    /// <summary>The module's entities that the enterprise's file lists while they are open: their type as in their history entries, with the permission to read
    /// them.</summary>
    IReadOnlyDictionary<string, Permission> Matters { get; }

    /// <summary>Entity types with a state machine whose own history entries appear in the history of the enterprise's file, with the permission to read them.
    /// Enterprises read these entries on the entities' pages, which know what is not disclosed to them yet.</summary>
    IReadOnlyDictionary<string, Permission> Stepwise { get; }

    /// <summary>At most <paramref name="max"/> lines, the latest, scoped to the caller and to what his post may read.</summary>
    /// <param name="enterpriseId">The enterprise.</param>
    /// <param name="until">Only what had happened by then, without what became of it later; null for everything.</param>
    /// <param name="max">Most lines.</param>
    /// <param name="ct">Cancels.</param>
    Task<IReadOnlyList<SourceHappening>> ListHappenings(string enterpriseId, DateTimeOffset? until, int max, CancellationToken ct);
}

/// <summary>One entry in the history of an enterprise.</summary>
/// <param name="Id">Object id, unique on the line together with <paramref name="Kind"/>.</param>
/// <param name="Kind">Chinese kind: 督办, 判定, 线索, 任务, 笔录, 案件, 档案.</param>
/// <param name="At">When.</param>
/// <param name="Title">What.</param>
/// <param name="Who">Person and post, or null.</param>
/// <param name="Reason">The text of the matter, or null.</param>
/// <param name="Path">Page of the console to open, or null.</param>
/// <param name="Tone">good, near, bad or paused, or null.</param>
public sealed record SourceHappening(
    string Id,
    string Kind,
    DateTimeOffset At,
    string Title,
    string? Who,
    string? Reason,
    string? Path,
    [property: ToneWord] string? Tone
);
