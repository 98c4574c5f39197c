using Qingjian.Ambient.Contract;
using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Ambient.Quality;

/// <summary>The air of each county and day.</summary>
internal sealed class AirDaySet(QualityAreas areas, SiteDays days, AreaAir areaAir, AirEvaluation evaluation, TimeProvider clock) : IDataset
{
    private sealed record Row(
        string Title,
        string Path,
        string Division,
        DateOnly? Day,
        AirVerdict Air,
        IReadOnlyDictionary<string, decimal> Assessed,
        bool? Good
    ) : CountedRow(Title, Path, Division, Day);

    private const string RowNote = "每个区县每天一条，取参与评价各站的均值，不含待核实的小时";

    private static readonly DatasetModel AirDayModel = new("air-days", "空气质量日", "监测日期", Permission.ReadReports)
    {
        Dimensions =
        [
            Dimension.SingleValued<Row>("grade", "空气质量级别", row =>
                row.Air.Grade != null ? new($"{row.Air.Grade.Level}", row.Air.Grade.Name) : new("", "数据不全")
            ),
            Dimension.MultiValued<Row>("primary", "首要污染物", row => row.Air.Primary.Select(Member.Of).DefaultIfEmpty(new("none", "无"))),
            Dimension.SingleValued<Row>("standard", "评价依据", row => Member.Of(row.Air.Standard)),
        ],
        Measures =
        [
            Measure.Rate<Row>("good-rate", "优良天数比例", $"空气质量为优或良的天数 ÷ 有指数的天数；{RowNote}", row => row.Good),
            Measure.Count<Row>("good", "优良天数", "天", $"空气质量为优或良的天数；{RowNote}", row => row.Good == true),
            Measure.Count<Row>("polluted", "污染天数", "天", $"轻度污染及以上的天数；{RowNote}", row => row.Good == false),
            MeanMeasure("fine-particles", "PM2.5", AirEvaluation.FineParticles),
            MeanMeasure("particles", "PM10", AirEvaluation.Particles),
            MeanMeasure("nitrogen-dioxide", "二氧化氮", "a21004"),
            MeanMeasure("sulphur-dioxide", "二氧化硫", "a21026"),
        ],
    };

    public DatasetModel Model => AirDayModel;

    public async Task<IReadOnlyList<CountedRow>> Read(ListQuery slice, CancellationToken ct)
    {
        if (!(await areas.ResolveArea(slice.Division, ct)).Try(out var area, out _))
            return [];
        var last = QualityPeriod.Yesterday(clock.GetUtcNow());
        var siteDays = await days.LoadDays(area.ListEvaluatedSites(SiteKind.Air), slice.From ?? DateOnly.MinValue, slice.To < last ? slice.To.Value : last, ct);
        return
        [
            .. from county in area.Counties
            from day in evaluation.EvaluateDays(areaAir.ListAreaDays(county, siteDays))
            select new Row(
                $"{county.Name} {day.Day:yyyy-MM-dd}",
                $"/air?part=days&place={county.Code}&year={day.Day.Year}&day={day.Day:yyyy-MM-dd}",
                county.Code,
                day.Day,
                day.Air,
                day.Assessed,
                day.Air.Index is null ? null : evaluation.IsGood(day)
            ),
        ];
    }

    private static Measure MeanMeasure(string key, string name, string code) =>
        Measure.Over<Row>(Aggregate.Mean, key, $"{name}平均浓度", "μg/m³", $"有效日均值的平均，颗粒物扣除沙尘天气；{RowNote}", row =>
            row.Assessed.Where(each => each.Key == code).Select(each => (decimal?)each.Value).FirstOrDefault()
        );
}
