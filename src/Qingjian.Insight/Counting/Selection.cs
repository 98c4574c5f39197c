using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Insight.Counting;

/// <summary>The rows that a question found, with the measures and dimensions that it asks for. Fields that the question does not read may be unset.</summary>
internal sealed record Selection(
    DatasetModel Model,
    CountQuestion Question,
    IReadOnlyList<Measure> Measures,
    IReadOnlyList<Dimension> By,
    IReadOnlyList<CountedRow> Rows,
    DateTimeOffset AsOf
)
{
    public const int MaxGroups = 10_000;

    /// <summary>The days that are on record; null if the requested days do not reach back before the system was installed.</summary>
    public KnownDays? Known { get; init; }

    /// <summary>This selection is the baseline of a comparison, so a value counts as unknown even if its days are partly on record.</summary>
    public bool IsBaseline { get; init; }

    /// <summary>Rows that have the same members.</summary>
    internal sealed record Part(IReadOnlyList<Member> Members, List<CountedRow> Rows);

    public Outcome<CountedTable> Table()
    {
        var parts = GroupRows();
        if (By is [var only] && Periods.IsPeriod(only.Key))
            parts.AddRange(ListEmptyPeriods(only, parts).Take(MaxGroups + 1).ToList());
        if (parts.Count > MaxGroups)
            return Refusal.Of("dataset-groups", $"分组数量超过 {MaxGroups} 个，请少选一个分组，或缩小范围。");
        var groups = parts.Select(part => new CountedGroup(part.Members, CountCells(part)));
        groups =
            By is [var first, ..] && (Periods.IsPeriod(first.Key) || SharedDimensions.IsArea(first.Key) || By.Count > 1)
                ? groups.OrderBy(group => group.Members[0].Key, StringComparer.Ordinal).ThenBy(group => group.Members[^1].Key, StringComparer.Ordinal)
                : groups.OrderByDescending(group => group.Cells[0].Value).ThenBy(group => group.Members[0].Key, StringComparer.Ordinal);
        return new CountedTable([.. By.Select(DimensionHead.Of)], [.. Measures.Select(MeasureHead.Of)], [.. groups], CountCells(new([], [.. Rows])), AsOf);
    }

    /// <summary>Groups the rows by the requested dimensions; empty if none is requested.</summary>
    public List<Part> GroupRows()
    {
        var parts = new Dictionary<(string, string), Part>();
        foreach (var row in By.Count == 0 ? [] : Rows)
        foreach (var first in By[0].Of(row))
        foreach (var last in By.Count == 1 ? [first] : By[1].Of(row))
        {
            if (!parts.TryGetValue((first.Key, last.Key), out var part))
                part = parts[(first.Key, last.Key)] = new(By.Count == 1 ? [first] : [first, last], []);
            part.Rows.Add(row);
        }
        return [.. parts.Values];
    }

    /// <summary>Each measure of one part.</summary>
    public IReadOnlyList<CountedCell> CountCells(Part part)
    {
        var partQuestion = part.Members.Zip(By).Aggregate(Question, (narrowed, each) => narrowed.WithCondition(each.Second.Key, each.First.Key));
        return
        [
            .. from measure in Measures
            let cell = CountedCell.Of(measure, part.Rows, partQuestion.PathTo(Model.Key, measure.Key))
            let known = IsBaseline
                ? IsCovered(measure, part.Members)
                : (CountKnownDays(measure, part.Members) is not 0 || (cell.Rows > 0 && Model.Grain != Grain.Whole))
            select known ? cell : cell with { Value = null },
        ];
    }

    /// <summary>Whether enough of the members' days are on record for a comparison. Without members, the whole period is checked.</summary>
    public bool IsCovered(Measure measure, IReadOnlyList<Member> members) =>
        GetKnownDays(measure) is not { } known || DaysOf(members) is var (from, to) && known.Covers(from, to);

    /// <summary>How many of these days are on record; null where all are.</summary>
    public int? CountKnownDays(Measure measure, IReadOnlyList<Member> members) =>
        GetKnownDays(measure) is { } known && DaysOf(members) is var (from, to) ? known.CountKnown(from, to) : null;

    /// <summary>Says which days are on record; null where all are.</summary>
    public string? DescribeCoverage(Measure measure) =>
        GetKnownDays(measure) is { } known && DaysOf([]) is var (from, to)
            ? Model.PartlyImported
                ? "启用前的数据不全"
                : known.DescribeKnown(from, to)
            : null;

    /// <summary>Says which days are on record for the first measure, as a note.</summary>
    /// <param name="periodName">The name of the period in the note.</param>
    public string? Note(string periodName) =>
        DescribeCoverage(Measures[0]) is { } brief ? Known!.Note(Model.PartlyImported ? brief : periodName + brief) : null;

    /// <summary>The first and the last day that count for some members. The question has to name its first day.</summary>
    public (DateOnly From, DateOnly To) DaysOf(IReadOnlyList<Member> members)
    {
        var (from, to) = (Question.From!.Value, Question.To ?? BeijingTime.DayOf(AsOf));
        foreach (var (member, dimension) in members.Zip(By))
            if (Periods.IsPeriod(dimension.Key) && Periods.DaysOf(dimension.Key, member) is { } days)
                (from, to) = (days.From > from ? days.From : from, days.To < to ? days.To : to);
        return (from, to);
    }

    private KnownDays? GetKnownDays(Measure measure) => Known is not null && measure.NotImported ? Known with { Earlier = [] } : Known;

    // A month in which nothing happened still appears in the chart; a month that has not begun does not.
    private IEnumerable<Part> ListEmptyPeriods(Dimension period, List<Part> found)
    {
        var today = BeijingTime.DayOf(AsOf);
        if ((Question.From ?? Rows.Min(row => row.Day)) is not { } from || Question.ParseConditions().Any(each => Periods.IsPeriod(each.Dimension)))
            return [];
        return Periods
            .Between(period, from, Question.To < today ? Question.To.Value : today)
            .ExceptBy(found.Select(part => part.Members[0].Key), member => member.Key)
            .Select(member => new Part([member], []));
    }
}
