using Qingjian.Cases.Ordinary.Papers;

namespace Qingjian.Cases.Ordinary.SiteOrders;

/// <summary>Corrects a mistake in the record of the service: a new 送达回证 corrects the first, and the re-inspection is due anew.</summary>
[Issues(PaperCode.ProofOfService)]
internal sealed class CorrectSiteOrder(MattersDb db, Rulebook book)
{
    public async Task<Refusal?> Correct(CorrectionContext<SiteOrder> correction)
    {
        var (order, work) = (correction.Entity, correction.Work);
        var paper = await db.Set<Paper>().SingleAsync(each => each.Id == order.PaperId, work.Cancellation);
        if (correction.Changed(nameof(SiteOrder.ServedOn)) && (order.ServedOn < paper.PrintedOn || order.ServedOn > (order.ReinspectedOn ?? work.Today)))
            return Refusal.Of("received-day", "送达日期不能早于决定书的日期，也不能晚于复查日期和今天。如决定书的日期有误，请撤销后重新作出。");
        var service = paper.Service = paper.Service! with { ReceivedOn = order.ServedOn, Receiver = order.Receiver, ReceiverRelation = order.Relation };
        order.SetDue(book);
        correction.NoteConsequence("复查期限", $"至{BeijingTime.InChinese(BeijingTime.DayOf(order.DueAt))}");
        correction.NoteConsequence("送达回证", "另出一份更正的回证；原回证和当事人签收的凭证留存");
        if (!correction.IsPreview)
            await work.Issue(
                PaperCode.ProofOfService,
                _ => [.. ServiceProof.Blocks(order.Cause, order.PartyName, paper, service), ServiceProof.BuildCorrectionNote(service, correction.Reason)],
                correctsId: service.ProofPaperId
            );
        return null;
    }
}
