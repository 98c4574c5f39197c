namespace Qingjian.Registry.Contract;

/// <summary>Tells what happened to an enterprise in a room: orders, verdict days, clues, cases. Rooms that know register one
/// (<c>services.AddScoped&lt;ISourceHappenings, …&gt;()</c>); the enterprise's file shows them all on one time line.</summary>
public interface ISourceHappenings
{
    /// <summary>Things of the room that stand in the file while they are open: their kind as in their steps, with the duty to read them.</summary>
    IReadOnlyDictionary<string, Permission> Matters { get; }

    /// <summary>Kinds of thing with a life whose own steps stand on the time line of the file, with the duty of whoever may read them. Enterprises read
    /// these on the pages of the things, which know what is not told to them yet.</summary>
    IReadOnlyDictionary<string, Permission> Stepwise { get; }

    /// <summary>At most <paramref name="max"/> lines, the latest, scoped to the caller and to what his post may read.</summary>
    /// <param name="enterpriseId">The enterprise.</param>
    /// <param name="until">Only what had happened by then, without what became of it later; null for everything.</param>
    /// <param name="max">Most lines.</param>
    /// <param name="ct">Cancels.</param>
    Task<IReadOnlyList<SourceHappening>> Of(string enterpriseId, DateTimeOffset? until, int max, CancellationToken ct);
}

/// <summary>One line of the time line of an enterprise.</summary>
/// <param name="Id">Object id, unique on the line together with <paramref name="Kind"/>.</param>
/// <param name="Kind">Chinese kind: 督办, 判定, 线索, 任务, 笔录, 案件, 档案.</param>
/// <param name="At">When.</param>
/// <param name="Title">What.</param>
/// <param name="Who">Person and post, or null.</param>
/// <param name="Reason">Words of the matter, or null.</param>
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
