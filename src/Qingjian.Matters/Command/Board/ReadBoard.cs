using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Command.Board;

/// <summary>The part of the board besides the crews that are out: the tasks that wait for a crew, and the free officers.</summary>
internal static class ReadBoard
{
    private const int MaxTasks = 100;

    internal sealed record Waiting(
        string Id,
        long Version,
        string Number,
        string Target,
        string Facts,
        TaskState State,
        TaskPriority Priority,
        DateTimeOffset? StepDue,
        string? EnterpriseId,
        Whereabouts? Site
    );

    /// <param name="Free">Names of the free officers.</param>
    internal sealed record Unit(string Id, string Name, string Division, IReadOnlyList<string> Free);

    /// <param name="Tasks">At most 100: the urgent ones, then by the end of their step.</param>
    /// <param name="Count">How many wait.</param>
    /// <param name="Units">Units of the caller's own level and the next below.</param>
    internal sealed record Answer(IReadOnlyList<Waiting> Tasks, int Count, IReadOnlyList<Unit> Units);

    public static void Map(RouteGroupBuilder command) => command.MapGet("/board", Handle).Requires(Permission.ReadDuty).WithSummary("待派的任务和空闲的人员");

    private static async Task<Ok<Answer>> Handle(MattersDb db, Sites sites, FreeOfficers free, IPersonnel personnel, CancellationToken ct)
    {
        var area = db.Caller.Division;
        var waitingTasks = db
            .Tasks.AsNoTracking()
            .InDivision(area)
            .Where(t => t.State == TaskState.Initiated || t.State == TaskState.Triaged || t.State == TaskState.Returned);
        var tasks = await waitingTasks
            .OrderByDescending(t => t.Priority == TaskPriority.Critical || (t.Alert && t.Priority == TaskPriority.Urgent))
            .ThenByDescending(t => t.Priority == TaskPriority.Urgent || t.Alert)
            .ThenBy(t => t.StepDue == null)
            .ThenBy(t => t.StepDue)
            .ThenBy(t => t.Id)
            .Take(MaxTasks)
            .ToListAsync(ct);
        var siteOf = await sites.LoadLookup(tasks.Select(t => (t.EnterpriseId, t.ClueId)), ct);
        var units = (await personnel.ListEmployers(ct))
            .Select(each => each.Card)
            .Where(unit => DivisionScope.Prefix(unit.Division).Length <= area.Length + 2)
            .ToList();
        var officers = (await free.ListIn(units.Select(unit => unit.Division).Distinct(), ct)).ToLookup(each => each.OrganisationId, each => each.Name);
        return TypedResults.Ok(
            new Answer(
                tasks.ConvertAll(t => new Waiting(
                    t.Id,
                    t.Version,
                    t.Number,
                    t.Target,
                    t.Facts,
                    t.State,
                    t.Priority.RaiseIfAlert(t.Alert),
                    t.StepDue,
                    t.EnterpriseId,
                    siteOf(t.EnterpriseId, t.ClueId)
                )),
                tasks.Count < MaxTasks ? tasks.Count : await waitingTasks.CountAsync(ct),
                [.. units.Where(unit => officers.Contains(unit.Id)).Select(unit => new Unit(unit.Id, unit.ShortName, unit.Division, [.. officers[unit.Id]]))]
            )
        );
    }
}
