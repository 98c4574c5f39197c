namespace Qingjian.Insight.DataRequests;

/// <summary>截止并汇总: the answers become final; areas that gave none stay empty.</summary>
internal sealed class CloseCanvass(InsightDb db) : EntityAction<Canvass, EmptyRequest>
{
    public override async Task<Refusal?> Execute(Canvass entity, EmptyRequest request, UnitOfWork work)
    {
        var replies = await db.Set<CanvassReply>().Where(reply => reply.CanvassId == entity.Id).ToListAsync(work.Cancellation);
        foreach (var reply in replies)
            if (await work.RunAction<CanvassReply, StateChange<CanvassReply, EmptyRequest>, EmptyRequest>(reply, request) is { } why)
                return why;
        work.AddHistory($"截止并汇总，{replies.Count}个地区中{replies.Count(reply => reply.Counts)}个已填报");
        return null;
    }
}
