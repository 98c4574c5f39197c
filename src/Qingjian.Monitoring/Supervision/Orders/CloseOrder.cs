namespace Qingjian.Monitoring.Supervision.Orders;

/// <summary>办结: what came of the clue is fed back, or an early warning has done its work.</summary>
internal sealed class CloseOrder : EntityAction<SupervisionOrder, CloseOrder.Result>
{
    /// <param name="Note">What came of it, kept with the order.</param>
    /// <param name="Line">Line of the time line.</param>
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
