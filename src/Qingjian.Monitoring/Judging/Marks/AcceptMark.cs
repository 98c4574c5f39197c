namespace Qingjian.Monitoring.Judging.Marks;

/// <summary>采纳: an officer accepts a mark that awaits review, or that the data contradict. It replaces the mark that it was made to change.</summary>
internal sealed class AcceptMark(MonitoringDb db) : EntityAction<Mark, ReasonRequest>
{
    public override Task<Refusal?> Guard(Mark entity, UnitOfWork work) =>
        Task.FromResult(entity.WantsReview ? null : Refusal.Of("mark-stands", "该项标记已经有效，没有待审核的疑点，无需采纳；如不认可，可以“不予采纳”。"));

    public override async Task<Refusal?> Execute(Mark entity, ReasonRequest request, UnitOfWork work)
    {
        (entity.ReviewedAt, entity.ReviewReason, entity.AcceptedBy, entity.AcceptedAt) = (work.Now, work.Audit.Reason, work.Caller.Name, work.Now);
        // A reviewed mark can have more effect than one that merely stands, so the event is published even if the mark already stood.
        work.AddHistory($"采纳标记“{entity.Name}” {entity.Span}").AddEvidenceDetail(entity.ToEvidence()).PublishAccepted(entity);
        return
            entity.Replaces is { } id && await db.Marks.FirstOrDefaultAsync(mark => mark.Id == id, work.Cancellation) is { State: MarkState.Standing } earlier
            ? await work.RunAction<Mark, GiveWay, GiveWay.To>(earlier, new(entity))
            : null;
    }
}
