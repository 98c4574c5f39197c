using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Matters.Draws;

/// <summary>The key units that operate today, and whether a draw sent officers to them in the requested period.</summary>
internal sealed class KeyCheckSet(MattersDb db, ISources sources) : IStoredDataset
{
    private sealed record Row(string Title, string Path, string Division, bool ByCity, bool ByCounty) : CountedRow(Title, Path, Division, Day: null);

    private static readonly DatasetModel Definition = new("key-checks", "重点单位抽查", "反馈日期", Permission.ReadClues)
    {
        OfEnterprises = true,
        Grain = Grain.Whole,
        Measures =
        [
            Measure.Rate<Row>("drawn-rate", "重点单位抽查比例", "该时段经双随机抽中并已反馈的单位 ÷ 在产的重点排污单位", row => row.ByCity || row.ByCounty),
            Measure.Rate<Row>("city-rate", "市级抽查比例", "该时段由市级以上机关抽中并已反馈的单位 ÷ 在产的重点排污单位", row => row.ByCity),
            Measure.Rate<Row>("county-rate", "区县抽查比例", "该时段由区县抽中并已反馈的单位 ÷ 在产的重点排污单位", row => row.ByCounty),
        ],
    };

    public DatasetModel Model => Definition;

    public async Task<IReadOnlyList<CountedRow>> Read(ListQuery slice, RowFields fields, CancellationToken ct)
    {
        var visits = await db
            .Tasks.EvenWithheld()
            .Where(task => task.DrawId != null && task.FeedbackAt != null && task.EnterpriseId != null)
            .InDivision(slice.Division)
            .Between(slice, task => task.FeedbackAt)
            .Select(task => new { task.EnterpriseId, task.DrawId })
            .ToListAsync(ct);
        // A city's draw is not among a county's rows, although it sent officers to that county too.
        var countyDrawIds = await db.Set<Draw>().EvenWithheld().Where(draw => !draw.Division.EndsWith("00")).Select(draw => draw.Id).ToHashSetAsync(ct);
        var byCounty = visits.ToLookup(visit => visit.EnterpriseId, visit => countyDrawIds.Contains(visit.DrawId!));
        return
        [
            .. from firm in await sources.CountKeyUnits(slice.Division, fields, [.. byCounty.Select(same => same.Key)], ct)
            select new Row(firm.Title, firm.Path, firm.Division, byCounty[firm.EnterpriseId].Contains(false), byCounty[firm.EnterpriseId].Contains(true))
            {
                EnterpriseId = firm.EnterpriseId,
                Times = firm.Times,
            },
        ];
    }
}
