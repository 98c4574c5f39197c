using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Transfers.Detention;

/// <summary>退回 with reasons: the conditions of detention are not met (拘留办法 art 15).</summary>
internal sealed class ReturnDetention(CaseServices services, FileStore files) : ReplyAction<DetentionTransfer, Replying>(services, files)
{
    protected override async Task<Refusal?> ApplyReply(DetentionTransfer procedure, Replying request, TransferReply reply, CaseWork work)
    {
        var lastDay = (await work.Clocks.FindRunning(procedure.Id, "detention_return", work.Cancellation))?.DueOn;
        var lateNote = reply.On > lastDay ? $"（逾期{reply.On.DayNumber - lastDay!.Value.DayNumber}日）" : "";
        await work.EndClock("detention_supplement", "未要求补证", reply.On);
        await work.EndClock("detention_return", $"已退回{lateNote}", reply.On);
        work.AddHistory($"{work.Audit.Title}{lateNote}");
        return null;
    }
}
