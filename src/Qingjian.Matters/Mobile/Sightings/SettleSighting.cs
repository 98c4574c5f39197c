using Qingjian.Matters.Mobile.Notebooks;

namespace Qingjian.Matters.Mobile.Sightings;

/// <summary>A head has approved or refused the inspection that a notebook records.</summary>
[StoredName("SightingDecided")]
internal sealed record SightingDecided(string NotebookId);

/// <summary>Applies the decision to the notebook. The decision and the submission may come in either order, so a submission calls this too.</summary>
[StoredName("SettleSighting", Title = "当场检查的笔录在审批后入卷")]
internal sealed class SettleSighting(MattersDb db, Intake intake, TakeSighting sightings, Workflow<Notebook> workflow) : IHandle<SightingDecided>
{
    public async Task HandleEvent(SightingDecided message, CancellationToken ct)
    {
        var book = await LoadNotebook();
        if (book.CompleteAt is null)
        {
            await intake.BeginRecord(book, ct);
            return;
        }
        var sighting = await sightings.SyncSighting(book, ended: true, ct);
        if (book.State != NotebookState.Unapproved || sighting?.State != SightingState.Approved)
            return;
        if (
            (await intake.CheckPhoneNotLost(book, ct) ?? await workflow.Run<AdoptNotebook, ReasonRequest>(book, new(book.Version, "已补办审批"), ct))
            is not { } why
        )
            return;
        // With a record begun, its officers can finish it in the office pages.
        await intake.BeginRecord(await LoadNotebook(), ct);
        await workflow.Run<ParkNotebook, ParkNotebook.ParkReason>(await LoadNotebook(), new(why.Message), ct);

        Task<Notebook> LoadNotebook() => db.Set<Notebook>().SingleAsync(each => each.Id == message.NotebookId, ct);
    }
}
