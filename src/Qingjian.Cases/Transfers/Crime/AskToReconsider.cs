using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Transfers.Crime;

/// <summary>申请复议: asks the police to reconsider their decision not to file (衔接办法 art 11).</summary>
[Issues("CRIME-AGAIN")]
internal sealed class AskToReconsider(CaseServices services) : ByHandler<CrimeTransfer, ReasonRequest>(services)
{
    public override Refusal? StateRefusal(CrimeTransfer entity) =>
        Refusal.Of(
            "not-declined",
            $"只有对公安机关不予立案的决定才能申请复议，且以一次为限；对复议决定有异议的，建议立案监督（{TransferLaw.LinkageMeasures}第十一条、第十二条）。"
        );

    protected override Rule<ProcedureWork<CrimeTransfer>>[] FurtherRules =>
        [
            new("reconsider-late", "申请复议的期限尚未届满", $"{TransferLaw.LinkageMeasures}第十一条", async it =>
                await it.Work.Clocks.FindRunning(it.Procedure.Id, "crime_reconsider", it.Work.Cancellation) is { } window && it.Today > window.DueOn
                    ? $"申请复议的期限已于{window.Shown}届满。如仍有异议，请建议立案监督。"
                    : null
            ),
        ];

    protected override async Task<Refusal?> Execute(CrimeTransfer procedure, ReasonRequest request, CaseWork work)
    {
        var paper = await work.Issue("CRIME-AGAIN", head => CrimePapers.ReconsiderationBlocks(work.Case, procedure, request.Reason, work.Limits, head));
        procedure.AddOutgoingReply(work, request.Reason, [Enclosure.Of(TransferMaterial.Other, paper)]);
        await work.EndClock("crime_reconsider", "已申请");
        await work.StartClock("crime_reconsidered", work.Today);
        await work.RequirePlatformEntry(procedure);
        return await work.PauseDecisionClock(work.Today);
    }
}
