using Qingjian.Insight.Disclosure;

namespace Qingjian.Insight.Typical;

/// <summary>撤下. The reason is not made public: it could reveal whose case this was.</summary>
internal sealed class WithdrawTypical(InsightDb db) : EntityAction<TypicalCase, ReasonRequest>
{
    public override async Task<Refusal?> Execute(TypicalCase entity, ReasonRequest request, UnitOfWork work)
    {
        var how = await db.Publications.Where(p => p.Id == entity.PublicationId).Select(p => p.FellHow).SingleOrDefaultAsync(work.Cancellation);
        if (await db.Set<PublicTypicalCase>().SingleOrDefaultAsync(each => each.Id == entity.Id, work.Cancellation) is { } publicCopy)
            publicCopy.WithdrawnReason = how is null ? "本案例已由发布单位撤下。" : $"本案例所依据的决定已被依法{how}，案例已撤下。";
        return null;
    }
}

/// <summary>Takes a typical case down at once when its decision is undone or withheld.</summary>
[StoredName("Qingjian.Insight.Typical.WatchTypical", Title = "决定被撤销时撤下典型案例")]
internal sealed class WatchTypical(InsightDb db, Workflow<TypicalCase> workflow) : IHandle<PublicationMoved>
{
    public async Task HandleEvent(PublicationMoved message, CancellationToken ct)
    {
        var publication = await db.Publications.AsNoTracking().SingleAsync(p => p.Id == message.PublicationId, ct);
        if (
            (publication.FallReason ?? (publication.State == PublicationState.Withheld ? "该决定不予公开。" : null)) is { } reason
            && await db.Set<TypicalCase>().SingleOrDefaultAsync(t => t.PublicationId == publication.Id && t.State != TypicalCaseState.Withdrawn, ct)
                is { } typical
        )
            await workflow.Run<WithdrawTypical, ReasonRequest>(typical, new(typical.Version, reason), ct);
    }
}
