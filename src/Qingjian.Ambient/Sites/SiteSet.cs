using Qingjian.Ambient.Contract;
using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Ambient.Sites;

/// <summary>The sites in use, to be counted.</summary>
internal sealed class SiteSet(AmbientDb db) : IDataset
{
    private sealed record Row(Site Site) : CountedRow(Site.Name, $"/sites/{Site.Id}", Site.Division, null);

    private static readonly DatasetModel SiteModel = new("sites", "监测点位", null, Permission.ReadReports)
    {
        Dimensions =
        [
            Dimension.One<Row>("element", "要素", row => Member.Word<SiteKind>(row.Site.Kind)),
            Dimension.One<Row>("level", "事权", row => Member.Word<SiteLevel>(row.Site.Level)),
            Dimension.One<Row>("department", "监测部门", row => Member.Of(row.Site.Department)),
        ],
        Measures =
        [
            Measure.Count<Row>("count", "点位数", "个", "在用的监测点位", _ => true),
            Measure.Count<Row>("loggers", "直连点位数", "个", "登记了数采仪的在用点位", row => row.Site.Mn != null),
        ],
    };

    public DatasetModel Model => SiteModel;

    public async Task<IReadOnlyList<CountedRow>> Read(ListQuery slice, CancellationToken ct) =>
        [.. (await db.Sites.AsNoTracking().InDivision(slice.Division).Where(site => !site.Closed).ToListAsync(ct)).Select(site => new Row(site))];
}
