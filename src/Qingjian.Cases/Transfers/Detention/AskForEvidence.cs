using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Transfers.Detention;

/// <summary>要求补证 (拘留办法 art 13), within its time; after it the police gather the evidence themselves.</summary>
internal sealed class AskForEvidence(CaseServices services, FileStore files) : ReplyAction<DetentionTransfer, Replying>(services, files)
{
    protected override async Task<Refusal?> ApplyReply(DetentionTransfer procedure, Replying request, TransferReply reply, CaseWork work)
    {
        if (await work.Clocks.FindLatest(procedure.Id, "detention_supplement", work.Cancellation) is { } window && reply.On > window.DueOn)
            return Refusal.Of(
                "supplement-late",
                $"告知补充证据的期限已于{window.Shown}届满，可由公安机关自行调查取证（{TransferLaw.DetentionMeasures}第十三条）。"
            );
        await work.EndClock("detention_supplement", "已告知", reply.On);
        return null;
    }
}
