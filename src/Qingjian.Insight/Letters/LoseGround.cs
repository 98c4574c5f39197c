using Qingjian.Insight.Disclosure;

namespace Qingjian.Insight.Letters;

/// <summary>The decision behind a letter was undone, withheld or repaired. A draft is dropped; a sent letter has to be recalled.</summary>
internal sealed class LoseGround : EntityAction<JointLetter, LoseGround.Why>
{
    /// <param name="Reason">A whole sentence for the other authority.</param>
    /// <param name="By">Last day to notify that authority.</param>
    internal sealed record Why(string Reason, DateOnly By) : IHasReason;

    public override Task<Refusal?> Execute(JointLetter entity, Why request, UnitOfWork work)
    {
        if (entity.State == JointLetterState.Drafted)
            entity.State = JointLetterState.Dropped;
        else
            (entity.RecallReason, entity.RecallBy) = (request.Reason, request.By);
        // Each letter has its own commit. Publish the event again, so that the remaining letters are handled if the program crashes here.
        work.Publish(new PublicationMoved(entity.PublicationId));
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>Updates the letters of a publication when its state changes.</summary>
[StoredName("Qingjian.Insight.Letters.WatchLetters", Title = "决定不再公示时停止联合惩戒")]
internal sealed class WatchLetters(InsightDb db, Workflow<JointLetter> workflow, Rulebook book) : IHandle<PublicationMoved>
{
    public async Task HandleEvent(PublicationMoved message, CancellationToken ct)
    {
        var publication = await db.Publications.AsNoTracking().SingleAsync(p => p.Id == message.PublicationId, ct);
        var reason = publication switch
        {
            { FallReason: { } fall } => fall,
            { State: PublicationState.Repaired } => "当事人已完成信用修复，该决定已停止公示。",
            { State: PublicationState.Withheld } => "该决定依法不再公开。",
            _ => null,
        };
        if (reason is null)
            return;
        var activeLetters = await db.Set<JointLetter>()
            .Where(l => l.PublicationId == publication.Id && l.RecallReason == null && l.State != JointLetterState.Dropped)
            .ToListAsync(ct);
        foreach (var letter in activeLetters)
            await workflow.Run<LoseGround, LoseGround.Why>(letter, new(reason, publication.GetTakeDownDeadline(book, db.Today)), ct);
    }
}
