namespace Qingjian.Monitoring.Judging.Marks;

/// <summary>不予采纳 by an officer: the mark loses its effect, or never gets one.</summary>
internal sealed class RefuseMark : EntityAction<Mark, ReasonRequest>
{
    public override Task<Refusal?> Execute(Mark entity, ReasonRequest request, Work work)
    {
        (entity.ReviewedAt, entity.ReviewReason, entity.AcceptedBy) = (work.Now, work.Act.Reason, work.Caller.Name);
        work.Say($"不予采纳标记“{entity.Name}” {entity.Span}").Keep(entity.Kept()).Ends(entity);
        return Task.FromResult<Refusal?>(null);
    }
}
