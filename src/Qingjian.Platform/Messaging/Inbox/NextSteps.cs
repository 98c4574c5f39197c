using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Lists;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;

namespace Qingjian.Platform.Messaging.Inbox;

/// <summary>A step that is due now, and the posts of the caller's colleagues who are to take it.</summary>
internal sealed record AwaitedColleagues(TurnRow Entry, IReadOnlyList<Caller> Posts);

/// <summary>Reads the next steps of a page of rows from the stored inbox entries: one query for the entries, and one for the names if others are
/// awaited.</summary>
internal sealed class NextSteps(PlatformDb db, StoredInbox inbox, IEnumerable<EntityStore> stores, IPostCallers staff) : INextSteps
{
    private const string TaskType = "task";

    // People from outside the bureau learn only their own steps.
    private bool SeesOthers => db.Caller is { EnterpriseId: null, IsOutside: false, SeesOnlyOwnReports: false };

    public async Task<List<string>> ListWaitingIds(Type entity, CancellationToken ct) =>
        [.. (await inbox.ListOwn(TypeOf(entity), ct)).Select(row => row.ObjectId).Distinct()];

    public async Task<List<OpenStep>> ListOpenSteps(Type entity, CancellationToken ct)
    {
        var (type, area, now) = (TypeOf(entity), db.Caller.Division, db.Now);
        if (!SeesOthers)
            return (await inbox.ListOwn(type, ct)).ConvertAll(row => new OpenStep(row.ObjectId, row.DueAt, HasBegun: true, row.DueAt < now));
        var rows = await db.Set<TurnRow>()
            .Where(row => row.Box == InboxBox.Todo && row.ObjectType == type && !row.IsOptional)
            .Where(row => (row.ShowsUntil == null || row.ShowsUntil > now) && (row.Division.StartsWith(area) || area.StartsWith(row.Division)))
            .Select(row => new
            {
                row.ObjectId,
                row.DueAt,
                row.ShowsFrom,
            })
            .ToListAsync(ct);
        return [.. from row in rows let hasBegun = !(row.ShowsFrom > now) select new OpenStep(row.ObjectId, row.DueAt, hasBegun, hasBegun && row.DueAt < now)];
    }

    private string TypeOf(Type entity) => stores.First(each => each.EntityType == entity).Type;

    public async Task<Dictionary<string, RowStep>> Find(List<string> ids, CancellationToken ct) => (await Load(ids, ct)).ToSteps();

    /// <summary>The next steps of some entities, by id.</summary>
    /// <param name="Posts">The posts of all who may be awaited.</param>
    internal sealed record Turns(Dictionary<string, TurnRow> Own, Dictionary<string, TurnRow> Others, IReadOnlyList<Caller> Posts)
    {
        public Dictionary<string, RowStep> ToSteps() =>
            Own.Select(each => (each.Key, ToStep(each.Value, mine: true, [])))
                .Concat(Others.Select(each => (each.Key, ToStep(each.Value, mine: false, NameAwaited(each.Value, Posts)))))
                .ToDictionary();

        /// <summary>Leaves out a step whose day has not come, and one that waits for nobody of the bureau but the caller.</summary>
        public Dictionary<string, AwaitedColleagues> FindColleagues(Caller me, DateTimeOffset now) =>
            (
                from each in Others
                where !(each.Value.ShowsFrom > now)
                let awaited = ListAwaited(each.Value, Posts).FindAll(post => !me.Is(post.PersonId) && post.May(Permission.ReadCases) && each.Value.IsFor(post))
                where awaited.Count > 0
                select (each.Key, new AwaitedColleagues(each.Value, awaited))
            ).ToDictionary();
    }

    public async Task<Turns> Load(List<string> ids, CancellationToken ct)
    {
        var now = db.Now;
        var entries = (await LoadEntries(ids, ct)).OrderBy(row => row.Ordinal).ThenBy(row => row.ObjectId, StringComparer.Ordinal).ToList();
        var current = entries.Where(TurnRow.CanBeTakenAt(now).CompileFor(entries.Count)).Where(row => !row.HasLapsed(now)).ToList();
        Dictionary<string, TurnRow> own = [],
            others = [];
        foreach (var id in ids)
            if (current.Find(row => row.ObjectId == id && IsOwn(row)) is { } mine)
                own[id] = mine;
            else if (SeesOthers && FindAwaited(id) is { } awaited)
                others[id] = awaited;
        db.RecordTaskReads(own.Values.Concat(others.Values).Select(row => row.RevealedTaskId()).OfType<string>());
        return new(own, others, await LoadPosts([.. others.Values], ct));

        // A clue and an open complaint wait for the task that investigates them. A step whose day has not come is named only if there is no other.
        TurnRow? FindAwaited(string id)
        {
            var open = entries.Find(row => row.ObjectId == id && !row.HasLapsed(now));
            var clueId = open is { ObjectType: "complaint", ParentId: { } parentId } ? parentId : id;
            return entries.Find(row => row.ObjectType == TaskType && row.ParentId == clueId && !ids.Contains(row.ObjectId) && !row.HasLapsed(now))
                ?? current.Find(row => row.ObjectId == id)
                ?? open;
        }
    }

    private Task<List<TurnRow>> LoadEntries(List<string> ids, CancellationToken ct)
    {
        var all = db.Set<TurnRow>().AsNoTracking();
        var (listed, waiting) = (all.Where(row => ids.Contains(row.ObjectId) && row.Ordinal == 0), all.Where(row => row.Box == InboxBox.Todo));
        var clueIds = listed
            .Where(row => row.ObjectType == "clue" || row.ObjectType == "complaint")
            .Select(row => row.ObjectType == "clue" ? row.ObjectId : row.ParentId);
        var tasks = waiting.Where(row => row.ObjectType == TaskType && row.ParentId != null && clueIds.Contains(row.ParentId));
        return db.LoadUnrecorded(waiting.Where(row => ids.Contains(row.ObjectId)).Concat(tasks), ct);
    }

    private bool IsOwn(TurnRow row) =>
        IsInArea(row, db.Caller)
        && row.IsFor(db.Caller)
        && !StoredInbox.FallsToAnotherPost(row, db.Caller)
        && (db.Caller.EnterpriseId is null || (db.Caller.Sees(row.EnterpriseId) && row.IsFor(db.Caller.For(row.EnterpriseId))));

    private static bool IsInArea(TurnRow row, Caller post) => row.Division.Length == 0 || row.Division.StartsWith(post.Division, StringComparison.Ordinal);

    private async Task<IReadOnlyList<Caller>> LoadPosts(List<TurnRow> rows, CancellationToken ct)
    {
        if (rows.Count == 0)
            return [];
        var divisions = rows.Where(row => row.People.Length == 0)
            .Select(row => row.Division.Length < 6 ? db.Caller.DivisionCode : row.Division)
            .SelectMany(code => new[] { code[..6], DivisionScope.CityOf(code), $"{code[..2]}0000" });
        return await staff.ListStaff([.. divisions.Distinct()], [.. rows.SelectMany(row => NameList.Split(row.People)).Distinct()], ct);
    }

    // A step that names nobody is expected of those who may take it in the smallest area.
    private static List<Caller> ListAwaited(TurnRow row, IReadOnlyList<Caller> posts)
    {
        if (row.People.Length > 0)
            return [.. NameList.Split(row.People).SelectMany(id => posts.Where(post => post.Is(id)))];
        var nearest = posts
            .Where(post => IsInArea(row, post) && row.IsFor(post) && !StoredInbox.FallsToAnotherPost(row, post))
            .GroupBy(post => post.Division.Length)
            .MaxBy(sameLevel => sameLevel.Key);
        return nearest is null ? [] : [.. nearest];
    }

    private static List<string> NameAwaited(TurnRow row, IReadOnlyList<Caller> posts) =>
        ListAwaited(row, posts) is [_, ..] awaited ? [.. awaited.DistinctBy(post => post.PersonId).Select(post => post.Name)]
        : row is { People.Length: 0, EnterpriseId: not null, Duty: { } duty } && Permissions.Of(Role.Enterprise).Contains(duty) ? ["企业"]
        : [];

    private static RowStep ToStep(TurnRow row, bool mine, List<string> awaited) =>
        new(row.Step, row.ObjectType, row.Path, row.DueAt, mine, awaited, row.IsOptional);
}
