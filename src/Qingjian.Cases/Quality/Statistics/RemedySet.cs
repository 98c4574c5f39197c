using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Redress;
using Qingjian.Cases.SpotPenalties;
using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Cases.Quality.Statistics;

/// <summary>Reviews and suits by the day on which the party asked for them.</summary>
internal sealed class RemedySet(MattersDb db, IWorkplaces workplaces) : IStoredDataset
{
    private sealed record Row(string Title, string Path, string Division, DateOnly? Day, RemedyKind Kind, RemedyOutcome? Outcome)
        : HandledRow(Title, Path, Division, Day);

    private static readonly List<CaseRole> NoRoles = [];

    private static readonly DatasetModel ModelDefinition = new("remedies", "复议诉讼", "申请日期", Permission.ReadCases)
    {
        OfEnterprises = true,
        OfOfficers = true,
        Dimensions =
        [
            Dimension.SingleValued<Row>("kind", "种类", row => Member.OfEnum<RemedyKind>(row.Kind)),
            Dimension.SingleValued<Row>("outcome", "结果", row => row.Outcome == null ? new("pending", "尚未审结") : Member.OfEnum(row.Outcome)),
            HandledRow.Unit,
        ],
        Measures =
        [
            Measure.Count<Row>("count", "复议诉讼件数", "件", "当事人提起的行政复议和行政诉讼", _ => true),
            Measure.Count<Row>("corrected", "被纠错件数", "件", "决定被变更、撤销、确认违法或无效的复议和诉讼", row => WasCorrected(row.Outcome) == true),
            Measure.Rate<Row>("corrected-rate", "复议诉讼纠错率", "决定被变更、撤销、确认违法或无效的复议和诉讼 ÷ 已审结的复议和诉讼", row =>
                WasCorrected(row.Outcome)
            ),
        ],
    };

    public DatasetModel Model => ModelDefinition;

    public async Task<IReadOnlyList<CountedRow>> Read(ListQuery slice, RowFields fields, CancellationToken ct)
    {
        var places = await workplaces.LoadByPerson(ct);
        return await db.Set<Remedy>()
            .InDivision(slice.Division)
            .Between(slice, one => (DateOnly?)one.AppliedOn)
            .Select(one => new
            {
                one.Id,
                one.DecisionNumber,
                one.PartyName,
                one.Division,
                one.EnterpriseId,
                one.AppliedOn,
                one.Kind,
                one.Outcome,
                OfCase = db.Set<Case>().Where(caseFile => caseFile.Id == one.CaseId).Select(caseFile => caseFile.Roles).FirstOrDefault(),
                OnTheSpot = db.Set<SpotPenalty>().Where(spot => spot.Id == one.CaseId).Select(spot => spot.Officers).FirstOrDefault(),
            })
            .ToCounted(
                fields,
                one => new Row($"{one.DecisionNumber} {one.PartyName}", $"/remedies/{one.Id}", one.Division, one.AppliedOn, one.Kind, one.Outcome)
                {
                    EnterpriseId = one.EnterpriseId,
                    Officers = HandledRow.Investigators(one.OfCase ?? one.OnTheSpot ?? NoRoles),
                    Workplaces = HandledRow.WorkplacesOf(one.OfCase ?? one.OnTheSpot ?? NoRoles, places),
                },
                ct
            );
    }

    private static bool? WasCorrected(RemedyOutcome? outcome) =>
        outcome is { } end ? end is not (RemedyOutcome.Upheld or RemedyOutcome.Withdrawn or RemedyOutcome.Inadmissible) : null;
}
