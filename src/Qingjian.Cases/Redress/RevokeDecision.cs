using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.Approving;
using Qingjian.Cases.Ordinary.Measured;
using Qingjian.Cases.Ordinary.NoticeStage;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.Prefill;

namespace Qingjian.Cases.Redress;

/// <summary>撤销决定: the agency takes its own decision back (处罚法 art 75, 办法30 art 84).</summary>
[Issues("REVOKE")]
internal sealed class RevokeDecision(CaseServices services, UndoDecisionEffects undoing) : CaseAction<RevokeDecision.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField("纠错原因")] UndoneGround Ground,
        [FormField("撤销的事实和理由", MaxLength = 2000, From = CaseFact.Disproof)] string Reason,
        [FormField(IHasApprovalItems.Label, Optional = true)] IReadOnlyList<ReviewItem>? Items = null
    ) : IHasApprovalItems, IHasReason;

    protected override bool AfterArchive => true;

    protected override CaseRoleKind? Role => CaseRoleKind.Decider;

    protected override Rule<CaseWork>[] Rules =>
        [new("no-decision", "有可以撤销的决定", "", it => it.Case.Decision is null, "本案没有可撤销的决定。") { Hides = true }];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var (caseFile, decision, paid) = (work.Case, work.Case.Decision!, await undoing.LoadAmountPaid(work));
        var paper = await work.Issue("REVOKE", head =>
            RemedyPapers.RevocationBlocks(caseFile.Party, decision.Number, decision.On, request.Ground, request.Reason, paid, head, work.Limits)
        );
        await undoing.Revoke(
            work,
            new(work.Today, UndoneHow.Revoked, UndoneBy.Agency, caseFile.Agency.Name, request.Ground, paper.Number!, request.Reason.Trim(), decision)
            {
                PaperId = paper.Id,
            }
        );
        caseFile.MarkChangesReviewed(request.Reason);
        work.AddHistory($"撤销{decision.Number}（{paper.Number}）：{request.Ground.InChinese()}");
        return null;
    }
}
