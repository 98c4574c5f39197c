using Qingjian.Cases.Ordinary.Prefill;
using Qingjian.Cases.Ordinary.ResponsiblePersons;

namespace Qingjian.Cases.Ordinary.FilingStage;

/// <summary>签署机构意见: the head of the unit gives an opinion on a proposed filing, which then goes to the agency head.</summary>
internal sealed class EndorseFiling(CaseServices services) : CaseAction<EndorseFiling.Request>(services)
{
    internal sealed record Request(
        [FormField("机构意见", MaxLength = 500, Usual = "同意承办人意见，报请审批。")] string Opinion,
        long Version,
        [FormField("对责任人员的立案一并签署", Optional = true, From = CaseFact.HasResponsiblePersons)] bool Linked = false
    ) : IRequest;

    /// <summary>Whether the proposal awaits the unit head's opinion. That includes a proposal stored before this step existed, or before the post was
    /// filled.</summary>
    public static bool AwaitsOpinion(Case caseFile) =>
        caseFile.Filing.Unit?.Standing is null or UnitStanding.Asked or UnitStanding.NoPost or UnitStanding.Reviewer || UnitOpinion.IsOwedAfterFiling(caseFile);

    public static readonly Rule<CaseWork> OpinionAwaited = new("unit-opinion", "立案在等待机构意见", "", it => AwaitsOpinion(it.Case) ? null
        : it.Case.Filing.Unit!.IsPending() ? "本案已经退回承办人，请等待其重新提请。"
        : "本案已有机构意见。") { Hides = true };

    protected override Rule<CaseWork>[] Rules => [OpinionAwaited];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var opinion = new UnitOpinion(UnitStanding.Given)
        {
            Text = request.Opinion.Trim(),
            ById = work.Caller.PersonId,
            ByName = work.Caller.Name,
            At = work.Now,
        };
        work.Case.Filing = work.Case.Filing with { Unit = opinion };
        work.AddHistory(work.Case.State == CaseState.Filing ? "签署机构意见" : "补签机构意见", request.Opinion);
        return request.Linked ? await WithLinked.RunOnEach<EndorseFiling, Request>(work, AwaitsOpinion, other => new(request.Opinion, other.Version)) : null;
    }
}
