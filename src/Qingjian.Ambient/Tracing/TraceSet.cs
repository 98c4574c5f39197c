using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Ambient.Tracing;

/// <summary>Tracings by the day on which the rise began.</summary>
internal sealed class TraceSet(AmbientDb db) : IDataset
{
    private sealed record Row(string Title, string Path, string Division, DateOnly? Day, string Factor, RiseExtent Extent, TraceState State)
        : CountedRow(Title, Path, Division, Day);

    private static readonly DatasetModel TraceModel = new("tracings", "站点溯源", "升高日期", Permission.ReadReports)
    {
        Dimensions =
        [
            Dimension.SingleValued<Row>("factor", "因子", row => new Member(row.Factor, row.Factor)),
            Dimension.SingleValued<Row>("extent", "升高范围", row => Member.OfEnum<RiseExtent>(row.Extent)),
            Dimension.SingleValued<Row>("state", "状态", row => Member.OfEnum<TraceState>(row.State)),
        ],
        Measures = [Measure.Count<Row>("count", "溯源次数", "次", "系统发现或人工发起的溯源", _ => true)],
    };

    public DatasetModel Model => TraceModel;

    public Task<IReadOnlyList<CountedRow>> Read(ListQuery slice, CancellationToken ct) =>
        db
            .Traces.InDivision(slice.Division)
            .Between(slice, one => one.FromAt)
            .Select(one => new
            {
                one.Id,
                one.Number,
                one.SiteName,
                one.Division,
                one.FromAt,
                one.FactorName,
                one.Extent,
                one.State,
            })
            .ToCounted(
                one => new Row(
                    $"{one.Number} {one.SiteName}",
                    SourceTrace.Pages + one.Id,
                    one.Division,
                    BeijingTime.DayOf(one.FromAt),
                    one.FactorName,
                    one.Extent,
                    one.State
                ),
                ct
            );
}
