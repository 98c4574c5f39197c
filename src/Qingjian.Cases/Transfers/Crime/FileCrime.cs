using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Transfers.Crime;

/// <summary>决定立案 (衔接办法 art 9): the police file the case, which starts the deadline to hand over the goods.</summary>
internal sealed class FileCrime(CaseServices services, FileStore files) : ReplyAction<CrimeTransfer, Replying>(services, files)
{
    public override Refusal? StateRefusal(CrimeTransfer entity) =>
        entity.State == CrimeState.Delivered ? Refusal.Of("not-received", $"须先签收、出具回执（{TransferLaw.LinkageMeasures}第七条）。") : null;

    protected override async Task<Refusal?> ApplyReply(CrimeTransfer procedure, Replying request, TransferReply reply, CaseWork work)
    {
        await work.RecordPoliceDecision(reply);
        await work.StartClock("crime_handover", reply.ToldOn);
        return null;
    }
}
