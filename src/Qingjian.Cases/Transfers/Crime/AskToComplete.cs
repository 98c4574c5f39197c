using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Transfers.Crime;

/// <summary>要求补正 (衔接办法 art 8). A request for missing materials within the police's time limit starts a deadline for the agency. A later request counts as one
/// for further investigation, without a deadline.</summary>
internal sealed class AskToComplete(CaseServices services, FileStore files) : ReplyAction<CrimeTransfer, Replying>(services, files)
{
    protected override async Task<Refusal?> ApplyReply(CrimeTransfer procedure, Replying request, TransferReply reply, CaseWork work)
    {
        var askedAt = reply.On == work.Today ? work.Now : BeijingTime.StartOf(reply.On);
        var inTime = await work.Clocks.FindRunning(procedure.Id, "crime_supplement", work.Cancellation) is { } window && askedAt <= window.EndsAt;
        await work.EndClock("crime_supplement", inTime ? "已告知" : "期满后提出补充调查意见", reply.On);
        if (inTime)
            await work.StartClock("crime_complete", reply.ToldOn);
        else
            work.AddHistory($"{work.Audit.Title}（告知期限已过，按补充调查意见办理）");
        return null;
    }
}
