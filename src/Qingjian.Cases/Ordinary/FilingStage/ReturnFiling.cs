namespace Qingjian.Cases.Ordinary.FilingStage;

/// <summary>退回承办人: the head of the unit sends a proposed filing back. The time to decide on the filing keeps running.</summary>
internal sealed class ReturnFiling(CaseServices services) : CaseAction<ReasonRequest>(services)
{
    protected override Rule<CaseWork>[] Rules => [EndorseFiling.OpinionAwaited];

    protected override Task<Refusal?> Execute(CaseWork work, ReasonRequest request)
    {
        var opinion = new UnitOpinion(UnitStanding.SentBack)
        {
            Holds = true,
            Text = request.Reason.Trim(),
            ByName = work.Caller.Name,
            At = work.Now,
        };
        work.Case.Filing = work.Case.Filing with { Unit = opinion };
        return Task.FromResult<Refusal?>(null);
    }
}
