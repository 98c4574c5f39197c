using Qingjian.Insight.Counting;
using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Insight.Analysis;

/// <summary>Builds rows that pair the groups of a selection with those of an earlier period, with their shares and ranks.</summary>
internal static class AnalysisRows
{
    /// <summary>Whether the groups of the first measure are parts of its total.</summary>
    public static bool AddsUp(Selection selection) =>
        selection.Measures[0].How is Aggregate.Count or Aggregate.Sum && !selection.By.Any(dimension => dimension.Several);

    public static bool IsTime(Selection selection) => selection.By is [var first, ..] && Periods.Has(first.Key);

    public static IReadOnlyList<AnalysisCell> Total(Selection now, Selection? before) => Beside(now, [], Whole(now), before is null ? null : Whole(before));

    /// <param name="expected">Members that have a row although nothing was counted under them.</param>
    public static Outcome<List<AnalysisRow>> Of(Selection now, Selection? before, IEnumerable<Member> expected)
    {
        if (!now.Table().Try(out var table, out var why))
            return why;
        // With two dimensions, one of which is time, no group has a counterpart in the earlier period.
        if (now.By.Count > 1 && now.By.Any(dimension => Periods.Has(dimension.Key)))
            before = null;
        CountedTable? earlier = null;
        if (before is not null && !before.Table().Try(out earlier, out why))
            return why;
        var was = earlier?.Groups ?? [];
        if (IsTime(now))
            return table
                .Groups.Select((group, at) => new AnalysisRow(group.Members, Beside(now, group.Members, group.Cells, Counterpart(group, at))))
                .Select(Marked)
                .ToList();

        var (has, had) = (table.Groups.ToDictionary(group => KeyOf(group.Members)), was.ToDictionary(group => KeyOf(group.Members)));
        return table
            .Groups.Concat(was)
            .Select(group => group.Members)
            .Concat(expected.Select(IReadOnlyList<Member> (member) => [member]))
            .DistinctBy(KeyOf)
            .Select(members => new AnalysisRow(
                members,
                Beside(now, members, CellsOf(now, has, members), before is null ? null : CellsOf(before, had, members))
            ))
            .OrderByDescending(row => row.Cells[0].Now.Value)
            .ToList();

        // The first and last period of each side may be cut short, and a week is not compared with one day of another.
        IReadOnlyList<CountedCell>? Counterpart(CountedGroup group, int at)
        {
            if (was.ElementAtOrDefault(at) is not { } then)
                return null;
            var (own, other) = (Length(now.DaysOf(group.Members)), Length(before!.DaysOf(then.Members)));
            return Math.Abs(own - other) * 10 <= Math.Max(own, other) ? then.Cells : null;
        }
    }

    /// <summary>Returns the rows with share and rank filled in, where requested.</summary>
    public static List<AnalysisRow> Placed(Selection selection, List<AnalysisRow> rows, decimal? total, bool share, bool rank)
    {
        var places = new Dictionary<decimal, int>();
        foreach (var (at, value) in rows.Select(row => Ranked(selection, row)).OfType<decimal>().OrderDescending().Index())
            places.TryAdd(value, at + 1);
        return rows.ConvertAll(row =>
            row with
            {
                Share = share ? AnalysisCell.Percent(row.Cells[0].Now.Value, total) : null,
                Rank = rank && Ranked(selection, row) is { } value ? places[value] : null,
            }
        );
    }

    /// <summary>The value by which a row is ranked. A period has none where it is partly unknown, or where its count is cut short.</summary>
    public static decimal? Ranked(Selection selection, AnalysisRow row)
    {
        if (!IsTime(selection))
            return row.Cells[0].Now.Value;
        var cut =
            selection is { Question.From: not null, Measures: [{ How: Aggregate.Count or Aggregate.Sum }, ..] }
            && Periods.DaysOf(selection.By[0].Key, row.Members[0]) is { } whole
            && Length(selection.DaysOf(row.Members)) * 10 < Length(whole) * 9;
        return cut || row.Cells[0].Partial ? null : row.Cells[0].Now.Value;
    }

    public static (string First, string Last) KeyOf(IReadOnlyList<Member> members) => (members[0].Key, members[^1].Key);

    private static IReadOnlyList<CountedCell> Whole(Selection selection) => selection.Cells(new([], [.. selection.Rows]));

    private static IReadOnlyList<CountedCell> CellsOf(Selection selection, Dictionary<(string, string), CountedGroup> groups, IReadOnlyList<Member> members) =>
        groups.GetValueOrDefault(KeyOf(members))?.Cells ?? selection.Cells(new(members, []));

    private static int Length((DateOnly From, DateOnly To) days) => days.To.DayNumber - days.From.DayNumber + 1;

    // Marks a partial period in its name, because chart, table and exports all show the name.
    private static AnalysisRow Marked(AnalysisRow row) =>
        row.Cells[0] is { Partial: true, Now.Value: not null }
            ? row with
            {
                Members = [row.Members[0] with { Name = $"{row.Members[0].Name}（不全）" }, .. row.Members.Skip(1)],
            }
            : row;

    private static List<AnalysisCell> Beside(
        Selection selection,
        IReadOnlyList<Member> members,
        IReadOnlyList<CountedCell> now,
        IReadOnlyList<CountedCell>? before
    ) => [.. selection.Measures.Select((measure, at) => AnalysisCell.Of(measure, now[at], before?[at], !selection.IsCovered(measure, members)))];
}
