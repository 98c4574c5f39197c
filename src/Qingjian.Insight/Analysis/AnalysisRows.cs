using Qingjian.Insight.Counting;
using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Insight.Analysis;

/// <summary>Builds rows that pair the groups of a selection with those of an earlier period, with their shares and ranks.</summary>
internal static class AnalysisRows
{
    /// <summary>Whether the groups of the first measure are parts of its total.</summary>
    public static bool IsAdditive(Selection selection) =>
        selection.Measures[0].How is Aggregate.Count or Aggregate.Sum && !selection.By.Any(dimension => dimension.Several);

    public static bool IsGroupedByTime(Selection selection) => selection.By is [var first, ..] && Periods.IsPeriod(first.Key);

    public static IReadOnlyList<AnalysisCell> BuildTotals(Selection current, Selection? before) =>
        PairCells(current, [], CountTotalCells(current), before is null ? null : CountTotalCells(before));

    /// <param name="expected">Members that have a row although nothing was counted under them.</param>
    public static Outcome<List<AnalysisRow>> BuildRows(Selection current, Selection? before, IEnumerable<Member> expected)
    {
        if (!current.Table().Try(out var table, out var why))
            return why;
        // With two dimensions, one of which is time, no group has a counterpart in the earlier period.
        if (current.By.Count > 1 && current.By.Any(dimension => Periods.IsPeriod(dimension.Key)))
            before = null;
        CountedTable? earlier = null;
        if (before is not null && !before.Table().Try(out earlier, out why))
            return why;
        var earlierGroups = earlier?.Groups ?? [];
        if (IsGroupedByTime(current))
            return table
                .Groups.Select((group, at) => new AnalysisRow(group.Members, PairCells(current, group.Members, group.Cells, FindCounterpart(group, at))))
                .Select(MarkIfPartial)
                .ToList();

        var (currentByKey, earlierByKey) = (
            table.Groups.ToDictionary(group => KeyOf(group.Members)),
            earlierGroups.ToDictionary(group => KeyOf(group.Members))
        );
        return table
            .Groups.Concat(earlierGroups)
            .Select(group => group.Members)
            .Concat(expected.Select(IReadOnlyList<Member> (member) => [member]))
            .DistinctBy(KeyOf)
            .Select(members => new AnalysisRow(
                members,
                PairCells(current, members, CellsOf(current, currentByKey, members), before is null ? null : CellsOf(before, earlierByKey, members))
            ))
            .OrderByDescending(row => row.Cells[0].Now.Value)
            .ToList();

        // The first and last period of each side may be cut short, and a week is not compared with one day of another.
        IReadOnlyList<CountedCell>? FindCounterpart(CountedGroup group, int at)
        {
            if (earlierGroups.ElementAtOrDefault(at) is not { } earlierGroup)
                return null;
            var (currentLength, earlierLength) = (Length(current.DaysOf(group.Members)), Length(before!.DaysOf(earlierGroup.Members)));
            return Math.Abs(currentLength - earlierLength) * 10 <= Math.Max(currentLength, earlierLength) ? earlierGroup.Cells : null;
        }
    }

    /// <summary>Returns the rows with share and rank filled in, where requested.</summary>
    public static List<AnalysisRow> AddShareAndRank(Selection selection, List<AnalysisRow> rows, decimal? total, bool share, bool rank)
    {
        var ranks = new Dictionary<decimal, int>();
        foreach (var (at, value) in rows.Select(row => GetRankValue(selection, row)).OfType<decimal>().OrderDescending().Index())
            ranks.TryAdd(value, at + 1);
        return rows.ConvertAll(row =>
            row with
            {
                Share = share ? AnalysisCell.Percent(row.Cells[0].Now.Value, total) : null,
                Rank = rank && GetRankValue(selection, row) is { } value ? ranks[value] : null,
            }
        );
    }

    /// <summary>The value by which a row is ranked. A period has none where it is partly unknown, or where its count is cut short.</summary>
    public static decimal? GetRankValue(Selection selection, AnalysisRow row)
    {
        if (!IsGroupedByTime(selection))
            return row.Cells[0].Now.Value;
        var isCutShort =
            selection is { Question.From: not null, Measures: [{ How: Aggregate.Count or Aggregate.Sum }, ..] }
            && Periods.DaysOf(selection.By[0].Key, row.Members[0]) is { } fullPeriod
            && Length(selection.DaysOf(row.Members)) * 10 < Length(fullPeriod) * 9;
        return isCutShort || row.Cells[0].Partial ? null : row.Cells[0].Now.Value;
    }

    public static (string First, string Last) KeyOf(IReadOnlyList<Member> members) => (members[0].Key, members[^1].Key);

    private static IReadOnlyList<CountedCell> CountTotalCells(Selection selection) => selection.CountCells(new([], [.. selection.Rows]));

    private static IReadOnlyList<CountedCell> CellsOf(Selection selection, Dictionary<(string, string), CountedGroup> groups, IReadOnlyList<Member> members) =>
        groups.GetValueOrDefault(KeyOf(members))?.Cells ?? selection.CountCells(new(members, []));

    private static int Length((DateOnly From, DateOnly To) days) => days.To.DayNumber - days.From.DayNumber + 1;

    // Marks a partial period in its name, because chart, table and exports all show the name.
    private static AnalysisRow MarkIfPartial(AnalysisRow row) =>
        row.Cells[0] is { Partial: true, Now.Value: not null }
            ? row with
            {
                Members = [row.Members[0] with { Name = $"{row.Members[0].Name}（不全）" }, .. row.Members.Skip(1)],
            }
            : row;

    private static List<AnalysisCell> PairCells(
        Selection selection,
        IReadOnlyList<Member> members,
        IReadOnlyList<CountedCell> current,
        IReadOnlyList<CountedCell>? before
    ) => [.. selection.Measures.Select((measure, at) => AnalysisCell.Of(measure, current[at], before?[at], !selection.IsCovered(measure, members)))];
}
