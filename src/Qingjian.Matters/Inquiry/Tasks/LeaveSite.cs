namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>离场: the record begun was discarded, and the visit is still to be made.</summary>
internal sealed class LeaveSite : EntityAction<FieldTask, LeaveSite.Discarded>
{
    /// <param name="Record">Number of the record.</param>
    /// <param name="Reason">Why it was discarded.</param>
    internal sealed record Discarded(string Record, string Reason) : IHasReason;

    public override Task<Refusal?> Execute(FieldTask entity, Discarded request, UnitOfWork work)
    {
        (entity.InspectionId, entity.ArrivedAt) = (null, null);
        work.AddHistory($"笔录 {request.Record} 作废，任务等待重新到场");
        return Task.FromResult<Refusal?>(null);
    }
}
