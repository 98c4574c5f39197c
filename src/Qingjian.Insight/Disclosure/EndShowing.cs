namespace Qingjian.Insight.Disclosure;

/// <summary>停止公示: the term is over, or credit was repaired. Number, agency, days and a note stay on the public page.</summary>
internal sealed class EndShowing(InsightDb db) : EntityAction<Publication, EndShowing.Why>
{
    /// <param name="Repaired">The publication ends early, because credit was repaired.</param>
    internal sealed record Why(bool Repaired);

    public override async Task<Refusal?> Execute(Publication entity, Why request, UnitOfWork work)
    {
        var publicCopy = await db.Decisions.SingleAsync(decision => decision.Id == entity.Id, work.Cancellation);
        (publicCopy.EndedAt, publicCopy.EndNote) = (
            work.Now,
            request.Repaired ? "当事人已履行处罚决定，经申请完成信用修复，提前停止公示。" : "公示期已满，停止公示。"
        );
        if (request.Repaired)
            entity.State = PublicationState.Repaired;
        work.AddHistory(request.Repaired ? "信用修复，提前停止公示" : "公示期满，停止公示").Publish(new PublicationMoved(entity.Id));
        work.Audit.AddEvidence(
            "publish",
            new
            {
                entity.Id,
                ended = work.Now,
                publicCopy.EndNote,
            }
        );
        return null;
    }
}
