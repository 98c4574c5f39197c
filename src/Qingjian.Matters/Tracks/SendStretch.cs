using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Matters.Tracks;

/// <summary>An officer's phone hands over a stretch of his track. It is no step of the task, so nothing of it reaches the evidence log.</summary>
internal static class SendStretch
{
    private const int MaxPoints = 500;

    /// <summary>The most points for one officer on one task, enough for some days of driving.</summary>
    private const int MaxOnTask = 50_000;

    /// <param name="Id">Made by the phone; a stretch sent again under it changes nothing.</param>
    /// <param name="SentAt">The phone's clock now; the times of the points are corrected by its error.</param>
    /// <param name="Points">At most 500.</param>
    internal sealed record Request(string Id, DateTimeOffset SentAt, IReadOnlyList<TrackPoint> Points);

    /// <param name="Taken">Points that are kept.</param>
    /// <param name="Outside">Points that are discarded because they are outside the time of the task.</param>
    /// <param name="Over">The time of the task is over: the phone is to stop.</param>
    internal sealed record Answer(int Taken, int Outside, bool Over);

    public static void Map(RouteGroupBuilder tasks) => tasks.MapPost("/{id}/track", Handle).Requires(Permission.HandleTasks).WithSummary("手机上传一段轨迹");

    private static async Task<Outcome<Answer>> Handle(
        string id,
        Request request,
        MattersDb db,
        CrewAccess outing,
        TrackLaw law,
        SecretBox box,
        LiveSignals live,
        CancellationToken ct
    )
    {
        if ((CrewAccess.ValidatePhoneId(request.Id) ?? ValidatePoints(request.Points)) is { } refusal)
            return refusal;
        var (task, problem) = await outing.CheckAccess(id, "track", OutingSide.Crew, ct);
        if (problem is not null)
            return problem;
        var (rules, me, clock) = (law.Rules, db.Caller.PersonId, new PhoneClock(request.SentAt, db.Now));
        var time = await TaskTime.Load(db, task, rules, ct);
        var myStretches = db.Set<TrackStretch>().Where(stretch => stretch.PersonId == me);
        var storedCount = myStretches.Where(stretch => stretch.Id == request.Id).Select(stretch => (int?)stretch.Taken);
        if (await storedCount.FirstOrDefaultAsync(ct) is { } before)
            return BuildAnswer(before);

        var points = new List<TrackPoint>();
        foreach (var point in request.Points)
            if (clock.ToServerTime(point.At) is { } at && time.Contains(at) && at >= rules.RetentionStart(db.Now))
                points.Add(point with { At = at });
        if (points.Count == 0)
            return BuildAnswer(0);
        if (await myStretches.Where(stretch => stretch.TaskId == id).SumAsync(stretch => stretch.Taken, ct) + points.Count > MaxOnTask)
            return Refusal.Of("track-full", $"一项任务每人最多记录{MaxOnTask}个位置，已达上限，请关闭轨迹。");
        db.Add(
            new TrackStretch
            {
                PersonId = me,
                Id = request.Id,
                TaskId = id,
                PersonName = db.Caller.Name,
                FirstAt = points.Min(point => point.At),
                LastAt = points.Max(point => point.At),
                Taken = points.Count,
                SealedPoints = TrackStretch.EncryptPoints(points, box),
            }
        );
        try
        {
            await db.Commit(new AuditRecord("task.track", "task", id, $"{task.Number} 上传轨迹{points.Count}个点"), ct);
        }
        catch (DbUpdateException)
        {
            // The same stretch came twice at once.
            if (!await storedCount.AnyAsync(ct))
                throw;
        }
        live.Raise(TracksModule.Topic);
        return BuildAnswer(points.Count);

        Answer BuildAnswer(int taken) => new(taken, Math.Max(0, request.Points.Count - taken), !time.Contains(db.Now));
    }

    private static Refusal? ValidatePoints(IReadOnlyList<TrackPoint> points) =>
        points.Count is 0 or > MaxPoints ? Refusal.OfField("track-size", "points", $"一段轨迹应有1到{MaxPoints}个点，请分段发送。")
        : points.All(point => point is { Longitude: >= -180 and <= 180, Latitude: >= -90 and <= 90, Accuracy: >= 0 and <= Coordinates.EarthRadius }) ? null
        : Refusal.OfField("track-point", "points", "轨迹中有无效的经纬度或精度，请检查手机的定位。");
}
