using Qingjian.Ambient.Contract;
using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Ambient.Forecasts;

/// <summary>The stored forecasts of the former model by their first day. Saved analyses may name this data set.</summary>
internal sealed class ForecastSet(AmbientDb db) : IDataset
{
    private sealed record Row(ListForecasts.Row Forecast) : CountedRow(Forecast.Name, $"/forecasts/{Forecast.Id}", Forecast.Division, Forecast.Day);

    private static readonly DatasetModel ForecastModel = new("forecasts", "历史模型预报", "起报日期", Permission.ReadReports)
    {
        Dimensions =
        [
            Dimension.SingleValued<Row>("element", "要素", row => Member.OfEnum<SiteKind>(row.Forecast.Kind)),
            Dimension.SingleValued<Row>("scale", "预报层级", row => Member.OfEnum<ForecastScale>(row.Forecast.Scale)),
            Dimension.SingleValued<Row>("manner", "方式", row => row.Forecast.Reforecast ? new("reforecast", "回算") : new("issued", "当天发布")),
        ],
        Measures =
        [
            Measure.Count<Row>("count", "预报数", "份", "给出的预报，含回算", _ => true),
            Measure.Ratio<Row>(
                "hit-rate",
                "类别命中率",
                "预报类别与实况相同的天数 ÷ 两者都有类别的天数",
                row => row.Forecast.Checks.Count(check => check.Hit == true),
                row => row.Forecast.Checks.Count(check => check.Hit != null)
            ),
        ],
    };

    public DatasetModel Model => ForecastModel;

    public Task<IReadOnlyList<CountedRow>> Read(ListQuery slice, CancellationToken ct) =>
        ListForecasts.QueryFiltered(db, slice, new()).Select(ListForecasts.Definition.View).ToCounted(each => new Row(each), ct);
}
