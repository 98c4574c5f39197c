using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Measured;
using Qingjian.Cases.Ordinary.RecordedSteps;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Ordinary.ClosingStage;

/// <summary>The grounds of closing (办法30 art 77), each with the facts that it needs.</summary>
internal static class ClosingGrounds
{
    public const string Transferred = "案件移送后无须再处罚";

    private static readonly (string Word, Func<ClosingFacts, string?> Lacks)[] Table =
    [
        ("行政处罚决定由当事人履行完毕", CheckPerformed),
        ("人民法院强制执行完毕", CheckEnforced),
        ("不予行政处罚或者其他无须执行的", CheckNothingToExecute),
        ("行政处罚决定被依法撤销", it => it.File.State == CaseState.Revoked ? null : "没有被撤销的处罚决定"),
        ("人民法院受理强制执行申请", CheckAccepted),
        ("终止调查", it => it.File.State == CaseState.Terminated ? null : "本案未终止调查"),
        (Transferred, CheckTransferred),
        ("其他应当结案的情形", it => it.Balance.Outstanding > Money.Zero ? "款项尚未缴清" : null),
    ];

    public static readonly IReadOnlyList<string> All = [.. Table.Select(each => each.Word)];

    private const string Article = "生态环境行政处罚办法第七十七条";

    /// <summary>The rules for closing a case: the debt is paid, written off or with the court, and the rectification has been checked.</summary>
    public static Rule<CaseWork>[] Rules(Debts debts) =>
        [
            ResultChanges.NotHeld,
            DecideOmission.Answered,
            new("track-open", "查封扣押、移送等事项均已办结", "", async it =>
                (await it.SubProcedures()).Select(procedure => procedure.DescribeClosingBlocker()).OfType<string>().FirstOrDefault() is { } pendingStep
                    ? $"结案以前须先{pendingStep}。"
                    : null
            ),
            .. ExecutionRules(debts).Select(rule => rule.When(it => it.Case.State is not (CaseState.Terminated or CaseState.Transferred or CaseState.Revoked))),
            Restitution.Recorded,
            new("refund-open", "应当退还的款项已经退还", "行政处罚法第七十四条", async it =>
                (await LoadBalance(it, debts)).ToRefund is { Yuan: > 0 } owed ? $"尚有 {owed} 元应当退还当事人，请退还并登记后再结案。" : null
            ),
            new(
                "revocation-not-served",
                "撤销决定书已经送达",
                $"{Article}第六项",
                async it =>
                    it.Case is { State: CaseState.Revoked, Undone: [.., { PaperId: { } id }] }
                    && (await it.Db.Set<Paper>().SingleAsync(paper => paper.Id == id, it.Cancellation)).Service is null,
                "撤销决定书尚未送达，请送达后再结案。"
            ),
        ];

    /// <summary>The rule that the case file supports the chosen ground.</summary>
    public static Rule<(CaseWork Work, string Ground)> RequireFittingGround(Debts debts) => new("closing-ground", "结案理由与案卷相符", Article, async it =>
        {
            var summary = new ClosingFacts(it.Work.Case, await LoadBalance(it.Work, debts), await it.Work.SubProcedures());
            return !All.Contains(it.Ground) ? "请从列表中选择结案理由。"
                : Table.Single(each => each.Word == it.Ground).Lacks(summary) is { } lack
                    ? $"{lack}，不能以“{it.Ground}”结案。与案卷相符的理由：{string.Join("；", ListFittingGrounds(summary.File, summary.Balance, summary.Tracks))}。"
                : null;
        }) { Field = "ground" };

    private static Rule<CaseWork>[] ExecutionRules(Debts debts) =>
        [
            new("no-decision", "已经作出决定", Article, it => it.Case.Decision is null, "案件尚未作出决定，不能结案。"),
            new("unpaid", "款项已经缴清，或法院已经受理强制执行申请", Article, async it =>
                (await LoadBalance(it, debts)).Outstanding is { Yuan: > 0 } owed && it.Case.Execution?.CourtAcceptedOn is null
                    ? $"罚款（含加处罚款）尚有 {owed} 元未缴清，法院也未受理强制执行申请，不能结案。如不再加处罚款，请在“办理其他法定事项”中登记“不予加处罚款”。"
                    : null
            ),
            new(
                "curb-not-ordered",
                "决定限产、停产的，已经制作责令决定书",
                "限制生产停产整治办法第十三条",
                it => PenaltyKinds.IsCurbDue(it.Case),
                "处罚决定含限制生产或停产整治，尚未制作责令决定书。请负责人“责令限产停产”。"
            ),
            new(
                "not-reinspected",
                "责令改正已经复查",
                $"{Article}第一项",
                it => it.Case.Rectification is { ReinspectedOn: null } && OtherDuties.MustPartyRectify(it.Case),
                "责令改正尚未复查，请先登记复查结果。"
            ),
            new(
                "not-corrected",
                "违法行为已经改正",
                $"{Article}第一项",
                it =>
                    it.Case.Rectification is { Finding: ReinspectionFinding.Continuing or ReinspectionFinding.Refused }
                    && OtherDuties.MustPartyRectify(it.Case),
                "复查发现违法行为尚未改正，请再次责令改正并复查。"
            ),
            .. OtherDuties.ClosingRules,
            new(
                "not-published",
                "处罚决定已经公开，或经批准不予公开",
                "生态环境行政处罚办法第六十一条、第六十三条、第六十五条",
                it => it.Case.AwaitsPublication(),
                "处罚决定尚未公开。请先在“处罚公示”中核对脱敏文本并公开，或经批准不予公开。"
            ),
        ];

    private static Task<FineBalance> LoadBalance(CaseWork work, Debts debts) =>
        work.LoadOnce(async () => (await debts.LoadBook(work.Case, work.Cancellation)).BalanceOn(work.Today));

    /// <summary>Lists the grounds that the case file supports, in their order.</summary>
    public static IReadOnlyList<string> ListFittingGrounds(Case caseFile, FineBalance balance, IReadOnlyList<SubProcedure> procedures) =>
        [.. Table.Where(each => each.Lacks(new(caseFile, balance, procedures)) is null).Select(each => each.Word)];

    private static string? CheckPerformed(ClosingFacts it) =>
        it.File.Decision is not { NoPenalty: false } ? "本案没有需要履行的处罚决定"
        : it.Balance.Outstanding > Money.Zero ? "款项尚未缴清"
        : !OtherDuties.MustPartyRectify(it.File) ? "本案已经终结执行、代履行或强制执行"
        : it.Balance.WrittenOff > (it.File.Execution?.FindMark(StepEffect.WaiveLateFee)?.Amount ?? Money.Zero) ? "部分款项是依裁定核销的"
        : null;

    private static string? CheckAccepted(ClosingFacts it) =>
        it.File.Execution is { } execution && (execution.CourtAcceptedOn is not null || execution.HasMark(StepEffect.LeaveDutiesToCourt))
            ? null
            : "未登记法院受理";

    private static string? CheckEnforced(ClosingFacts it) =>
        it.File.Execution?.Rulings.Any(each => each.Result is RulingResult.Granted or RulingResult.WithoutLateFee) != true ? "没有准予执行的裁定"
        : it.Balance.Outstanding > Money.Zero || it.File.Execution.Rulings.Any(each => each.Result == RulingResult.Ended) ? "款项未全部执行到位"
        : null;

    private static string? CheckNothingToExecute(ClosingFacts it) =>
        it.File.Decision is not { } decision ? "本案未作出决定"
        : decision.Penalty is { Fine: null, Confiscated: null, Other.Count: 0 } ? null
        : "本案的处罚需要执行";

    private static string? CheckTransferred(ClosingFacts it) =>
        it.File.Decision is { NoPenalty: false } ? "本案已经作出处罚决定"
        : it.Tracks.Any(procedure => procedure.DescribeForInbox().Kind.Contains("移送", StringComparison.Ordinal)) ? null
        : "本案没有移送";

    private sealed record ClosingFacts(Case File, FineBalance Balance, IReadOnlyList<SubProcedure> Tracks);
}
