using Qingjian.Judgement;
using Qingjian.Judgement.Exceedance;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Judging.Marks;

namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>采纳: the explanation holds and the order is closed. Accepted marks take effect, so that their hours are judged anew.</summary>
internal sealed class AcceptOrder(MonitoringDb db, Rulebook book) : EntityAction<SupervisionOrder, CheckOrder.Request>
{
    public override async Task<Refusal?> Execute(SupervisionOrder entity, CheckOrder.Request request, UnitOfWork work)
    {
        var answer = await db.RecordCheck(entity, "accepted", work);
        (entity.ClosedAt, entity.CloseNote) = (work.Now, work.Audit.Reason);
        var marks = request.AcceptMarks && answer is not null ? answer.Marks : [];
        work.AddHistory("采纳企业说明，办结" + (marks.Count > 0 ? $"；采纳标记{marks.Count}项" : ""));
        var kinds = book.SupervisionOn(work.Today)?.Marks ?? [];
        foreach (var statedMark in marks)
        {
            var mark = BuildMark(entity, answer!, statedMark, kinds.FirstOrDefault(kind => kind.Code == statedMark.Kind)?.Effect, work);
            work.Create(mark, "make", $"随督办反馈标记“{mark.Name}” {mark.Span}", mark.ToEvidence());
            if (mark.Effect is not null)
                work.Publish(new MarkAccepted(mark.Id, mark.OutletId, mark.FromAt, mark.ToAt));
        }
        return null;
    }

    private static Mark BuildMark(SupervisionOrder order, OrderAnswer answer, StatedMark statedMark, MarkEffect? effect, UnitOfWork work) =>
        new()
        {
            Id = NewId.Make(),
            EnterpriseId = order.EnterpriseId,
            Division = order.Division,
            EnterpriseName = order.EnterpriseName,
            OutletId = order.OutletId,
            OutletName = order.OutletName,
            State = MarkState.Standing,
            ReviewedAt = work.Now,
            ReviewReason = work.Audit.Reason,
            Factors = order.Factor.Length > 0 ? [order.Factor] : [],
            Kind = statedMark.Kind,
            Name = statedMark.Name,
            Effect = effect,
            FromAt = statedMark.From,
            ToAt = statedMark.To,
            Note = statedMark.Note,
            OrderId = order.Id,
            MadeBy = answer.PersonName,
            MadeAt = answer.At,
            AcceptedBy = work.Caller.Name,
            AcceptedAt = work.Now,
        };
}
