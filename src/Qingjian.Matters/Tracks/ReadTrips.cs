using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Tracks;

/// <summary>The trip data that an officer's phone stores: each task he is out on, with its fence and the sources and tasks nearby. The phone sends no location
/// to get this data.</summary>
internal static class ReadTrips
{
    private const int MaxTrips = 100,
        MaxNear = 20;

    internal sealed record NearSource(string Id, string Name, string Industry, string Address, double Longitude, double Latitude, int Metres);

    internal sealed record NearTask(string Id, string Number, string Title, string Target, TaskState State, int Metres);

    /// <param name="Id">Id of the task.</param>
    /// <param name="Number">Its number.</param>
    /// <param name="Target">Whom it is about.</param>
    /// <param name="State">Where it stands.</param>
    /// <param name="VisitOn">Beijing day planned.</param>
    /// <param name="DueAt">When its step is due.</param>
    /// <param name="EndsAt">When the way back is over; null while the task is not fed back.</param>
    /// <param name="Fence">Null where nobody knows the place.</param>
    /// <param name="OfficePhone">Number of the office; empty where none is registered.</param>
    /// <param name="Sources">The 20 nearest other sources, in metres from the site.</param>
    /// <param name="Tasks">The 20 nearest tasks that nobody has been sent for.</param>
    internal sealed record Trip(
        string Id,
        string Number,
        string Target,
        TaskState State,
        DateOnly? VisitOn,
        DateTimeOffset? DueAt,
        DateTimeOffset? EndsAt,
        Fence? Fence,
        string OfficePhone,
        IReadOnlyList<NearSource> Sources,
        IReadOnlyList<NearTask> Tasks
    );

    internal sealed record Answer(TrackRules Rules, IReadOnlyList<Trip> Trips);

    public static void Map(RouteGroupBuilder outings) =>
        outings.MapGet("/mine", Handle).Requires(Permission.HandleTasks).WithSummary("本人正在执行的任务及其电子围栏");

    private static async Task<Ok<Answer>> Handle(MattersDb db, Fences fences, ISources sources, IOfficers officers, TrackLaw law, CancellationToken ct)
    {
        var (rules, me) = (law.Rules, db.Caller.PersonId);
        var returnCutoff = db.Now.AddHours(-rules.ReturnHours);
        var myTasks = await db
            .Tasks.AsNoTracking()
            .Where(t => (t.LeadPersonId == me || t.SecondPersonId == me) && (TaskTime.OutStates.Contains(t.State) || t.FeedbackAt > returnCutoff))
            .OrderBy(t => t.VisitOn)
            .ThenBy(t => t.InitiatedAt)
            .Take(MaxTrips)
            .ToListAsync(ct);
        var fenceByTask = await fences.LoadFences(myTasks, ct);
        var trips = new List<Trip>();
        foreach (var task in myTasks)
        {
            var fence = fenceByTask.GetValueOrDefault(task.Id);
            var near = fence is null
                ? []
                : ListNearSources(await sources.EnterprisesAround(new(fence.Longitude, fence.Latitude), rules.NearbyMetres, ct), fence, rules);
            var isOut = TaskTime.OutStates.Contains(task.State);
            trips.Add(
                new(
                    task.Id,
                    task.Number,
                    task.Target,
                    task.State,
                    task.VisitOn,
                    isOut ? task.StepDue : null,
                    isOut ? null : task.FeedbackAt?.AddHours(rules.ReturnHours),
                    fence,
                    (await RecordCall.FindOffice(task, officers, ct))?.Phone ?? "",
                    [.. near.Where(source => source.Id != task.EnterpriseId).Take(MaxNear)],
                    isOut ? await ListUndispatched(db, near, ct) : []
                )
            );
        }
        return TypedResults.Ok(new Answer(rules, trips));
    }

    private static List<NearSource> ListNearSources(IReadOnlyList<SourceEnterprise> firms, Fence fence, TrackRules rules) =>
        [
            .. from firm in firms
            where firm is { Longitude: not null, Latitude: not null }
            let at = new Coordinates(firm.Longitude!.Value, firm.Latitude!.Value)
            let metres = (int)at.MetresTo(new(fence.Longitude, fence.Latitude))
            where metres <= rules.NearbyMetres
            orderby metres
            select new NearSource(firm.Id, firm.Name, firm.IndustryName, firm.Address, at.Longitude, at.Latitude, metres),
        ];

    private static async Task<List<NearTask>> ListUndispatched(MattersDb db, List<NearSource> near, CancellationToken ct)
    {
        var (ids, metres) = (near.ConvertAll(source => source.Id), near.ToDictionary(source => source.Id, source => source.Metres));
        // Any officer may know that a clue is being investigated. Visits without a clue are known only to those in charge of them.
        var tasks = await db
            .Tasks.EvenWithheld()
            .AsNoTracking()
            .Where(t => t.ClueId != null && t.CaseId == null && t.VisitOn == null)
            .Where(t => AskAlong.UndispatchedStates.Contains(t.State) && ids.Contains(t.EnterpriseId!))
            .ToListAsync(ct);
        return [.. tasks.Select(t => new NearTask(t.Id, t.Number, t.Title, t.Target, t.State, metres[t.EnterpriseId!])).OrderBy(t => t.Metres).Take(MaxNear)];
    }
}
