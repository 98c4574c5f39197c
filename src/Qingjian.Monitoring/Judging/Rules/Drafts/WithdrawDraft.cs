namespace Qingjian.Monitoring.Judging.Rules.Drafts;

/// <summary>撤回: the draft stays on the list, to be read only.</summary>
internal sealed class WithdrawDraft(RuleArea area) : EntityAction<RuleDraft, ReasonRequest>
{
    public override async Task<Refusal?> Guard(RuleDraft entity, UnitOfWork work) =>
        work.Caller.Is(entity.DraftedBy) ? null
        : RuleDraft.MayEnact(work.Caller) ? await area.CheckCovered(work.Cancellation)
        : Refusal.OfCaller("no-duty", "草案由起草人、法制审核人员或局领导撤回。");

    public override Task<Refusal?> Execute(RuleDraft entity, ReasonRequest request, UnitOfWork work)
    {
        entity.End(work);
        return Task.FromResult<Refusal?>(null);
    }
}
