namespace Qingjian.Cases.Ordinary.Acts;

/// <summary>不同意延期: the time to decide stays as it is.</summary>
internal sealed class RefuseExtension(CaseOffice office) : ActOnCase<Reasoned>(office)
{
    protected override CaseRoleKind? Role(Case file) => CaseRoleKind.Decider;

    protected override Task<bool> Useful(CaseWork work) => Task.FromResult(work.Case.Extension is { Open: true });

    protected override Task<Refusal?> Not(CaseWork work) =>
        Task.FromResult(
            work.Case.Extension is { Open: true } ? null : Refusal.Of("extension-not-asked", "没有等待审批的延期申请（生态环境行政处罚办法第五十七条）。")
        );

    protected override Task<Refusal?> Do(CaseWork work, Reasoned request)
    {
        ExtendDecision.Answer(work, "不同意延期", request.Reason.Trim());
        work.Say("不同意延长办案期限");
        return Task.FromResult<Refusal?>(null);
    }
}
