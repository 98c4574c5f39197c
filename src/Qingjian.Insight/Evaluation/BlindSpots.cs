using Qingjian.Insight.Counting;

namespace Qingjian.Insight.Evaluation;

/// <summary>Areas and industries with many exceedances and complaints but few cases.</summary>
internal static class BlindSpots
{
    /// <summary>Adds a warning to such lines and sorts them first.</summary>
    /// <param name="table">Its last column is the cases, the others are the signals.</param>
    /// <param name="rule">The thresholds for many signals and few cases.</param>
    public static Breakdown Mark(Breakdown table, Thresholds rule)
    {
        var (allSignals, allCases) = (CountSignals(table.Total), table.Total[^1].Rows);
        var lines =
            from line in table.Lines
            let signals = CountSignals(line.Cells)
            let cases = line.Cells[^1].Rows
            let blind = line.Key.Length > 0 && signals >= rule.BlindSignals && 100m * cases * allSignals <= (decimal)rule.BlindPercent * allCases * signals
            orderby blind descending, signals descending
            select !blind
                ? line
                : line with
                {
                    Warning =
                        cases == 0
                            ? $"超标和举报{signals}件，未立案"
                            : $"超标和举报{signals}件，立案{cases}件；按总体的比例约为{Math.Round((decimal)signals * allCases / allSignals)}件",
                };
        return table with { Lines = [.. lines] };
    }

    private static int CountSignals(IReadOnlyList<CountedCell> cells) => cells.SkipLast(1).Sum(cell => cell.Rows);
}
