using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Insight.DataRequests;

/// <summary>The answers of a column as one number.</summary>
/// <param name="Value">Null if nobody gave a number, or the numbers cannot be combined.</param>
/// <param name="Note">What the sum leaves out, or why there is no sum.</param>
internal sealed record CanvassSum(decimal? Value, string Note)
{
    /// <param name="cells">One for each area; null for one that has not answered.</param>
    public static CanvassSum Of(CanvassColumn column, IReadOnlyList<CanvassCell?> cells)
    {
        if (column.Kind is CanvassKind.Text)
            return new(Value: null, "");
        var cellsWithValue = cells.OfType<CanvassCell>().Where(cell => cell.Value is not null).ToList();
        if (cellsWithValue.Count == 0)
            return new(Value: null, "无数据");
        var note = cellsWithValue.Count < cells.Count ? $"不含{cells.Count - cellsWithValue.Count}个无数据的地区" : "";
        // A percentage that was typed has no numerator and denominator to be added up.
        if (column.How is Aggregate.Count or Aggregate.Sum && column.Unit is not ("%" or "％"))
            return new(cellsWithValue.Sum(cell => cell.Value), note);
        if (column.Kind is not CanvassKind.Counted || column.How is Aggregate.Median or Aggregate.NinthDecile)
            return new(Value: null, "不能相加");
        if (cells.Any(cell => cell is not null && cell.Value != cell.Counted?.Value))
            return new(Value: null, "有更正，不能合算");
        var pooled =
            (column.How is Aggregate.Mean ? 1 : 100) * cellsWithValue.Sum(cell => cell.Counted!.Part) / cellsWithValue.Sum(cell => cell.Counted!.Whole);
        return new(Math.Round(pooled, 2, MidpointRounding.AwayFromZero), note);
    }
}
