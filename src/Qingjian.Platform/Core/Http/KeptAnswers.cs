using Microsoft.Extensions.Caching.Memory;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Core.Http;

/// <summary>Keeps answers in memory until one of the tables that they were read from is written. Of those who ask at once, one works the answer out and the
/// others wait for it.</summary>
internal sealed class KeptAnswers(TableWrites writes, IEnumerable<ViewOver> views, TimeProvider clock) : IDisposable
{
    // Each person has one for every source of the inbox, and nearly all of those are empty.
    private const int Max = 50_000;

    private readonly Dictionary<string, string[]> behind = views.ToDictionary(view => view.View, view => view.Tables);
    private readonly MemoryCache slots = new(new MemoryCacheOptions { SizeLimit = Max });

    /// <param name="Value">Nobody changes it.</param>
    /// <param name="Moment">That of the writes before it was read.</param>
    /// <param name="At">When it was last read whole.</param>
    /// <param name="Tables">What was read.</param>
    internal sealed record Answer(object? Value, long Moment, DateTimeOffset At, string[] Tables);

    /// <param name="Key">Equal for all who get the same answer.</param>
    /// <param name="Reads">Collects what the work reads.</param>
    /// <param name="Longest">It is read whole again after so long, for what was written outside the program and what the clock changes.</param>
    /// <param name="Work">Reads it whole.</param>
    internal sealed record Question<T>(string Key, TableReads Reads, TimeSpan Longest, Func<Task<T>> Work)
    {
        /// <summary>The one table whose writes <see cref="Mend"/> can follow; null for none.</summary>
        public string? Table { get; init; }

        /// <summary>Brings the former answer up to date, given a test of whether rows in a state were written.</summary>
        public Func<T, Func<string, bool>, Task<T>>? Mend { get; init; }
    }

    /// <summary>The tables themselves, with those behind each view in its place.</summary>
    public IEnumerable<string> Tables(IEnumerable<string> read) => read.SelectMany(name => behind.GetValueOrDefault(name) ?? [name]);

    public async Task<T> Of<T>(Question<T> asked, CancellationToken ct)
    {
        var (outer, arrived, slot) = (TableReads.Current, writes.Moment, SlotOf($"{typeof(T)}\n{asked.Key}", asked.Longest));
        await slot.Turn.WaitAsync(ct);
        try
        {
            var (moment, now) = (writes.Moment, clock.GetUtcNow());
            var kept = slot.Answer is { } last && (now - last.At).Duration() < asked.Longest ? last : null;
            // What was begun after he came is new enough for him, however much is written meanwhile.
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
