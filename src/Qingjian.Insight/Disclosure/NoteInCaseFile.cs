using Qingjian.Matters.Contract;

namespace Qingjian.Insight.Disclosure;

/// <summary>The publication of a decision was prepared, published, withheld, withdrawn or ended, or the decision was undone. This event is stored with the
/// action itself, so that it reaches the case file even if the program crashes right after.</summary>
[StoredName("Qingjian.Insight.Disclosure.PublicationMoved")]
internal sealed record PublicationMoved(string PublicationId);

/// <summary>Notes in the case file the current state of its publication, not the state when the event was stored: a late or out-of-order event gives the same
/// result.</summary>
[StoredName("Qingjian.Insight.Disclosure.NoteInCaseFile", Title = "把公开情况记入案卷")]
internal sealed class NoteInCaseFile(InsightDb db, IDecisions decisions, LiveSignals live) : IHandle<PublicationMoved>
{
    public async Task HandleEvent(PublicationMoved message, CancellationToken ct)
    {
        var publication = await db.Publications.AsNoTracking().SingleAsync(p => p.Id == message.PublicationId, ct);
        if (publication.State == PublicationState.Fallen)
            return;
        // If the case was decided again, only the publication of the new decision updates the case file.
        if (await decisions.Find(publication.CaseId, ct) is { } currentDecision && currentDecision.PaperId != publication.PaperId)
            return;
        var isPublic = publication is { PublishedAt: not null, WithdrawnAt: null };
        var actorName = (isPublic ? publication.ConfirmedByName : publication.WithdrawnByName) ?? "";
        await decisions.NotePublished(publication.CaseId, isPublic ? BeijingTime.DayOf(publication.PublishedAt!.Value) : null, actorName, ct);
        live.Raise("cases");
    }
}

/// <summary>Notes in the case file why its decision is lawfully not public, so that the case can be closed.</summary>
[StoredName("Qingjian.Insight.Disclosure.NoteUnpublished", Title = "把不予公开的情形记入案卷")]
internal sealed class NoteUnpublished(InsightDb db, IDecisions decisions, ICasePublicity cases) : IHandle<PublicationMoved>
{
    public async Task HandleEvent(PublicationMoved message, CancellationToken ct)
    {
        var publication = await db.Publications.AsNoTracking().SingleAsync(p => p.Id == message.PublicationId, ct);
        if ((await decisions.Find(publication.CaseId, ct))?.PaperId != publication.PaperId)
            return;
        var why = publication switch
        {
            { State: PublicationState.Withheld } => publication.WithheldFor?.InChinese(),
            { State: PublicationState.Withdrawn or PublicationState.NotPublished, FellHow: { } how } => $"决定已被{how}",
            _ => null,
        };
        await cases.NoteUnpublished(publication.CaseId, why, ct);
    }
}
