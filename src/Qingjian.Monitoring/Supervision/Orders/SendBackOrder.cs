using Qingjian.Judgement;

namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>退回: the enterprise is to answer again; its time begins anew by the supervision rule of the day.</summary>
internal sealed class SendBackOrder(MonitoringDb db, Rulebook book) : EntityAction<SupervisionOrder, CheckOrder.Request>
{
    public override async Task<Refusal?> Execute(SupervisionOrder entity, CheckOrder.Request request, UnitOfWork work)
    {
        await db.RecordCheck(entity, "sentBack", work);
        entity.Returns++;
        (entity.DueAt, entity.Level, entity.UnansweredTold) = (work.Now.AddHours(book.SupervisionOn(work.Today)?.EnterpriseAnswerHours ?? 24), 0, false);
        work.AddHistory($"退回，请于{BeijingTime.ClockOf(entity.DueAt):M月d日HH:mm}前重新反馈").Inform("order.returned", entity, "enterprise");
        return null;
    }
}
