using Qingjian.Cases.Measures.Seizures;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.ClosingStage;
using Qingjian.Cases.SpotPenalties;
using Qingjian.Cases.Transfers.Crime;
using Qingjian.Platform.Core.Datasets;
using Measure = Qingjian.Platform.Core.Datasets.Measure;

namespace Qingjian.Cases.Yearly;

/// <summary>What the yearly report counts of cases beside their penalties, each on its own day: coercion, legal reviews and transfers of crimes.</summary>
internal sealed class CaseActSet(MattersDb db) : IDataset
{
    /// <param name="Marked">A review sent the case back, or the police have signed for a transfer.</param>
    private sealed record Row(string Title, string Path, string Division, DateOnly? Day, Member Kind, bool Marked = false)
        : CountedRow(Title, Path, Division, Day);

    private sealed record Account(string Id, string Number, string Title, string Division, Execution? Execution, IReadOnlyList<Payment>? Payments);

    private static readonly Member Sealing = new("sealing", "查封"),
        Impounding = new("impounding", "扣押"),
        LateFee = new("late-fee", "加处罚款"),
        Court = new("court", "申请法院强制执行"),
        Review = new("review", "法制审核"),
        Crime = new("crime", "涉嫌犯罪移送");

    private static readonly DatasetModel ModelDefinition = new("case-acts", "强制、法制审核和移送（年报口径）", "实施日期", Permission.ReadCases)
    {
        Dimensions = [Dimension.SingleValued<Row>("kind", "种类", row => row.Kind)],
        Measures =
        [
            Measure.Count<Row>(
                "count",
                "强制、审核和移送件数",
                "件",
                "查封、扣押、加处罚款、申请法院强制执行、法制审核和涉嫌犯罪移送，一案涉及多种的各计一件",
                _ => true
            ),
            CountMeasure(Sealing, "已实施的查封，按实施日期"),
            CountMeasure(Impounding, "已实施的扣押，按实施日期"),
            CountMeasure(LateFee, "缴纳了加处罚款的决定，按最后一次缴纳加处罚款的日期"),
            CountMeasure(Court, "已向人民法院申请强制执行的决定，按申请日期"),
            CountMeasure(Review, "期间内经过法制审核的案件，多次审核计为一件"),
            Measure.Count<Row>("review-returned", "法制审核纠错", "件", "期间内被法制审核退回过的案件", row => row.Kind == Review && row.Marked),
            CountMeasure(Crime, "已移送公安机关的涉嫌犯罪案件，按移送日期"),
            Measure.Count<Row>("crime-received", "司法机关受理", "件", "期间内移送、公安机关已经签收的涉嫌犯罪案件", row => row.Kind == Crime && row.Marked),
        ],
    };

    public DatasetModel Model => ModelDefinition;

    public async Task<IReadOnlyList<CountedRow>> Read(ListQuery slice, CancellationToken ct) =>
        [.. await ReadSeizures(slice, ct), .. await ReadEnforcements(slice, ct), .. await ReadLegalReviews(slice, ct), .. await ReadCrimeTransfers(slice, ct)];

    private static Measure CountMeasure(Member kind, string definition) => Measure.Count<Row>(kind.Key, kind.Name, "件", definition, row => row.Kind == kind);

    private Task<IReadOnlyList<CountedRow>> ReadSeizures(ListQuery slice, CancellationToken ct) =>
        db.Set<Seizure>()
            .Where(one => one.InEffectAt != null)
            .InDivision(slice.Division)
            .Between(slice, one => one.InEffectAt)
            .Select(one => new
            {
                Title = one.Number + " " + one.PartyName,
                one.CaseId,
                one.Division,
                one.InEffectAt,
                one.Kind,
            })
            .ToCounted(
                one => new Row(
                    one.Title,
                    $"/cases/{one.CaseId}",
                    one.Division,
                    BeijingTime.DayOf(one.InEffectAt!.Value),
                    one.Kind == SeizureKind.Sealing ? Sealing : Impounding
                ),
                ct
            );

    private async Task<IEnumerable<Row>> ReadEnforcements(ListQuery slice, CancellationToken ct)
    {
        var cases = db.Set<Case>().InDivision(slice.Division).Where(one => one.Execution != null);
        List<Account> accounts =
        [
            .. await cases.Select(one => new Account(one.Id, one.Number, one.Title, one.Division, one.Execution, Payments: null)).ToListAsync(ct),
            .. await db.Set<SpotPenalty>()
                .InDivision(slice.Division)
                .Select(one => new Account(one.Id, one.Number, one.PartyName, one.Division, one.Execution, one.Payments))
                .ToListAsync(ct),
        ];
        return from one in accounts
            let lateFeePaidOn = (one.Payments ?? one.Execution!.Payments).Where(payment => payment.LateFee.Yuan > 0).Max(payment => (DateOnly?)payment.On)
            from act in new[] { (Day: lateFeePaidOn, Kind: LateFee), (Day: one.Execution?.AppliedToCourtOn, Kind: Court) }
            where act.Day is { } day && !(day < slice.From || day > slice.To)
            select new Row($"{one.Number} {one.Title}", $"/{(one.Payments is null ? "cases" : "spot-penalties")}/{one.Id}", one.Division, act.Day, act.Kind);
    }

    private async Task<IEnumerable<Row>> ReadLegalReviews(ListQuery slice, CancellationToken ct)
    {
        var reviews = await (
            from file in db.Set<Case>().InDivision(slice.Division)
            join step in db.Steps.Between(slice, step => step.At) on file.Id equals step.ObjectId
            where step.FromState == nameof(CaseState.LegalReview) && (step.Kind == "case.pass-legal-review" || step.Kind == "case.return-to-investigation")
            select new
            {
                file.Id,
                Title = file.Number + " " + file.Title,
                file.Division,
                step.At,
                Returned = step.Kind != "case.pass-legal-review",
            }
        ).ToListAsync(ct);
        return from review in reviews
            group review by review.Id into ofCase
            let first = ofCase.MinBy(review => review.At)!
            select new Row(first.Title, $"/cases/{first.Id}", first.Division, BeijingTime.DayOf(first.At), Review, ofCase.Any(review => review.Returned));
    }

    private Task<IReadOnlyList<CountedRow>> ReadCrimeTransfers(ListQuery slice, CancellationToken ct) =>
        db.Set<CrimeTransfer>()
            .Where(one => one.DeliveredAt != null)
            .InDivision(slice.Division)
            .Between(slice, one => one.DeliveredAt)
            .Select(one => new
            {
                Title = one.Number + " " + one.PartyName,
                one.CaseId,
                one.Division,
                one.DeliveredAt,
                Received = one.State != CrimeState.Delivered,
            })
            .ToCounted(one => new Row(one.Title, $"/cases/{one.CaseId}", one.Division, BeijingTime.DayOf(one.DeliveredAt!.Value), Crime, one.Received), ct);
}
