using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.Approving;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Measured;
using Qingjian.Cases.Ordinary.NoticeStage;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Judgement.Causes;

namespace Qingjian.Cases.Redress;

/// <summary>变更决定: the agency lowers what its own decision imposes (处罚法 art 75, 办法30 art 84). The change is served and published as a decision.</summary>
[Issues("AMEND")]
internal sealed class ChangeDecision(CaseServices services, UndoDecisionEffects undoing) : CaseAction<ChangeDecision.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField("纠错原因")] UndoneGround Ground,
        [FormField("变更的事实和理由", MaxLength = 2000)] string Reason,
        [FormField("变更后的罚款（元）", Optional = true, Hint = "如不变，无需填写；如不再罚款，请填0")] Money? Fine = null,
        [FormField("变更后没收的违法所得（元）", Optional = true, Hint = "如不变，无需填写")] Money? Confiscated = null,
        [FormField("减轻处罚的法定情形", Optional = true, MaxLength = 500, Hint = "如罚款低于法定最低额，请填写，内容将写入变更决定书")]
            string? Mitigation = null,
        [FormField(IHasApprovalItems.Label, Optional = true)] IReadOnlyList<ReviewItem>? Items = null
    ) : IHasApprovalItems, IHasReason;

    protected override bool AfterArchive => true;

    protected override CaseRoleKind? Role => CaseRoleKind.Decider;

    protected override Rule<CaseWork>[] Rules =>
        [
            CaseRules.PastBasisEntered,
            ResultChanges.NotHeld.When(it => it.Case.FindDecisionDisproof() is not null),
            new(
                "no-fine",
                "决定有罚款或没收款",
                "",
                it => it.Case.Decision?.Penalty is not ({ Fine: not null } or { Confiscated: not null }),
                "本案没有可变更的罚款、没收款。"
            )
            {
                Hides = true,
            },
        ];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new("not-lighter", "变更后的处罚轻于原决定", "", it =>
                UndoDecisionEffects.ReducePenalty(it.Case.Decision!, it.Request.Fine, it.Request.Confiscated).Fault()
            ),
            new("fine-under", "罚款低于法定最低额的，写明法定的减轻情形", "行政处罚法第三十二条", it =>
                FindUndercutMinimum(it.Case, it.Request) is { } min && string.IsNullOrWhiteSpace(it.Request.Mitigation)
                    ? $"罚款低于法定最低额 {min} 元的属于减轻处罚，请填写法定的减轻情形；如不应处罚，请按撤销办理。"
                    : null
            )
            {
                Field = "mitigation",
            },
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var (caseFile, decision) = (work.Case, work.Case.Decision!);
        var (penalty, reason) = (UndoDecisionEffects.ReducePenalty(decision, request.Fine, request.Confiscated).Result(), request.Reason.Trim());
        if (FindUndercutMinimum(caseFile, request) is not null)
            reason = $"{Passages.WithFullStop(reason)}依照《行政处罚法》第三十二条的规定减轻处罚：{request.Mitigation!.Trim()}";
        var undone = new UndoneDecision(work.Today, UndoneHow.Changed, UndoneBy.Agency, caseFile.Agency.Name, request.Ground, "", reason, decision);
        var paid = await undoing.LoadAmountPaid(work);
        var paper = await work.Issue("AMEND", _ => RemedyPapers.ChangeBlocks(caseFile, undone, penalty, paid, work.Limits, work.Today));
        await undoing.Change(work, undone with { Number = paper.Number!, PaperId = paper.Id }, penalty, paper);
        caseFile.MarkChangesReviewed(request.Reason);
        work.AddHistory($"变更{decision.Number}（{paper.Number}）：{CaseText.PenaltyLine(penalty)}");
        return null;
    }

    // The statutory minimum fine, if the new fine is below it; otherwise null.
    private static Money? FindUndercutMinimum(Case caseFile, Request request) =>
        MinimumFine(caseFile, caseFile.Decision!.Penalty, dropped: request.Fine == Money.Zero) is var min
        && request.Fine < min
        && request.Fine < caseFile.Decision.Penalty.Fine
            ? min
            : null;

    // The lower ends of the ranges, or a fine that was mitigated already. The range of a daily fine is that of one day.
    // To drop a fine that the article leaves to the bureau (可以) is no mitigation.
    private static Money MinimumFine(Case caseFile, Penalty penalty, bool dropped) =>
        caseFile.Daily is not null
            ? Money.Zero
            : caseFile
                .PunishedViolations(penalty)
                .Where(one => !dropped || one.Law?.Chosen.GetTier().Fine?.Order != Ordered.May)
                .Sum(one => one.Assessment is { } assessment ? Money.Min(one.Law?.Range()?.Min ?? 0, assessment.Confirmed) : Money.Zero);
}
