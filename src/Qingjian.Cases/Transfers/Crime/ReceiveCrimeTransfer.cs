using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Transfers.Crime;

/// <summary>签收 (衔接办法 art 7). There is no action to refuse the transfer: missing materials are no ground (art 8).</summary>
internal sealed class ReceiveCrimeTransfer(CaseServices services, FileStore files) : ReplyAction<CrimeTransfer, Receiving>(services, files)
{
    protected override async Task<Refusal?> ApplyReply(CrimeTransfer procedure, Receiving request, TransferReply reply, CaseWork work)
    {
        // A receipt from an earlier day has no time of day, so it counts from the earliest possible instant.
        var at = reply.On == work.Today ? work.Now : new[] { BeijingTime.StartOf(reply.On), procedure.DeliveredAt!.Value }.Max();
        await work.StartClock("crime_supplement", at);
        await work.StartClock("crime_filing", reply.On);
        return null;
    }
}
