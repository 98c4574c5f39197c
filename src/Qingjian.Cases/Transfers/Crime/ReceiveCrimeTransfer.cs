using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Transfers.Crime;

/// <summary>签收 (衔接办法 art 7). There is no act to refuse it: missing materials are no ground (art 8).</summary>
internal sealed class ReceiveCrimeTransfer(CaseServices services, FileStore files) : ReplyAction<CrimeTransfer, Receiving>(services, files)
{
    protected override async Task<Refusal?> Follow(CrimeTransfer procedure, Receiving request, TransferReply reply, CaseWork work)
    {
        // A receipt of an earlier day names no hour: it counts from the first instant it can have been given.
        var at = reply.On == work.Today ? work.Now : new[] { BeijingTime.StartOf(reply.On), procedure.DeliveredAt!.Value }.Max();
        await work.StartClock("crime_supplement", at);
        await work.StartClock("crime_filing", reply.On);
        return null;
    }
}
