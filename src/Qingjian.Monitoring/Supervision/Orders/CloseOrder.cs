namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>办结: closes an order when the outcome of its clue is fed back, or when an early warning has served its purpose.</summary>
internal sealed class CloseOrder : EntityAction<SupervisionOrder, CloseOrder.Result>
{
    /// <param name="Note">What came of it, kept with the order.</param>
    /// <param name="Line">Text of the history entry.</param>
    /// <param name="Path">Page that tells more; null for none.</param>
    internal sealed record Result(string Note, string Line, string? Path = null, bool Established = false);

    public override Task<Refusal?> Execute(SupervisionOrder entity, Result request, UnitOfWork work)
    {
        (entity.ClosedAt, entity.CloseNote, entity.Established) = (entity.ClosedAt ?? work.Now, request.Note, request.Established);
        work.AddHistory(request.Line);
        if (request.Path is { } path)
            work.LinkTo(path);
        return Task.FromResult<Refusal?>(null);
    }
}
