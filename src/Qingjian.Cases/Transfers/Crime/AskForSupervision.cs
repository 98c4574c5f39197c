using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Transfers.Crime;

/// <summary>建议立案监督 (衔接办法 arts 12, 13): against a decision of the police, or once their time for one is over.</summary>
[Issues("CRIME-WATCH")]
internal sealed class AskForSupervision(CaseServices services) : ByHandler<CrimeTransfer, ReasonRequest>(services)
{
    protected override Rule<ProcedureWork<CrimeTransfer>>[] FurtherRules =>
        [
            new("police-in-time", "公安机关已经作出决定，或其期限已经届满", $"{TransferLaw.LinkageMeasures}第十二条", async it =>
                await FindPoliceClock(it.Procedure, it.Work) is { } clock ? $"公安机关的期限至{clock.Shown}届满，逾期未作决定的才能建议立案监督。" : null
            )
            {
                Hides = true,
            },
        ];

    protected override async Task<Refusal?> Execute(CrimeTransfer procedure, ReasonRequest request, CaseWork work)
    {
        var paper = await work.Issue("CRIME-WATCH", head => CrimePapers.SupervisionBlocks(work.Case, procedure, request.Reason, head));
        procedure.AddOutgoingReply(work, request.Reason, [Enclosure.Of(TransferMaterial.Other, paper)]);
        foreach (var key in new[] { "crime_supplement", "crime_filing", "crime_complete", "crime_reconsider", "crime_reconsidered" })
            await work.EndClock(key, "已建议立案监督");
        await work.RequirePlatformEntry(procedure);
        return await work.PauseDecisionClock(work.Today);
    }

    private static async Task<DeadlineInstance?> FindPoliceClock(CrimeTransfer procedure, CaseWork work) =>
        (await work.Clocks.FindRunning(procedure.Id, work.Cancellation)).FirstOrDefault(clock =>
            clock.Key is "crime_filing" or "crime_reconsidered" && !(work.Today > clock.DueOn)
        );
}
