using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Transfers.Detention;

/// <summary>受理 (拘留办法 art 12): from this day the police may ask for more, or send it back.</summary>
internal sealed class ReceiveDetention(CaseServices services, FileStore files) : ReplyAction<DetentionTransfer, Receiving>(services, files)
{
    protected override async Task<Refusal?> ApplyReply(DetentionTransfer procedure, Receiving request, TransferReply reply, CaseWork work)
    {
        await work.StartClock("detention_supplement", reply.On);
        await work.StartClock("detention_return", reply.On);
        return null;
    }
}
