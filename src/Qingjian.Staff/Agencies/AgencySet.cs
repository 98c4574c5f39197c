using Qingjian.Platform.Core.Datasets;
using Qingjian.Staff.Agencies.ModelUnits;
using Qingjian.Staff.Equipment.Gaps;

namespace Qingjian.Staff.Agencies;

/// <summary>The agencies that enforce, as they stand today.</summary>
internal sealed class AgencySet(StaffDb db, CountGaps gaps) : IDataset
{
    private sealed record Row(string Title, string Path, string Division, bool? Equipped, bool ModelUnit) : CountedRow(Title, Path, Division, Day: null);

    private static readonly DatasetModel AgencyModel = new("agencies", "执法机构", DayWord: null, Permission.ReadPeople)
    {
        Measures =
        [
            Measure.Count<Row>("count", "执法机构数", "个", "县级以上的执法队伍；没有单设队伍的地方，是局或分局", _ => true),
            Measure.Rate<Row>("equipped-rate", "装备达标机构占比", "每项标配装备都配齐的机构 ÷ 能够判断是否配齐的机构", row => row.Equipped),
            Measure.Rate<Row>("model-rate", "示范单位建设完成率", "通过示范单位验收并且没有被撤销的机构 ÷ 执法机构", row => row.ModelUnit),
        ],
    };

    public DatasetModel Model => AgencyModel;

    public async Task<IReadOnlyList<CountedRow>> Read(ListQuery slice, CancellationToken ct)
    {
        var modelUnitIds = await db.Set<ModelUnitReview>()
            .Where(review => review.AcceptedOn != null && review.WithdrawnOn == null)
            .Select(review => review.OrganisationId)
            .ToHashSetAsync(ct);
        return
        [
            .. from agency in await gaps.CountInArea(slice.Division, ct)
            where agency.Applies
            let card = agency.Holder.Card
            select new Row(
                card.ShortName,
                $"/equipment-gaps/lines?organisationId={card.Id}",
                card.Division,
                IsEquipped(agency.Lines),
                modelUnitIds.Contains(card.Id)
            ),
        ];
    }

    private static bool? IsEquipped(IReadOnlyList<GapLine> lines) =>
        lines.Any(line => line is { Optional: false, State: GapStanding.Lacking }) ? false
        : lines.Any(line => line.State == GapStanding.Unknown) ? null
        : true;
}
