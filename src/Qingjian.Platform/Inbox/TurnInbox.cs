using Microsoft.EntityFrameworkCore;
using Qingjian.Platform.Access;
using Qingjian.Platform.Lives;
using Qingjian.Platform.Storage;

namespace Qingjian.Platform.Inbox;

/// <summary>The inbox of everything that has a life: one table says whose turn it is, so one question fills a box and one counts them all.</summary>
internal sealed class TurnInbox(PlatformDb db)
{
    /// <summary>At most <paramref name="most"/> lines of a box: those due first, for 已办 the latest; and how many there are.</summary>
    /// <param name="box">The box.</param>
    /// <param name="kind">Only this kind of matter; null for all.</param>
    /// <param name="most">Lines wanted.</param>
    /// <param name="stop">Cancels.</param>
    public async Task<InboxSlice> Read(InboxBox box, string? kind, int most, CancellationToken stop)
    {
        var rows = In(box).Where(row => string.IsNullOrEmpty(kind) || row.Kind == kind);
        var total = await rows.CountAsync(stop);
        if (total == 0 || most == 0)
            return new([], total);
        var sorted = LooksBack(box)
            ? rows.OrderByDescending(row => row.Since)
            : rows.OrderBy(row => row.DueAt == null).ThenBy(row => row.DueAt).ThenBy(row => row.Since);
        var some = await sorted.ThenBy(row => row.ObjectId).Take(most).ToListAsync(stop);
        // What the bureau does next, and by when, is not told to enterprises here.
        if (box is InboxBox.Waiting or InboxBox.Started && db.Caller.EnterpriseId is null)
            await NameNextSteps(some, stop);
        return new(
            [
                .. some.Select(row => new InboxItem(
                    row.Kind,
                    row.ObjectId,
                    row.Title,
                    row.Step.Length > 0 ? row.Step
                        : box == InboxBox.Done ? "已办"
                        : row.State,
                    row.FromWhom,
                    row.Since,
                    row.DueAt,
                    row.State,
                    row.Path
                )
                {
                    EnterpriseId = row.EnterpriseId,
                }),
            ],
            total
        );
    }

    /// <summary>Whether a box holds what the caller has handled, the latest first.</summary>
    public static bool LooksBack(InboxBox box) => box is InboxBox.Done or InboxBox.Started or InboxBox.Waiting;

    private IQueryable<TurnRow> In(InboxBox box)
    {
        var (person, lying) = (
            db.Caller.PersonId,
            LooksBack(box) ? InboxBox.Done
            : box == InboxBox.Overdue ? InboxBox.Todo
            : box
        );
        var (rows, fitting, all, now) = (Mine().Where(row => row.Box == lying), Fitting(), db.Set<TurnRow>(), db.Now);
        return box switch
        {
            InboxBox.Started => rows.Where(row =>
                db.Set<Step>().Any(step => step.ObjectId == row.ObjectId && step.PersonId == person && step.FromState == null && step.ToState != null)
            ),
            InboxBox.Waiting => rows.Where(row =>
                all.Any(next => next.ObjectType == row.ObjectType && next.ObjectId == row.ObjectId && next.Box == InboxBox.Todo)
                && !fitting.Any(next => next.ObjectType == row.ObjectType && next.ObjectId == row.ObjectId && next.Box == InboxBox.Todo)
            ),
            InboxBox.Overdue => rows.Where(row => row.DueAt < now),
            _ => rows,
        };
    }

    private async Task NameNextSteps(List<TurnRow> things, CancellationToken stop)
    {
        var ids = things.ConvertAll(row => row.ObjectId);
        var turns = await db.Set<TurnRow>().AsNoTracking().Where(row => row.Box == InboxBox.Todo && ids.Contains(row.ObjectId)).ToListAsync(stop);
        foreach (var thing in things)
            if (turns.Where(turn => turn.ObjectId == thing.ObjectId).MinBy(turn => turn.Ordinal) is { } next)
                (thing.Step, thing.DueAt) = (next.Step, next.DueAt);
    }

    /// <summary>Lines in each box; boxes without any are left out.</summary>
    public async Task<IReadOnlyDictionary<InboxBox, int>> Counts(CancellationToken stop) =>
        await Mine()
            .GroupBy(row => row.Box)
            .Select(group => new { group.Key, Count = group.Count() })
            .ToDictionaryAsync(group => group.Key, group => group.Count, stop);

    // Whoever fits two turns of one thing finds it once in a box.
    private IQueryable<TurnRow> Mine()
    {
        var fitting = Fitting();
        return fitting.Where(row =>
            !fitting.Any(other => other.ObjectType == row.ObjectType && other.ObjectId == row.ObjectId && other.Box == row.Box && other.Ordinal < row.Ordinal)
        );
    }

    private IQueryable<TurnRow> Fitting()
    {
        var (me, now) = (db.Caller, db.Now);
        var (person, mark, organisation, duties) = (me.PersonId, $"|{me.PersonId}|", me.OrganisationId, me.Duties.ToList());
        var role = $"|{me.Role}|";
        var (area, enterprise, several) = (me.Division, me.EnterpriseId, me.Enterprises);
        // Of several enterprises he signs only for some.
        var unsigned = me.Together.Where(each => !each.Signs).Select(each => each.EnterpriseId).ToList();
        var seen = db.Set<TurnRow>()
            .AsNoTracking()
            .Where(row =>
                (row.Division == "" || row.Division.StartsWith(area))
                && (enterprise == null || row.EnterpriseId == enterprise || several.Contains(row.EnterpriseId!))
            )
            .Where(row => row.Duty != Duty.SignStatements || !unsigned.Contains(row.EnterpriseId));
        return seen.Where(row =>
            (row.Duty == null || duties.Contains(row.Duty.Value))
            && (
                row.Box == InboxBox.Done
                    ? db.Set<Step>().Any(step => step.ObjectId == row.ObjectId && step.PersonId == person)
                    : (row.ShowsFrom == null || row.ShowsFrom <= now)
                        && (row.ShowsUntil == null || row.ShowsUntil > now)
                        && (row.People == "" || row.People.Contains(mark))
                        && !row.NotPeople.Contains(mark)
                        && (row.Roles == "" || row.Roles.Contains(role))
                        && (row.OrganisationId == null || row.OrganisationId == organisation)
            )
        );
    }
}
