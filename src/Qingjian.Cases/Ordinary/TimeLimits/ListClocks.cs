using Qingjian.Judgement.Deadlines;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Ordinary.TimeLimits;

/// <summary>Lists every running clock of cases and sub-procedures in the caller's area, the earliest deadline first.</summary>
internal static class ListClocks
{
    private const int NearDays = 7,
        DaysAhead = 28;

    /// <param name="Key">Only this limit.</param>
    /// <param name="Side">Only limits of <c>agency</c> (its powers included), <c>party</c> or <c>outside</c>.</param>
    /// <param name="Mine">Only clocks of matters that the caller has acted on or that await the caller.</param>
    internal sealed record Filter(string? Key = null, string? Side = null, bool Mine = false);

    internal sealed record Row(
        string Id,
        string Name,
        string Kind,
        string Title,
        string State,
        string Path,
        string Whose,
        string OnExpiry,
        bool Paused,
        ClockLine Clock
    );

    /// <summary>How many clocks end on a Beijing day.</summary>
    internal sealed record Day(DateOnly On, bool Workday, int Count);

    private sealed class RunningClock
    {
        public required string Id { get; init; }

        public required DeadlineInstance Clock { get; init; }

        public required EntityLine Thing { get; init; }
    }

    private static readonly ListDefinition<RunningClock, Row> Definition = new(
        "办案期限",
        Permission.ReadCases,
        ("deadline.export", "deadline", "list"),
        WithTabs
    )
    {
        SearchTexts = [each => each.Thing.Title, each => each.Clock.Name],
        DivisionOf = each => each.Clock.Division,
        Topic = "cases",
        ToRows = (IReadOnlyList<RunningClock> found, Clocks clocks) => Task.FromResult(BuildRows(found, clocks)),
        Sort = "due",
        OnlyDeclaredSortKeys = true,
        SortKeys =
        {
            ["due"] = each => each.Clock.DueOn ?? each.Clock.NotBefore ?? DateOnly.MaxValue,
            ["start"] = each => each.Clock.StartOn,
            ["name"] = each => each.Clock.Name,
            ["title"] = each => each.Thing.Title,
        },
        ["title"] = new("事项", 49),
        ["kind"] = new("类别", 16) { Hidden = true },
        ["name"] = new("期限", 24),
        ["whose"] = new("期限主体", 13),
        ["start"] = new("起算", row => row.Clock.StartOn, 16) { FormatAs = CellKind.Date },
        ["due"] = new("届满", row => row.Clock.Shown, 39) { IsRunning = row => !row.Paused },
        ["onExpiry"] = new("届满的后果", 26),
    };

    public static void Map(RouteGroupBuilder clocks)
    {
        Definition.Map<Filter>(clocks);
        clocks.MapGet("/days", CountByDay).Requires(Permission.ReadCases).WithSummary("按日统计将到的办案期限");
    }

    private static TabbedQuery<RunningClock> WithTabs(ListQuery query, Filter filter, MattersDb db, Clocks clocks) =>
        new(QueryClocks(query, filter, db, clocks), TabsOf(db));

    private static async Task<Ok<List<Day>>> CountByDay(
        [AsParameters] ListQuery query,
        [AsParameters] Filter filter,
        MattersDb db,
        Clocks clocks,
        Rulebook book,
        CancellationToken ct
    )
    {
        var today = db.Today;
        var counts = await Definition
            .ApplyFilters(QueryClocks(query with { From = today, To = today.AddDays(DaysAhead - 1) }, filter, db, clocks), query)
            .GroupBy(each => each.Clock.DueOn)
            .Select(day => new { day.Key, Count = day.Count() })
            .ToDictionaryAsync(day => day.Key!.Value, day => day.Count, ct);
        return TypedResults.Ok(
            Enumerable
                .Range(0, DaysAhead)
                .Select(today.AddDays)
                .Select(day => new Day(day, book.Calendar.FindDay(day)?.IsWorkday != false, counts.GetValueOrDefault(day)))
                .ToList()
        );
    }

    private static IQueryable<RunningClock> QueryClocks(ListQuery query, Filter filter, MattersDb db, Clocks clocks)
    {
        var today = db.Today;
        var running = db.Set<DeadlineInstance>()
            .AsNoTracking()
            .Where(clock => clock.DoneOn == null && !(clock.DueOn != null && clock.DueOn < today && DeadlineInstance.Windows.Contains(clock.Key)));
        if (query.From is { } from)
            running = running.Where(clock => clock.DueOn >= from);
        if (query.To is { } to)
            running = running.Where(clock => clock.DueOn <= to);
        if (!string.IsNullOrEmpty(filter.Key))
            running = running.Where(clock => clock.Key == filter.Key);
        if (!string.IsNullOrEmpty(filter.Side))
        {
            var keys = clocks.Limits(today).All.Where(limit => SideOf(limit).Key == filter.Side).Select(limit => limit.Key).ToList();
            running = running.Where(clock => keys.Contains(clock.Key));
        }
        return running.Join(
            filter.Mine ? db.OwnEntities() : db.EachEntity(),
            clock => new { Type = clock.OwnerType, Id = clock.OwnerId },
            entity => new { entity.Type, entity.Id },
            (clock, entity) =>
                new RunningClock
                {
                    Id = clock.Id,
                    Clock = clock,
                    Thing = entity,
                }
        );
    }

    private static Tabs<RunningClock> TabsOf(MattersDb db)
    {
        var (now, today) = (db.Now, db.Today);
        var near = today.AddDays(NearDays);
        return new()
        {
            ["overdue"] = each => each.Clock.DueOn < today || each.Clock.DueAt < now,
            ["near"] = each => each.Clock.DueOn >= today && each.Clock.DueOn <= near && (each.Clock.DueAt == null || each.Clock.DueAt >= now),
            ["later"] = each => each.Clock.DueOn > near,
            ["open"] = each => each.Clock.DueOn == null,
        };
    }

    private static List<Row> BuildRows(IReadOnlyList<RunningClock> found, Clocks clocks)
    {
        clocks.BringUpToToday(found.Select(each => each.Clock));
        return
        [
            .. from each in found
            let limit = clocks.LimitOf(each.Clock)
            select new Row(
                each.Id,
                each.Clock.Name,
                each.Thing.Kind,
                each.Thing.Title,
                each.Thing.State,
                each.Thing.Path,
                SideOf(limit).Word,
                limit.OnExpiry,
                each.Clock.DueOn is null && each.Clock.Pauses.Exists(pause => pause.Until is null),
                ClockLine.Of(each.Clock)
            ),
        ];
    }

    private static (string Key, string Word) SideOf(DeadlineRule limit) =>
        limit.Side switch
        {
            DeadlineSide.Party => ("party", "当事人"),
            DeadlineSide.Outside => ("outside", "其他机关"),
            _ => ("agency", "本机关"),
        };
}
