using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Core.Law;

namespace Qingjian.Matters.Inquiry;

/// <summary>The law tables that only this module reads: sources of clues, time limits of task steps.</summary>
internal sealed class InquiryLaw(IOptions<StorageOptions> storage, OwnLaw? ownLaw = null)
{
    private readonly LawTable<ClueSources> sources = new(storage.Value, "clue-sources");
    private readonly LawTable<VisitCaps> caps = new(storage.Value, "visit-caps");
    private readonly LawTable<TaskSteps> steps = new(storage.Value, "task-steps");
    private readonly LawTable<PriorityRule> priorities = new(storage.Value, "clue-priority");
    private readonly LawTable<MatterCatalogue> matters = new(storage.Value, "enforcement-matters", ownLaw);
    private readonly LawTable<SourceKindTable> kinds = new(storage.Value, "source-entries");

    /// <summary>The priority rule for a clue registered on a day.</summary>
    public PriorityRule Priorities(DateOnly day) => priorities.On(day).Body;

    /// <summary>The catalogue of matters inspected on a day, with the digest of its file.</summary>
    public LawVersion<MatterCatalogue> Matters(DateOnly day)
    {
        var version = matters.On(day);
        return version with { Body = version.Body with { OfAllVersions = matters.Ever.Reverse().SelectMany(each => each.Body.Matters) } };
    }

    /// <summary>The kinds of source that a matter may concern.</summary>
    public IReadOnlyList<SourceKind> SourceKinds(DateOnly day) => kinds.On(day).Body.Sources;

    /// <summary>The codes a clue registered on a day may carry.</summary>
    public ClueSources Sources(DateOnly day) => sources.On(day).Body;

    /// <summary>The limits of task steps that begin on a day, with the digest of their file.</summary>
    public LawVersion<TaskSteps> Steps(DateOnly day) => steps.On(day);

    /// <summary>The highest percentage of a step's time at which any version sends a reminder.</summary>
    public int LastEscalation => steps.Ever.SelectMany(each => each.Body.EscalateAtPercent).DefaultIfEmpty().Max();

    /// <summary>How often enterprises may be visited in the year of a day.</summary>
    public VisitCaps Caps(DateOnly day) => caps.On(day).Body;

    private sealed record SourceKindTable(IReadOnlyList<SourceKind> Sources);
}
