using Qingjian.Matters.Contract;

namespace Qingjian.Insight.Disclosure;

/// <summary>The decision is in force again. A text that is still public stays public; one that was withdrawn meanwhile can be published again by a
/// person.</summary>
internal sealed class RestorePublication : EntityAction<Publication, EmptyRequest>
{
    public override Task<Refusal?> Execute(Publication entity, EmptyRequest request, UnitOfWork work)
    {
        (entity.FellOn, entity.FellHow, entity.FallReason, entity.WithdrawBy) = (null, null, null, null);
        entity.State = entity.State switch
        {
            PublicationState.Fallen => PublicationState.Published,
            PublicationState.Withdrawn or PublicationState.NotPublished when entity.WithheldFor is not null => PublicationState.Withholding,
            PublicationState.NotPublished when !entity.NoPenalty => PublicationState.Prepared,
            var unchanged => unchanged,
        };
        work.WithReason("复议、诉讼的结果登记有误，已经撤回").Publish(new PublicationMoved(entity.Id));
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>Handles the event that a decision was restored, and updates its publication.</summary>
[StoredName("Qingjian.Insight.Disclosure.HearRestoration", Title = "决定恢复后恢复公开")]
internal sealed class HandleRestoration(InsightDb db, IDecisions decisions, Workflow<Publication> workflow) : IHandle<CaseDecisionRestored>
{
    public async Task HandleEvent(CaseDecisionRestored message, CancellationToken ct)
    {
        // The corrected result may have undone the decision again before this event is handled.
        if (message.StillUnlawful || (await decisions.Find(message.CaseId, ct))?.PaperId != message.PaperId)
            return;
        if (await db.Publications.SingleOrDefaultAsync(p => p.PaperId == message.PaperId, ct) is not { } publication)
            return;
        if (publication.FellOn is null)
            throw new InvalidOperationException("“决定被变更、撤销后撤回公开”尚未处理完毕，暂时无法恢复公开。请在该项处理完成后再恢复。");
        await workflow.Run<RestorePublication, EmptyRequest>(publication, new(publication.Version), ct);
    }
}
