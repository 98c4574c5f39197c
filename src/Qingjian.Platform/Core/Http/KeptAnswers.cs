using Microsoft.Extensions.Caching.Memory;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Core.Http;

/// <summary>Caches answers in memory until one of the tables that they were read from is written. Of simultaneous callers, one computes the answer and the
/// others wait for it.</summary>
internal sealed class KeptAnswers(TableWrites writes, IEnumerable<ViewOver> views, TimeProvider clock) : IDisposable
{
    // Each person has a slot for every source of the inbox, and nearly all of those slots are empty.
    private const int Max = 50_000;

    private readonly Dictionary<string, string[]> behind = views.ToDictionary(view => view.View, view => view.Tables);
    private readonly MemoryCache slots = new(new MemoryCacheOptions { SizeLimit = Max });

    /// <param name="Value">The cached value, which nobody may modify.</param>
    /// <param name="Moment">The moment of the write tracker just before the value was read.</param>
    /// <param name="At">When the value was last computed in full.</param>
    /// <param name="Tables">The tables that were read.</param>
    internal sealed record Answer(object? Value, long Moment, DateTimeOffset At, string[] Tables);

    /// <param name="Key">Equal for all who get the same answer.</param>
    /// <param name="Reads">Collects the tables that the work reads.</param>
    /// <param name="Longest">The maximum age. An older answer is computed again in full, to pick up external writes and changes caused by time.</param>
    /// <param name="Work">Computes the answer in full.</param>
    internal sealed record Question<T>(string Key, TableReads Reads, TimeSpan Longest, Func<Task<T>> Work)
    {
        /// <summary>The only table whose writes <see cref="Mend"/> can apply incrementally, or null.</summary>
        public string? Table { get; init; }

        /// <summary>Updates the previous answer. It is given a predicate that says whether rows in a state were written.</summary>
        public Func<T, Func<string, bool>, Task<T>>? Mend { get; init; }
    }

    /// <summary>Returns the table names, with each view replaced by its underlying tables.</summary>
    public IEnumerable<string> Tables(IEnumerable<string> read) => read.SelectMany(name => behind.GetValueOrDefault(name) ?? [name]);

    public async Task<T> Of<T>(Question<T> asked, CancellationToken ct)
    {
        var (outer, arrived, slot) = (TableReads.Current, writes.Moment, SlotOf($"{typeof(T)}\n{asked.Key}", asked.Longest));
        await slot.Turn.WaitAsync(ct);
        try
        {
            var (moment, now) = (writes.Moment, clock.GetUtcNow());
            var kept = slot.Answer is { } last && (now - last.At).Duration() < asked.Longest ? last : null;
            // An answer whose computation began after the caller arrived is fresh enough, whatever was written since.
            var changed = kept is null || kept.Moment >= arrived ? [] : Array.FindAll(kept.Tables, table => writes.Since(kept.Moment, table));
            TableReads.Current = asked.Reads;
            if (kept is { Moment: var then } && changed is [var only] && only == asked.Table && asked.Mend is { } mend)
                kept = kept with { Value = await mend((T)kept.Value!, state => writes.Since(then, only, state)), Moment = moment };
            else if (kept is null || changed.Length > 0)
                kept = new(await asked.Work(), moment, now, [.. Tables(asked.Reads.Tables).Distinct()]);
            outer?.Add(kept.Tables);
            if (asked.Reads.Personal)
                outer?.Personal = true;
            else
                slot.Answer = kept;
            return (T)kept.Value!;
        }
        finally
        {
            slot.Turn.Release();
        }
    }

    public void Dispose() => slots.Dispose();

    private Slot SlotOf(string key, TimeSpan longest)
    {
        lock (behind)
            return slots.GetOrCreate(key, _ => new Slot(new(1)), new() { Size = 1, SlidingExpiration = longest })!;
    }

    private sealed record Slot(SemaphoreSlim Turn)
    {
        public Answer? Answer { get; set; }
    }
}
