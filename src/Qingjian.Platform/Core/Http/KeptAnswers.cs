using Microsoft.Extensions.Caching.Memory;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Core.Http;

/// <summary>Caches answers in memory until one of the tables that they were read from is written. Of simultaneous callers, one computes the answer and the
/// others wait for it.</summary>
internal sealed class KeptAnswers(TableWrites writes, IEnumerable<ViewOver> views, TimeProvider clock) : IDisposable
{
    // Each person has a slot for every source of the inbox, and nearly all of those slots are empty.
    private const int MaxSlots = 50_000;

    private readonly Dictionary<string, string[]> tablesByView = views.ToDictionary(view => view.View, view => view.Tables);
    private readonly MemoryCache slots = new(new MemoryCacheOptions { SizeLimit = MaxSlots });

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
    public IEnumerable<string> ExpandViews(IEnumerable<string> read) => read.SelectMany(name => tablesByView.GetValueOrDefault(name) ?? [name]);

    public async Task<T> GetOrCompute<T>(Question<T> question, CancellationToken ct)
    {
        var (outerReads, arrivalMoment, slot) = (TableReads.Current, writes.Moment, GetSlot($"{typeof(T)}\n{question.Key}", question.Longest));
        await slot.Turn.WaitAsync(ct);
        try
        {
            var (moment, now) = (writes.Moment, clock.GetUtcNow());
            var cached = slot.Answer is { } last && (now - last.At).Duration() < question.Longest ? last : null;
            // An answer whose computation began after the caller arrived is fresh enough, whatever was written since.
            var changedTables =
                cached is null || cached.Moment >= arrivalMoment ? [] : Array.FindAll(cached.Tables, table => writes.WasWrittenSince(cached.Moment, table));
            TableReads.Current = question.Reads;
            if (cached is { Moment: var then } && changedTables is [var only] && only == question.Table && question.Mend is { } mend)
                cached = cached with { Value = await mend((T)cached.Value!, state => writes.WasWrittenSince(then, only, state)), Moment = moment };
            else if (cached is null || changedTables.Length > 0)
                cached = new(await question.Work(), moment, now, [.. ExpandViews(question.Reads.Tables).Distinct()]);
            outerReads?.Add(cached.Tables);
            if (question.Reads.Personal)
                outerReads?.Personal = true;
            else
                slot.Answer = cached;
            return (T)cached.Value!;
        }
        finally
        {
            slot.Turn.Release();
        }
    }

    public void Dispose() => slots.Dispose();

    private Slot GetSlot(string key, TimeSpan maxAge)
    {
        lock (tablesByView)
            return slots.GetOrCreate(key, _ => new Slot(new(1)), new() { Size = 1, SlidingExpiration = maxAge })!;
    }

    private sealed record Slot(SemaphoreSlim Turn)
    {
        public Answer? Answer { get; set; }
    }
}
