using Qingjian.Ambient.Contract;
using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Ambient.Quality;

/// <summary>The water of each section and month.</summary>
internal sealed class WaterMonthSet(QualityAreas areas, SiteDays days, WaterEvaluation evaluation, TimeProvider clock) : IDataset
{
    private sealed record Row(string Title, string Path, string Division, DateOnly? Day, AmbientSite Section, WaterVerdict Water)
        : CountedRow(Title, Path, Division, Day);

    private const string RowNote = "参与评价的每个断面每月一条，按月均值定类";

    private static readonly DatasetModel WaterMonthModel = new("water-months", "地表水月评价", "监测月份", Permission.ReadReports)
    {
        Grain = Grain.Month,
        Dimensions =
        [
            Dimension.SingleValued<Row>("class", "水质类别", row => new($"{row.Water.Grade.Level}", row.Water.Grade.Name)),
            Dimension.SingleValued<Row>("section", "断面", row => new(row.Section.Id, row.Section.Name)),
            Dimension.SingleValued<Row>("level", "事权", row => Member.OfEnum<SiteLevel>(row.Section.Level)),
            Dimension.MultiValued<Row>("deciding", "定类因子", row => row.Water.Deciding.Select(Member.Of).DefaultIfEmpty(new("none", "无"))),
        ],
        Measures =
        [
            Measure.Rate<Row>("good-rate", "优良水体比例", $"水质优或良好的断面月数 ÷ 有评价的断面月数；{RowNote}", row => row.Water.Good),
            Measure.Count<Row>("count", "评价的断面月数", "个", RowNote, _ => true),
            Measure.Count<Row>("polluted", "受污染的断面月数", "个", $"轻度污染及以上；{RowNote}", row => !row.Water.Good),
        ],
    };

    public DatasetModel Model => WaterMonthModel;

    public async Task<IReadOnlyList<CountedRow>> Read(ListQuery slice, CancellationToken ct)
    {
        if (!(await areas.ResolveArea(slice.Division, ct)).Try(out var area, out _))
            return [];
        var last = QualityPeriod.Yesterday(clock.GetUtcNow());
        var sections = area.ListEvaluatedSites(SiteKind.Water);
        var siteDays = QualityArea.ListCountedDays(
            sections,
            await days.LoadDays(sections, slice.From ?? DateOnly.MinValue, slice.To < last ? slice.To.Value : last, ct)
        );
        return
        [
            .. from section in sections
            from month in siteDays[section.Id].GroupBy(day => QualityPeriod.Month(day.Day, last))
            let water = evaluation.EvaluatePeriod(section, month.Key, month)
            where water is not null
            select new Row(
                $"{section.Name} {month.Key.Name}",
                $"/water?section={section.Id}&period={month.Key.Key}",
                section.Division,
                month.First().Day,
                section,
                water
            ),
        ];
    }
}
