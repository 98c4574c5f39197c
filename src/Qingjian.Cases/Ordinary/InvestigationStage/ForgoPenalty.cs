using Qingjian.Cases.Ordinary.Law;

namespace Qingjian.Cases.Ordinary.InvestigationStage;

/// <summary>An officer records why a penalty that the article requires is neither imposed nor referred. During the investigation, the reason is given in the
/// report instead.</summary>
internal sealed class ForgoPenalty(CaseServices services, Mandates mandates) : CaseAction<ForgoPenalty.Request>(services)
{
    /// <param name="Step">The step's name, as the case file lists it among the required steps.</param>
    /// <param name="Reason">Goes into the form of closing.</param>
    /// <param name="Version">Version of the case shown.</param>
    internal sealed record Request([FormField("不作的处罚")] string Step, [FormField("理由", MaxLength = 2000)] string Reason, long Version)
        : IRequest,
            IHasReason;

    protected override async Task<bool> IsOffered(CaseWork work) => work.Case.State != CaseState.Investigating && (await ListOpenMandates(work)).Count > 0;

    protected override Rule<CaseWork>[] Rules => [.. CaseRules.Officers];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        if ((await ListOpenMandates(work)).FindAll(each => each.Step == request.Step) is not [_, ..] matching)
            return Refusal.OfField("not-ordered", "step", "本案没有该项应当作出而尚未作出的处罚，请刷新后重新选择。");
        // A reason that is given before the decision is printed in it, so the head who decides approves it.
        foreach (var mandate in matching)
            work.Forgo(mandate.Step, mandate.Article, request.Reason, awaitsHead: mandate.Act is not null && work.Case.Decision is not null);
        work.AddHistory($"说明不{request.Step}的理由", request.Reason);
        return null;
    }

    private async Task<List<Mandate>> ListOpenMandates(CaseWork work) =>
        [.. mandates.ListOwed(work.Case, await work.SubProcedures(), work.Today).Where(each => each.Kinds.Count > 0)];
}
