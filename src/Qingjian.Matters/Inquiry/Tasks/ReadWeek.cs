namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>排班日历: who goes where in one week, each officer's workload, and the tasks that wait for officers.</summary>
internal static class ReadWeek
{
    private const int MaxWaiting = 100;

    /// <param name="Open">The officer's tasks that have not ended, of any week.</param>
    /// <param name="Off">Days of the week on which he cannot be sent.</param>
    /// <param name="Inspects">He holds the post of an officer. Heads and reviewers with a certificate can be sent, but are not proposed.</param>
    internal sealed record Person(string PersonId, string Name, string Unit, int Open, IReadOnlyList<DateOnly> Off, bool Inspects);

    /// <param name="Crew">Ids of its officers, the leading one first.</param>
    internal sealed record Entry(
        string Id,
        string Target,
        TaskState State,
        TaskPriority Priority,
        DateOnly? VisitOn,
        DateTimeOffset? StepDue,
        IReadOnlyList<string> Crew
    );

    /// <summary>The hours of a visit as its record states them.</summary>
    /// <param name="EndedAt">Null while the record states no end.</param>
    internal sealed record Hours(Entry Task, DateTimeOffset StartedAt, DateTimeOffset? EndedAt);

    /// <param name="Days">Monday to Sunday, Beijing days.</param>
    /// <param name="Waiting">The waiting tasks that are due first; <paramref name="AllWaiting"/> gives the total.</param>
    /// <param name="Recorded">Visits made in the week, whichever day they were planned for.</param>
    internal sealed record Week(
        IReadOnlyList<DateOnly> Days,
        IReadOnlyList<Person> People,
        IReadOnlyList<Entry> Planned,
        IReadOnlyList<Entry> Waiting,
        int AllWaiting,
        IReadOnlyList<Hours> Recorded
    );

    // A projection of a task, because loading the whole task reads many times as much data.
    private sealed record TaskBrief(
        string Id,
        string Target,
        TaskState State,
        TaskPriority Priority,
        DateOnly? VisitOn,
        DateTimeOffset? StepDue,
        List<CrewMember> Crew
    );

    public static void Map(RouteGroupBuilder tasks) => tasks.MapGet("/week", Handle).Requires(Permission.ReadCases).WithSummary("一周的排班日历");

    private static async Task<Ok<Week>> Handle(DateOnly? on, string? division, MattersDb db, IOfficers officers, IPostHolders holders, CancellationToken ct)
    {
        var day = on is { Year: >= 2000 and <= 2100 } asked ? asked : db.Today;
        var monday = day.AddDays(-(((int)day.DayOfWeek + 6) % 7));
        List<DateOnly> days = [.. Enumerable.Range(0, 7).Select(monday.AddDays)];
        var area = division is { Length: 6 } && division.StartsWith(db.Caller.Division, StringComparison.Ordinal) ? division : db.Caller.DivisionCode;
        var (tasks, sunday) = (db.Tasks.AsNoTracking().InDivision(area), days[^1]);
        var planned = await VisitBudget
            .WhereDispatched(tasks)
            .Where(task => task.VisitOn >= monday && task.VisitOn <= sunday)
            .Select(task => new TaskBrief(task.Id, task.Target, task.State, task.Priority.RaiseIfAlert(task.Alert), task.VisitOn, task.StepDue, task.Crew))
            .ToListAsync(ct);
        var (start, end) = (BeijingTime.StartOf(monday), BeijingTime.StartOf(sunday.AddDays(1)));
        // Named by their ids, because SQLite would otherwise begin the join with the tasks of all years.
        var recordsOfWeek = db.Inspections.Where(record => record.StartedAt < end && (record.StartedAt >= start || record.EndedAt > start));
        var recordedVisits = await (
            from task in VisitBudget.WhereDispatched(tasks)
            join record in db.Inspections on task.InspectionId equals record.Id
            where task.ImportedOn == null && recordsOfWeek.Select(each => each.Id).Contains(task.InspectionId)
            orderby record.StartedAt, task.Id
            select new
            {
                Task = new TaskBrief(task.Id, task.Target, task.State, task.Priority.RaiseIfAlert(task.Alert), task.VisitOn, task.StepDue, task.Crew),
                record.StartedAt,
                record.EndedAt,
            }
        ).ToListAsync(ct);
        db.RecordTaskReads(planned.Concat(recordedVisits.Select(each => each.Task)).Select(task => task.Id));
        var waiting = tasks.Where(task => task.State == TaskState.Triaged || task.State == TaskState.Returned);
        var running = await VisitBudget
            .WhereDispatched(db.Tasks)
            .Where(task => task.State != TaskState.Closed)
            .Select(task => new { task.LeadPersonId, task.SecondPersonId })
            .ToListAsync(ct);
        var openTaskCounts = running.SelectMany(task => new[] { task.LeadPersonId!, task.SecondPersonId! }).CountBy(person => person).ToDictionary();

        var inspecting = await holders.ListHolders(Permission.Inspect, ct);
        var qualifiedByDay = new Dictionary<DateOnly, IReadOnlyList<Officer>>();
        foreach (var each in days)
            qualifiedByDay[each] = await db.Shared($"officers of {area} on {each:O}", () => officers.ListQualified(area, BeijingTime.StartOf(each), ct), ct);
        // A county's officers also appear in the city's week once they have a visit in it; their days off are left to their county.
        var people = qualifiedByDay
            .Values.SelectMany(dayOfficers => dayOfficers)
            .Select(officer => (officer.PersonId, officer.Name, Unit: officer.OrganisationName, Own: true))
            .Concat(
                planned
                    .Concat(recordedVisits.Select(each => each.Task))
                    .SelectMany(task => task.Crew)
                    .Select(member => (member.PersonId, member.Name, member.Unit, Own: false))
            )
            .DistinctBy(person => person.PersonId)
            .Select(person => new Person(
                person.PersonId,
                person.Name,
                person.Unit,
                openTaskCounts.GetValueOrDefault(person.PersonId),
                days.FindAll(each => person.Own && qualifiedByDay[each].All(officer => officer.PersonId != person.PersonId)),
                inspecting.ContainsKey(person.PersonId)
            ));
        return TypedResults.Ok(
            new Week(
                days,
                [.. people],
                planned.ConvertAll(View),
                (await waiting.OrderBy(task => task.StepDue).Take(MaxWaiting).ToListAsync(ct)).ConvertAll(View),
                await waiting.CountAsync(ct),
                recordedVisits.ConvertAll(each => new Hours(View(each.Task), each.StartedAt, each.EndedAt))
            )
        );
    }

    private static Entry View(FieldTask task) =>
        View(new TaskBrief(task.Id, task.Target, task.State, task.Priority.RaiseIfAlert(task.Alert), task.VisitOn, task.StepDue, task.Crew));

    private static Entry View(TaskBrief task) =>
        new(task.Id, task.Target, task.State, task.Priority, task.VisitOn, task.StepDue, [.. task.Crew.Select(member => member.PersonId)]);
}
