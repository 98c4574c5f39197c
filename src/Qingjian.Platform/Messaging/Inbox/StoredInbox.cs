using System.Linq.Expressions;
using Microsoft.EntityFrameworkCore.Query;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;

namespace Qingjian.Platform.Messaging.Inbox;

/// <summary>The inbox of all entities with a state machine: one table says who has to act next, so one query fills a box and one counts all boxes.</summary>
internal sealed class StoredInbox(PlatformDb db, CachedInbox cache)
{
    private static readonly InboxBox[] Boxes = Enum.GetValues<InboxBox>();
    public static readonly string[] TeamworkTypes = ["complaint", "clue", "task", "problem", "case"];

    // Matches entries that name no person and usually fall to another post: the daily work, the equipment and the staff files of a team are for whoever
    // dispatches that team. The reader has the permission so that he can act in the other's absence.
    private static readonly Expression<Func<TurnRow, bool, string, bool>> OfAnotherPost = (row, dispatches, area) =>
        row.Box == InboxBox.Todo
        && row.People == ""
        && row.Roles == ""
        && row.Duty != null
        && (
            (!dispatches && (row.Duty == Permission.TriageClues || row.Duty == Permission.CheckOrders) && TeamworkTypes.Contains(row.ObjectType))
            || (
                (row.Duty == Permission.KeepEquipment || row.Duty == Permission.KeepStaffFiles) && (!dispatches || (row.Division != area && row.Division != ""))
            )
        );
    private static readonly Func<TurnRow, bool, string, bool> IsOfAnotherPost = OfAnotherPost.Compile();
    private HashSet<string>? handledIds;

    private bool MayActForOthers => db.Caller.May(Permission.TriageClues) || db.Caller.May(Permission.CheckOrders);

    private bool IsOfOthers(TurnRow row) => IsOfAnotherPost(row, db.Caller.May(Permission.DispatchTasks), db.Caller.DivisionCode);

    private Expression<Func<TurnRow, bool>> BuildOtherPostFilter()
    {
        var (dispatches, area) = (db.Caller.May(Permission.DispatchTasks), db.Caller.DivisionCode);
        Expression<Func<Tuple<bool, string>>> values = () => new(dispatches, area);
        var substitution = new ReplacingExpressionVisitor([.. OfAnotherPost.Parameters.Skip(1)], ((NewExpression)values.Body).Arguments);
        return Expression.Lambda<Func<TurnRow, bool>>(substitution.Visit(OfAnotherPost.Body), OfAnotherPost.Parameters[0]);
    }

    /// <summary>Counts the lines of the caller's 待办 that usually fall to another post.</summary>
    public async Task<int> CountOfOthers(CancellationToken ct) =>
        !MayActForOthers ? 0
        : await FindCached(InboxBox.Todo, kind: null, 1, ct) is { } groups ? groups.Where(pile => IsOfOthers(pile.First[0])).Sum(pile => pile.Count)
        : await QueryBox(InboxBox.Todo).CountAsync(BuildOtherPostFilter(), ct);

    /// <summary>Counts the lines of the caller's 待办 that may be left undone.</summary>
    public async Task<int> CountOptional(CancellationToken ct) =>
        await FindCached(InboxBox.Todo, kind: null, 1, ct) is { } groups
            ? groups.Where(pile => pile.First[0].IsOptional).Sum(pile => pile.Count)
            : await QueryBox(InboxBox.Todo).CountAsync(row => row.IsOptional, ct);

    /// <summary>At most <paramref name="max"/> lines of a box: those of his own post and due first, for 已办 the latest; and how many there are.</summary>
    /// <param name="box">The box.</param>
    /// <param name="kind">Only this kind of matter; null for all.</param>
    /// <param name="max">Lines wanted.</param>
    /// <param name="ct">Cancels.</param>
    public async Task<InboxSlice> Read(InboxBox box, string? kind, int max, CancellationToken ct)
    {
        if (await FindCached(box, kind, max, ct) is { } mine)
            return BuildSlice(mine, max, MayActForOthers);
        var rows = (await QueryBox(box, ct)).Where(row => string.IsNullOrEmpty(kind) || row.Kind == kind);
        var total = await (box is InboxBox.Done or InboxBox.Started && string.IsNullOrEmpty(kind) ? CountHandled(box, ct) : rows.CountAsync(ct));
        if (total == 0 || max == 0)
            return new([], total);
        var sorted = IsHistoryBox(box) ? rows.OrderByDescending(row => row.Since) : OrderByDue(rows, MayActForOthers && box == InboxBox.Todo);
        var firstRows = await sorted.ThenBy(row => row.ObjectId).Take(max).ToListAsync(ct);
        // Enterprises and grid workers are not shown the bureau's next step or its deadline here.
        if (box is InboxBox.Waiting or InboxBox.Started && db.Caller is { EnterpriseId: null, SeesOnlyOwnReports: false })
            await NameNextSteps(firstRows, ct);
        return new(firstRows.ConvertAll(row => ToItem(row, box)), total);
    }

    /// <summary>The caller's lines in all open boxes that share their matter with another of them, or belong to one of the given threads.</summary>
    public async Task<List<MatterLine>> ListSharingLines(List<string> threadIds, CancellationToken ct)
    {
        List<TurnRow> rows;
        if (await cache.CanServe(ct))
        {
            rows = [.. (await cache.FindMine(box: null, kind: null, int.MaxValue, ct)).SelectMany(each => each.First).Where(row => row.ThreadId is not null)];
            var shared = rows.CountBy(row => row.ThreadId!).Where(each => each.Value > 1).Select(each => each.Key).Concat(threadIds).ToHashSet();
            rows.RemoveAll(row => !shared.Contains(row.ThreadId!));
        }
        else
        {
            var open = QueryOpen().Where(row => row.ThreadId != null);
            var shared = open.GroupBy(row => row.ThreadId).Where(same => same.Select(row => row.ObjectId).Distinct().Count() > 1).Select(same => same.Key);
            rows = await db.LoadUnrecorded(open.Where(row => shared.Contains(row.ThreadId) || threadIds.Contains(row.ThreadId!)), ct);
        }
        return
        [
            .. rows.OrderBy(row => row.Ordinal)
                .DistinctBy(row => (row.ObjectId, row.Box))
                .Select(row => new MatterLine(row.Box, row.ThreadId!, ToItem(row, row.Box))),
        ];
    }

    /// <summary>Whether the reader may take the step, although it usually falls to another post.</summary>
    public static bool FallsToAnotherPost(TurnRow row, Caller reader) =>
        (reader.May(Permission.TriageClues) || reader.May(Permission.CheckOrders))
        && IsOfAnotherPost(row, reader.May(Permission.DispatchTasks), reader.DivisionCode);

    /// <summary>The caller's 待办 for entities of a type, without the optional steps and those that usually fall to another post.</summary>
    public async Task<List<TurnRow>> ListOwn(string type, CancellationToken ct)
    {
        var own = QueryAddressed().Where(TurnRow.CanBeTakenAt(db.Now)).Where(row => row.Box == InboxBox.Todo && row.ObjectType == type);
        var rows = await db.LoadUnrecorded(own, ct);
        return rows.FindAll(row => !row.IsOptional && !FallsToAnotherPost(row, db.Caller));
    }

    /// <summary>The caller's own steps that begin after now and by the given instant, the earliest first. Each line arrives when its step begins. A step that
    /// is shown only once it is late is left out, and so is an entity that is in his 待办 already.</summary>
    public async Task<List<InboxItem>> ListComing(DateTimeOffset until, CancellationToken ct)
    {
        var (now, open) = (db.Now, QueryOpen().Where(row => row.Box == InboxBox.Todo));
        var rows = await QueryAddressed()
            .Where(row => row.Box == InboxBox.Todo && row.ShowsFrom > now && row.ShowsFrom <= until && (row.DueAt == null || row.DueAt > row.ShowsFrom))
            .Where(row => !open.Any(other => other.ObjectType == row.ObjectType && other.ObjectId == row.ObjectId))
            .OrderBy(row => row.ShowsFrom)
            .ThenBy(row => row.ObjectId)
            .ThenBy(row => row.Ordinal)
            .Take(InboxEndpoints.MaxOnWorkbench)
            .ToListAsync(ct);
        var lines = rows.Select(row => ToItem(row, InboxBox.Todo) with { ArrivedAt = row.ShowsFrom!.Value });
        return [.. lines.Where(line => !line.OfAnotherPost).DistinctBy(line => line.Id)];
    }

    /// <summary>How many lines of each kind a box has.</summary>
    public async Task<Dictionary<string, int>> CountByKind(InboxBox box, CancellationToken ct) =>
        (await FindCached(box, kind: null, 0, ct))?.AggregateBy(some => some.Kind, 0, (sum, some) => sum + some.Count).ToDictionary()
        ?? await (await QueryBox(box, ct))
            .GroupBy(row => row.Kind)
            .Select(group => new { group.Key, Count = group.Count() })
            .ToDictionaryAsync(group => group.Key, group => group.Count, ct);

    /// <summary>The complaints, clues, tasks, problems and cases of the area that wait for anybody, each at its first step.</summary>
    /// <param name="step">Only those with a step that has this word in it, also one whose day has not come, and orders made on site; null for all.</param>
    /// <param name="max">Lines wanted.</param>
    /// <param name="ct">Cancels.</param>
    public async Task<InboxSlice> ListTeamWork(string? step, int max, CancellationToken ct)
    {
        var (area, now) = (db.Caller.Division, db.Now);
        if (string.IsNullOrEmpty(step) && await cache.CanServe(ct))
            return BuildSlice(await cache.FindVisible(new(IsTeamTodo, now, max), ct), max);
        List<string> types = string.IsNullOrEmpty(step) ? [.. TeamworkTypes] : [.. TeamworkTypes, "site-order"];
        var open = db.Set<TurnRow>()
            .AsNoTracking()
            .Where(row => row.Box == InboxBox.Todo && row.Division.StartsWith(area) && types.Contains(row.ObjectType) && row.Duty != Permission.StateDefence)
            .Where(row => row.ShowsUntil == null || row.ShowsUntil > now);
        var rows = FirstPerEntity(
            string.IsNullOrEmpty(step)
                ? open.Where(row => row.ShowsFrom == null || row.ShowsFrom <= now)
                : open.Where(row => row.Step.Contains(step) || row.Tag == step),
            first: 1
        );
        var firstRows = await OrderByDue(rows).ThenBy(row => row.ObjectId).Take(max).ToListAsync(ct);
        return new(firstRows.ConvertAll(row => ToItem(row, InboxBox.Todo)), await rows.CountAsync(ct));

        bool IsTeamTodo(TurnRow row) =>
            row is { Box: InboxBox.Todo, Duty: not Permission.StateDefence }
            && row.Division.StartsWith(area, StringComparison.Ordinal)
            && TeamworkTypes.Contains(row.ObjectType);
    }

    private IOrderedQueryable<TurnRow> OrderByDue(IQueryable<TurnRow> rows, bool ownFirst = false) =>
        (ownFirst ? rows.OrderBy(BuildOtherPostFilter()).ThenBy(row => row.DueAt == null) : rows.OrderBy(row => row.DueAt == null))
            .ThenBy(row => row.DueAt)
            .ThenBy(row => row.Since);

    // Reads a box from the cache; null if the database must be queried instead.
    private async Task<List<FoundInboxEntries>?> FindCached(InboxBox box, string? kind, int max, CancellationToken ct) =>
        IsHistoryBox(box) || !await cache.CanServe(ct) ? null
        : box == InboxBox.Overdue && MayActForOthers ? (await cache.FindMine(box, kind, Math.Max(1, max), ct)).FindAll(group => !IsOfOthers(group.First[0]))
        : await cache.FindMine(box, kind, max, ct);

    private InboxSlice BuildSlice(List<FoundInboxEntries> found, int max, bool ownFirst = false)
    {
        var firstRows = InboxEntryGroups.SortByDue(found.SelectMany(each => each.First)).OrderBy(row => ownFirst && IsOfOthers(row)).Take(max).ToList();
        db.RecordTaskReads(firstRows.Select(row => row.RevealedTaskId()).OfType<string>());
        return new(firstRows.ConvertAll(row => ToItem(row, row.Box)), found.Sum(each => each.Count));
    }

    private InboxItem ToItem(TurnRow row, InboxBox box) =>
        new(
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
            Matter = row.MatterFor(db.Caller),
            Tag = db.Caller.EnterpriseId is null ? row.Tag : null,
            Alike = db.Caller.EnterpriseId is null ? row.Alike : null,
            Group = row.GetSection(),
            Type = row.ObjectType,
            OfAnotherPost = MayActForOthers && IsOfOthers(row),
            Optional = row.IsOptional,
        };

    /// <summary>Whether a box holds what the caller has handled, the latest first.</summary>
    public static bool IsHistoryBox(InboxBox box) => box is InboxBox.Done or InboxBox.Started or InboxBox.Waiting;

    private async Task<IQueryable<TurnRow>> QueryBox(InboxBox box, CancellationToken ct)
    {
        if (box != InboxBox.Waiting || !await cache.CanServe(ct))
            return QueryBox(box);
        var ids = cache.ListWaitingForOthers(await QueryActedOnIds(db.Set<Step>().IgnoreQueryFilters()).Distinct().ToListAsync(ct));
        return FirstPerEntity(QueryVisible().Where(row => row.Box == InboxBox.Done), first: -1).Where(row => ids.Contains(row.ObjectId));
    }

    private IQueryable<TurnRow> QueryBox(InboxBox box)
    {
        var (storedBox, actedOnIds) = (box == InboxBox.Overdue ? InboxBox.Todo : box, QueryHandledIds(box));
        // What the caller has handled is found from his history entries: every entity that ever existed has a row in that box.
        var rows = IsHistoryBox(box)
            ? FirstPerEntity(QueryVisible().Where(row => row.Box == InboxBox.Done), first: -1).Where(row => actedOnIds.Contains(row.ObjectId))
            : FirstPerEntity(QueryOpen(), first: 1).Where(row => row.Box == storedBox);
        var (matching, all, now) = (QueryOpen(), db.Set<TurnRow>(), db.Now);
        return box switch
        {
            InboxBox.Waiting => rows.Where(row =>
                all.Any(next => next.ObjectType == row.ObjectType && next.ObjectId == row.ObjectId && next.Box == InboxBox.Todo)
                && !matching.Any(next => next.ObjectType == row.ObjectType && next.ObjectId == row.ObjectId && next.Box == InboxBox.Todo)
            ),
            InboxBox.Overdue when MayActForOthers => rows.Where(row => row.DueAt < now).Where(Negate(BuildOtherPostFilter())),
            InboxBox.Overdue => rows.Where(row => row.DueAt < now),
            _ => rows,
        };

        static Expression<Func<TurnRow, bool>> Negate(Expression<Func<TurnRow, bool>> filter) => filter.Update(Expression.Not(filter.Body), filter.Parameters);
    }

    private async Task NameNextSteps(List<TurnRow> entities, CancellationToken ct)
    {
        var ids = entities.ConvertAll(row => row.ObjectId);
        var entries = await db.Set<TurnRow>().AsNoTracking().Where(row => row.Box == InboxBox.Todo && ids.Contains(row.ObjectId)).ToListAsync(ct);
        foreach (var entity in entities)
            if (entries.Where(entry => entry.ObjectId == entity.ObjectId && !entry.HasLapsed(db.Now)).MinBy(entry => entry.Ordinal) is { } next)
                (entity.Step, entity.DueAt) = (next.Step, next.DueAt);
    }

    /// <summary>Number of rows in each box of open inbox entries; an empty box may be left out.</summary>
    public async Task<IReadOnlyDictionary<InboxBox, int>> CountByBox(CancellationToken ct)
    {
        if (await cache.CanServe(ct))
            return (await cache.FindMine(box: null, kind: null, 0, ct)).AggregateBy(some => some.Box, 0, (sum, some) => sum + some.Count).ToDictionary();
        // Every open page calls this. The query names each box and gives the area as a range, so that the database scans only the caller's area.
        var (area, last, open) = (db.Caller.Division, $"{db.Caller.Division}999999", QueryOpen().Where(row => Boxes.Contains(row.Box)));
        return await open.Where(row => row.Division.CompareTo(area) >= 0 && row.Division.CompareTo(last) <= 0)
            .Select(row => new { row.Box, row.ObjectId })
            .Concat(open.Where(row => row.Division == "").Select(row => new { row.Box, row.ObjectId }))
            .GroupBy(row => row.Box)
            .Select(group => new { group.Key, Count = group.Select(row => row.ObjectId).Distinct().Count() })
            .ToDictionaryAsync(group => group.Key, group => group.Count, ct);
    }

    // A user who matches two inbox entries of one entity sees it once in a box. A row with the first ordinal needs no search for an earlier entry.
    private static IQueryable<TurnRow> FirstPerEntity(IQueryable<TurnRow> matching, int first) =>
        matching.Where(row =>
            row.Ordinal == first
            || !matching.Any(other =>
                other.ObjectType == row.ObjectType && other.ObjectId == row.ObjectId && other.Box == row.Box && other.Ordinal < row.Ordinal
            )
        );

    // The entities that the caller started are among those he handled, and the tabs ask for both counts.
    private async Task<int> CountHandled(InboxBox box, CancellationToken ct)
    {
        if (handledIds is null)
        {
            // With the caller's history entries as a subquery, PostgreSQL reads all inbox entries for somebody who has done much.
            var actedOnIds = await QueryHandledIds(InboxBox.Done).Distinct().ToListAsync(ct);
            handledIds = await QueryVisible()
                .Where(row => row.Box == InboxBox.Done && actedOnIds.Contains(row.ObjectId))
                .Select(row => row.ObjectId)
                .ToHashSetAsync(ct);
        }
        return box == InboxBox.Done ? handledIds.Count : (await QueryHandledIds(box).ToHashSetAsync(ct)).Count(handledIds.Contains);
    }

    private IQueryable<string> QueryHandledIds(InboxBox box) =>
        QueryActedOnIds(box == InboxBox.Started ? db.Set<Step>().Where(step => step.FromState == null && step.ToState != null) : db.Set<Step>());

    private IQueryable<string> QueryActedOnIds(IQueryable<Step> steps)
    {
        // Guests match no steps, because their history would otherwise stay visible here after their campaign.
        var (person, former) = db.Caller.Role == Role.GuestOfficer ? ("-", "-") : (db.Caller.PersonId, db.Caller.FirstPersonId);
        return (
            person == former ? steps.Where(step => step.PersonId == person) : steps.Where(step => step.PersonId == person || step.PersonId == former)
        ).Select(step => step.ObjectId);
    }

    private IQueryable<TurnRow> QueryOpen()
    {
        var now = db.Now;
        return QueryAddressed().Where(row => row.ShowsFrom == null || row.ShowsFrom <= now);
    }

    // The entries for the caller that have not lapsed, including those whose time has not come.
    private IQueryable<TurnRow> QueryAddressed()
    {
        var (me, now) = (db.Caller, db.Now);
        var (mark, former) = ($"|{me.PersonId}|", $"|{me.FirstPersonId}|");
        return QueryVisible()
            .Where(row =>
                row.Box != InboxBox.Done
                && (row.ShowsUntil == null || row.ShowsUntil > now)
                && (row.People == "" || row.People.Contains(mark) || row.People.Contains(former))
                && !row.NotPeople.Contains(mark)
                && !row.NotPeople.Contains(former)
            )
            .Where(me.InEachPost().Select(BuildPostFilter).Aggregate(Either));

        static Expression<Func<TurnRow, bool>> BuildPostFilter(Caller post)
        {
            var (role, organisation) = ($"|{post.Role}|", post.OrganisationId);
            return row => (row.Roles == "" || row.Roles.Contains(role)) && (row.OrganisationId == null || row.OrganisationId == organisation);
        }

        static Expression<Func<TurnRow, bool>> Either(Expression<Func<TurnRow, bool>> one, Expression<Func<TurnRow, bool>> other) =>
            one.Update(Expression.OrElse(one.Body, ReplacingExpressionVisitor.Replace(other.Parameters[0], one.Parameters[0], other.Body)), one.Parameters);
    }

    private IQueryable<TurnRow> QueryVisible()
    {
        var me = db.Caller;
        var (area, permissions) = (me.Division, me.Duties.ToList());
        var rows = db.Set<TurnRow>()
            .AsNoTracking()
            .Where(row => (row.Division == "" || row.Division.StartsWith(area)) && (row.Duty == null || permissions.Contains(row.Duty.Value)));
        if (me.EnterpriseId is null)
            return rows;
        // A user of several enterprises may sign for only some of them.
        var (enterpriseIds, unsigned) = (db.ScopeEnterprises, me.CombinedPosts.Where(each => !each.Signs).Select(each => each.EnterpriseId).ToList());
        return rows.Where(row => enterpriseIds.Contains(row.EnterpriseId!) && (row.Duty != Permission.SignStatements || !unsigned.Contains(row.EnterpriseId)));
    }
}
