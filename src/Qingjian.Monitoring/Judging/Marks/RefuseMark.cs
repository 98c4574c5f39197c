namespace Qingjian.Monitoring.Judging.Marks;

/// <summary>不予采纳 by an officer: the mark loses its effect, or never gets one.</summary>
internal sealed class RefuseMark : EntityAction<Mark, ReasonRequest>
{
    public override Task<Refusal?> Execute(Mark entity, ReasonRequest request, UnitOfWork work)
    {
        (entity.ReviewedAt, entity.ReviewReason, entity.AcceptedBy) = (work.Now, work.Audit.Reason, work.Caller.Name);
        work.AddHistory($"不予采纳标记“{entity.Name}” {entity.Span}").AddEvidenceDetail(entity.ToEvidence()).EndMark(entity);
        return Task.FromResult<Refusal?>(null);
    }
}
