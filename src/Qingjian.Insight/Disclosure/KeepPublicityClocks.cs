using Qingjian.Matters.Contract;

namespace Qingjian.Insight.Disclosure;

/// <summary>Updates the case's deadlines for publishing and withdrawing to match the publication's current state.</summary>
[StoredName("Qingjian.Insight.Disclosure.KeepPublicityClocks", Title = "起算和结束公开、撤回的期限")]
internal sealed class KeepPublicityClocks(InsightDb db, ICasePublicity cases, LiveSignals live) : IHandle<PublicationMoved>
{
    public async Task HandleEvent(PublicationMoved message, CancellationToken ct)
    {
        var publication = await db.Publications.AsNoTracking().SingleAsync(p => p.Id == message.PublicationId, ct);
        var since = publication.State switch
        {
            PublicationState.Published or PublicationState.Fallen => publication.PublishedAt,
            PublicationState.Withdrawn => publication.WithdrawnAt,
            _ => null,
        };
        var due = new PublicityDue(
            publication.PaperId,
            publication is { State: PublicationState.Prepared or PublicationState.Withholding, PublishedAt: null } ? publication.DecidedOn : null,
            publication.State == PublicationState.Fallen ? publication.FellOn : null,
            BeijingTime.DayOf(since ?? db.Now),
            publication.State.InChinese()
        );
        await cases.NoteDue(publication.CaseId, due, ct);
        live.Raise("cases");
    }
}
