using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Complaints;

/// <summary>After each action on a complaint: its clue and task get the nearest due date of the orders that still wait for them.</summary>
internal sealed class CarryLastDay(MattersDb db, SealInformant seal, Timetable timetable) : IAfterEachAction<Complaint>
{
    public async Task Run(Complaint entity, UnitOfWork work)
    {
        await seal.Run(entity, work);
        await UpdateClues(entity, work);
    }

    /// <summary>Updates the complaint's clue, and also the clue that it has just left.</summary>
    public async Task UpdateClues(Complaint entity, UnitOfWork work)
    {
        var previousClueId = db.Entry(entity).Property(one => one.ClueId).OriginalValue;
        foreach (var id in new[] { previousClueId, entity.ClueId }.OfType<string>().Distinct())
        {
            if (await db.FindClue(id, work.Cancellation) is not { } clue)
                continue;
            await db.Set<Complaint>().IgnoreQueryFilters().Where(one => one.ClueId == id && one.OuterDueAt != null).LoadAsync(work.Cancellation);
            // The action has not moved the complaint into its next state yet.
            var nearest = db.Set<Complaint>()
                .Local.Where(one => one.ClueId == id && one is { OuterDueAt: not null, RepliedAt: null })
                .Where(one => one.State is ComplaintState.Received or ComplaintState.Accepted)
                .MinBy(one => one.OuterDueAt);
            if ((clue.OuterChannel, clue.OuterDueAt) == (nearest?.Channel.InChinese(), nearest?.OuterDueAt))
                continue;
            (clue.OuterChannel, clue.OuterDueAt) = (nearest?.Channel.InChinese(), nearest?.OuterDueAt);
            if (await db.FindTask(clue.TaskId, work.Cancellation) is { } task)
                await UpdateTask(task, work);
        }
    }

    private async Task UpdateTask(FieldTask task, UnitOfWork work)
    {
        await db.Clues.IgnoreQueryFilters().Where(clue => clue.TaskId == task.Id).LoadAsync(work.Cancellation);
        var nearest = db.Clues.Local.Where(clue => clue.TaskId == task.Id && clue.OuterDueAt is not null).MinBy(clue => clue.OuterDueAt);
        if (
            nearest?.OuterDueAt is { } outerDue
            && outerDue != task.OuterDueAt
            && task.FeedbackBy is { } currentFeedbackBy
            && timetable.FeedbackBy(outerDue, work.Now) is { } newFeedbackBy
        )
        {
            // A later day never shortens the officers' time, and an earlier one never lengthens it.
            task.FeedbackBy = (outerDue > task.OuterDueAt) == (newFeedbackBy > currentFeedbackBy) ? newFeedbackBy : currentFeedbackBy;
        }
        (task.OuterChannel, task.OuterDueAt) = (nearest?.OuterChannel, nearest?.OuterDueAt);
        task.CapStep();
    }
}

/// <summary>Finds the clue and the task of a complaint that the caller may work on, even if the current action has only just created them.</summary>
internal static class ComplaintLookups
{
    public static async Task<Clue?> FindClue(this MattersDb db, string? id, CancellationToken ct) =>
        db.Clues.Local.FirstOrDefault(clue => clue.Id == id) ?? await db.Clues.IgnoreQueryFilters().FirstOrDefaultAsync(clue => clue.Id == id, ct);

    public static async Task<FieldTask?> FindTask(this MattersDb db, string? id, CancellationToken ct) =>
        db.Tasks.Local.FirstOrDefault(task => task.Id == id) ?? await db.Tasks.IgnoreQueryFilters().FirstOrDefaultAsync(task => task.Id == id, ct);
}
