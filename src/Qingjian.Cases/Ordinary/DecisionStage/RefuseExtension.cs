using Qingjian.Cases.Ordinary.Officers;

namespace Qingjian.Cases.Ordinary.DecisionStage;

/// <summary>不同意延期: the time to decide stays as it is.</summary>
internal sealed class RefuseExtension(CaseServices services) : CaseAction<ReasonRequest>(services)
{
    protected override CaseRoleKind? Role => CaseRoleKind.Decider;

    protected override Rule<CaseWork>[] Rules =>
        [
            new(
                "extension-not-asked",
                "有等待审批的延期申请",
                "生态环境行政处罚办法第五十七条",
                it => it.Case.Extension is not { Open: true },
                "没有等待审批的延期申请。"
            )
            {
                Hides = true,
            },
        ];

    protected override Task<Refusal?> Execute(CaseWork work, ReasonRequest request)
    {
        ExtendDecision.AnswerRequest(work, "不同意延期", request.Reason.Trim());
        work.AddHistory("不同意延长办案期限");
        return Task.FromResult<Refusal?>(null);
    }
}
