using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Insight.Disclosure;

/// <summary>Penalties that had to be published, by the day of the decision. Republishing a corrected text does not make the first publication late.</summary>
internal sealed class PublicationSet(InsightDb db) : IStoredDataset
{
    private sealed record Row(string Title, string Path, string Division, DateOnly? Day, PublicationState State, bool? InTime)
        : CountedRow(Title, Path, Division, Day);

    private static readonly DatasetModel Definition = new("publications", "决定公开", "决定日期", Permission.ReadCases)
    {
        OfEnterprises = true,
        Dimensions = [Dimension.SingleValued<Row>("state", "状态", row => Member.OfEnum<PublicationState>(row.State))],
        Measures =
        [
            Measure.Count<Row>("count", "应公开的决定", "件", "处罚决定，不含依法不予公开的和公开前已被撤销的", _ => true),
            Measure.Rate<Row>("in-time-rate", "公开及时率", "在法定期限内公开的处罚决定 ÷ 已公开或公开期限已过的处罚决定", row => row.InTime),
        ],
    };

    public DatasetModel Model => Definition;

    public Task<IReadOnlyList<CountedRow>> Read(ListQuery slice, RowFields fields, CancellationToken ct)
    {
        var today = db.Today;
        return db
            .Publications.Where(one => one.PublishedAt != null || one.State == PublicationState.Prepared || one.State == PublicationState.Withholding)
            .InDivision(slice.Division)
            .Between(slice, one => (DateOnly?)one.DecidedOn)
            .Select(one => new
            {
                one.CaseId,
                one.OnTheSpot,
                one.Number,
                one.Title,
                one.Division,
                one.PartyId,
                one.DecidedOn,
                one.DueOn,
                one.State,
                FirstAt = db.Steps.Where(step => step.ObjectId == one.Id && step.Kind == "publication.publish").Min(step => (DateTimeOffset?)step.At)
                    ?? one.PublishedAt,
            })
            .ToCounted(
                fields,
                one => new Row(
                    $"{one.Number} {one.Title}",
                    one.OnTheSpot ? $"/spot-penalties/{one.CaseId}" : $"/cases/{one.CaseId}",
                    one.Division,
                    one.DecidedOn,
                    one.State,
                    IsOnTime(one.DueOn, CountedQueries.DayOf(one.FirstAt), today)
                )
                {
                    EnterpriseId = one.PartyId,
                },
                ct
            );
    }

    private static bool? IsOnTime(DateOnly? due, DateOnly? published, DateOnly today) =>
        due is null ? null
        : published is not null ? published <= due
        : today > due ? false
        : null;
}
