using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Matters.Rectification;

/// <summary>Problems by the day on which they were listed; withdrawn ones are left out.</summary>
internal sealed class ProblemSet(MattersDb db, ICampaignNames campaigns) : IStoredDataset
{
    private sealed record Row(string Title, string Path, string Division, DateOnly? Day, ProblemSource Source, ProblemState State, bool Due, bool? Recurred)
        : CountedRow(Title, Path, Division, Day)
    {
        public Member Campaign { get; init; } = Member.None;
    }

    private static readonly DatasetModel Metadata = new("problems", "问题整改", "列入日期", Permission.ReadClues)
    {
        OfEnterprises = true,
        Imported = "Problem",
        Dimensions =
        [
            Dimension.SingleValued<Row>("source", "来源", row => Member.OfEnum<ProblemSource>(row.Source)),
            Dimension.SingleValued<Row>("state", "状态", row => Member.OfEnum<ProblemState>(row.State)),
            Dimension.SingleValued<Row>(ICampaignNames.DimensionKey, "专项行动", row => row.Campaign),
        ],
        Measures =
        [
            Measure.Count<Row>("count", "问题数", "个", "列入问题清单的问题，撤销的不计", _ => true),
            Measure.Rate<Row>("closed-rate", "整改销号率", "已验收销号的问题 ÷ 已销号或整改期限已过的问题", row => row.State == ProblemState.Closed ? true
                : row.Due ? false
                : null),
            Measure.Rate<Row>("recurred-rate", "回头看反弹率", "回头看发现反弹的问题 ÷ 已回头看的问题", row => row.Recurred),
        ],
    };

    public DatasetModel Model => Metadata;

    public async Task<IReadOnlyList<CountedRow>> Read(ListQuery slice, RowFields fields, CancellationToken ct)
    {
        var today = db.Today;
        var campaignOf = await campaigns.LoadLookup(ct);
        return await db.Set<Problem>()
            .AsNoTracking()
            .Where(one => one.State != ProblemState.Withdrawn)
            .InDivision(slice.Division)
            .Between(slice, one => one.ListedAt)
            .Select(one => new
            {
                one.Id,
                one.Number,
                one.Target,
                one.Division,
                one.EnterpriseId,
                one.ListedAt,
                one.Source,
                one.State,
                Due = one.MendBy < today,
                one.Recurred,
                one.CampaignId,
            })
            .ToCounted(
                fields,
                one => new Row(
                    $"{one.Number} {one.Target}",
                    $"/problems/{one.Id}",
                    one.Division,
                    BeijingTime.DayOf(one.ListedAt),
                    one.Source,
                    one.State,
                    one.Due,
                    one.Recurred
                )
                {
                    EnterpriseId = one.EnterpriseId,
                    Campaign = campaignOf(one.CampaignId),
                },
                ct
            );
    }
}
