using Qingjian.Insight.Counting;
using Qingjian.Insight.Evaluation;
using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Insight.Portraits;

/// <summary>The values of one trait for all subjects of a kind.</summary>
internal sealed class TraitValues(Trait trait, Selection selection)
{
    private readonly Dictionary<string, Selection.Part> parts = selection.GroupRows().ToDictionary(part => part.Members[0].Key);
    private readonly bool hasNoRecords = selection.CountKnownDays(selection.Measures[0], []) is 0;

    public Trait Trait => trait;
    public Measure Measure => selection.Measures[0];

    /// <summary>Says which days are on record, if they are too few for a comparison.</summary>
    public string? Known => selection.IsCovered(Measure, []) ? null : selection.DescribeCoverage(Measure);

    /// <summary>Nobody has a row, or too little is on record. Later days cannot be compared with these.</summary>
    public bool IsEmpty => selection.Rows.Count == 0 || Known is not null;

    /// <summary>The raw count, with the address of its rows.</summary>
    public CountedCell GetCell(PortraitSubject subject) =>
        selection.CountCells(parts.GetValueOrDefault(subject.Key) ?? new([new(subject.Key, subject.Name)], []))[0];

    /// <summary>The value used for comparison, divided by the subject's size where the trait requires it; null if unknown.</summary>
    public decimal? GetValue(PortraitSubject subject)
    {
        var counted = hasNoRecords ? null : CountedCell.Of(Measure, parts.GetValueOrDefault(subject.Key)?.Rows ?? [], "").Value;
        var divisor = trait.Per switch
        {
            Per.Member => subject.Members,
            Per.Monitored => subject.Monitored,
            _ => 1,
        };
        return divisor > 0 && counted is { } known ? Math.Round(known / divisor, 2, MidpointRounding.AwayFromZero) : null;
    }
}

/// <summary>Counts the traits of a kind over some days.</summary>
internal sealed class MeasureSubjects(Counter counter)
{
    public async Task<Outcome<List<TraitValues>>> CountTraits(PortraitKind kind, Extent extent, CancellationToken ct)
    {
        var all = new List<TraitValues>();
        foreach (var trait in kind.Traits)
            counter.Expect(trait.Dataset, extent.ToQuestion(trait.Measure, kind.DimensionOf(trait)));
        foreach (var trait in kind.Traits)
        {
            if (!(await counter.Select(trait.Dataset, extent.ToQuestion(trait.Measure, kind.DimensionOf(trait)), ct)).Try(out var selection, out var why))
                return why;
            all.Add(new(trait, selection));
        }
        return all;
    }
}
