namespace Qingjian.Cases.Ordinary.DecisionStage;

/// <summary>申请延期 (办法30 art 57): an officer of the case asks for more time to decide, before it is over.</summary>
internal sealed class RequestExtension(CaseServices services) : CaseAction<ReasonRequest>(services)
{
    protected override Rule<CaseWork>[] Rules =>
        [
            CaseRules.Handler,
            new("extension-asked", "没有等待审批的延期申请", "", it => it.Case.Extension is { Open: true }, "延期申请正在等待负责人审批。") { Hides = true },
            .. ExtendDecision.ExtendableRules,
            new("extension-late", "办案期限尚未届满", "生态环境行政处罚办法第五十七条", async it =>
                await ExtendDecision.FindDecisionClock(it) is { DueOn: { } due } && it.Today > due
                    ? $"办案期限已于{BeijingTime.InChinese(due)}届满，不能再申请延长。"
                    : null
            ),
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, ReasonRequest request)
    {
        var clock = (await work.Clocks.FindRunning(work.Case.Id, "decision", work.Cancellation))!;
        work.Case.Extension = new ExtensionRequest(request.Reason.Trim(), work.Caller.PersonId, work.Caller.Name, work.Today);
        work.AddHistory($"申请第{clock.Extensions.Count + 1}次延长办案期限（现为{clock.Shown}）");
        return null;
    }
}
