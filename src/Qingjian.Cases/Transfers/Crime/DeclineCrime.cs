using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Transfers.Crime;

/// <summary>不予立案, with reasons (衔接办法 art 9); upon reconsideration it upholds the first decision (art 11).</summary>
internal sealed class DeclineCrime(CaseServices services, FileStore files) : ReplyAction<CrimeTransfer, Replying>(services, files)
{
    public override Refusal? StateRefusal(CrimeTransfer entity) =>
        entity.State == CrimeState.Delivered
            ? Refusal.Of("not-received", $"须先签收，不得以材料不全为由不接受移送（{TransferLaw.LinkageMeasures}第七条、第八条）。")
            : null;

    protected override async Task<Refusal?> ApplyReply(CrimeTransfer procedure, Replying request, TransferReply reply, CaseWork work)
    {
        await work.RecordPoliceDecision(reply);
        if (procedure.State == CrimeState.Reconsidering)
            procedure.State = CrimeState.Upheld;
        else
            await work.StartClock("crime_reconsider", reply.ToldOn);
        return await work.ResumeDecisionClock(reply.ToldOn);
    }
}
