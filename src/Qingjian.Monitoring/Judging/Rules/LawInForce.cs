using Qingjian.Judgement;
using Qingjian.Judgement.Rules;
using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Judging.Rules;

/// <summary>Keeps the present rulebook and the bytes it was read from. Reads the law folders at first use.</summary>
internal sealed class LawInForce(IOptions<StorageOptions> storage, IOptions<LawOptions> law, TimeProvider clock) : ILawInForce, IPaperCatalogue
{
    private static volatile Loaded? lastLoaded;
    private readonly Lock gate = new();
    private volatile State? state;

    public Rulebook Book => CurrentState.Book;

    public IReadOnlyList<PaperKind> PapersOn(DateOnly day) => Book.PapersOn(day);

    /// <summary>The text of a loaded file, for people to read.</summary>
    public string TextOf(Rule rule) => CurrentState.Files.TryGetValue(rule.Path, out var file) ? Encoding.UTF8.GetString(file.Bytes.Span) : "";

    public bool Holds(LawFile file) => CurrentState.Files.TryGetValue(file.Path, out var held) && held.Bytes.Span.SequenceEqual(file.Bytes.Span);

    public Outcome<Rulebook> TryWithFiles(params IReadOnlyList<LawFile> files) =>
        BuildState(MergeFiles(files)).Try(out var next, out var why) ? next.Book : why;

    public void AddFiles(params IReadOnlyList<LawFile> files)
    {
        lock (gate)
            state = BuildState(MergeFiles(files)).Try(out var next, out var why) ? next : throw new InvalidDataException(why.Message);
    }

    private State CurrentState
    {
        get
        {
            if (state is { } present)
                return present;
            lock (gate)
            {
                if (state is not null)
                    return state;
                var files = LawFolder.Read(storage.Value.LawFolder).Concat(law.Value.LocalFolder is { Length: > 0 } local ? LawFolder.Read(local) : []);
                return state = BuildState(files).Try(out var first, out var why) ? first : throw new InvalidDataException(why.Message);
            }
        }
    }

    private IEnumerable<LawFile> MergeFiles(IReadOnlyList<LawFile> files)
    {
        var paths = files.Select(file => file.Path).ToHashSet(StringComparer.Ordinal);
        return CurrentState.Files.Values.Where(file => !paths.Contains(file.Path)).Concat(files);
    }

    private Outcome<State> BuildState(IEnumerable<LawFile> files)
    {
        var all = files.ToList();
        var (book, faults) = Load(all);
        if (faults.Count > 0)
            return Refusal.Of("law-file", string.Join("；", faults.Select(fault => fault.Message)));
        if (law.Value.ProvisionalYearsAhead is { } years)
            book = book.WithProvisionalYears(book.Calendar.Years.Min(each => each.Year), BeijingTime.DayOf(clock.GetUtcNow()).Year + years);
        return new State(book, all.DistinctBy(file => file.Path).ToDictionary(file => file.Path, StringComparer.Ordinal));
    }

    // The same files are read twice in a row when a draft is tried and then taken, and by each host that starts in one process.
    private static RulebookLoading Load(List<LawFile> files)
    {
        if (lastLoaded is { } before && before.Files.Count == files.Count && before.Files.Zip(files, IsSameFile).All(same => same))
            return before.Result;
        return (lastLoaded = new(files, Rulebook.Load(files))).Result;

        static bool IsSameFile(LawFile one, LawFile other) => one.Path == other.Path && one.Bytes.Span.SequenceEqual(other.Bytes.Span);
    }

    private sealed record Loaded(List<LawFile> Files, RulebookLoading Result);

    private sealed record State(Rulebook Book, IReadOnlyDictionary<string, LawFile> Files);
}
