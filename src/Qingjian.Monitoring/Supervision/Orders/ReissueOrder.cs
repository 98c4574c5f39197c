using Qingjian.Judgement;
using Qingjian.Judgement.Supervision;

namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>Reissues an order that was withdrawn because its imported values were gone, and that now has grounds again. There is only one order for a day, so
/// the same order starts anew.</summary>
internal sealed class ReissueOrder(Rulebook book) : EntityAction<SupervisionOrder, ReissueOrder.Again>
{
    /// <summary>The reason recorded for such a withdrawal. An order that a person withdrew stays withdrawn.</summary>
    public const string GroundlessReason = "所依据的导入数据已经更正或者撤销，不再超标";

    internal sealed record Again(OrderClass Kind, DateTimeOffset DueAt, List<string> Levels);

    public override Task<Refusal?> Execute(SupervisionOrder entity, Again request, UnitOfWork work)
    {
        entity.State = request.Kind.NeedsAnswer ? OrderState.Issued : OrderState.Reminded;
        (entity.IssuedAt, entity.DueAt, entity.FirstDueAt) = (work.Now, request.DueAt, request.Kind.NeedsAnswer ? request.DueAt : null);
        (entity.ClosedAt, entity.CloseNote, entity.AnsweredAt, entity.CheckedAt, entity.CheckedBy, entity.Level) = (null, null, null, null, null, 0);
        IssueOrder.SetCheckDue(entity, book);
        work.AddHistory($"重新下发{request.Kind.Name}：{entity.Title}")
            .Inform(request.Kind.NeedsAnswer ? "order.issued" : "order.warning", entity, request.Levels);
        return Task.FromResult<Refusal?>(null);
    }
}
