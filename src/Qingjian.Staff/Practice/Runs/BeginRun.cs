using Qingjian.Staff.Practice.Bases;
using Qingjian.Staff.Practice.Scenes;
using Qingjian.Staff.Training;

namespace Qingjian.Staff.Practice.Runs;

/// <summary>开始实训. The run stores a copy of the scene, so later changes by its centre do not affect it.</summary>
internal static class BeginRun
{
    /// <param name="BookingId">The booking under which the player is at a base now.</param>
    internal sealed record Request(string SceneId, string? BookingId = null);

    internal sealed record Begun(string Id);

    /// <summary>The bookings of the caller's own area that run at this moment.</summary>
    public static IQueryable<BaseBooking> QueryCurrentBookings(StaffDb db)
    {
        var (now, area) = (db.Now, db.Caller.DivisionCode);
        return BaseBooking.QueryActive(db, now).Where(each => each.StartsAt <= now && each.Division == area);
    }

    public static async Task<Outcome<Begun>> Handle(Request request, StaffDb db, Units units, Workflow<SceneRun> workflow, CancellationToken ct)
    {
        if (await ReadScene.Find(db, request.SceneId, ct) is not { State: SceneState.Published } scene)
            return Refusal.NotFound;
        var booking = await QueryCurrentBookings(db).FirstOrDefaultAsync(each => each.Id == request.BookingId, ct);
        if (booking is null && !string.IsNullOrEmpty(request.BookingId))
            return Refusal.Of("run-booking", "现在不在该预约的时段内，请刷新后重新选择地点。");
        var earlierRuns = ShowRun.QueryOwnRuns(db).Where(each => each.SceneId == scene.Id);
        var lastRun = await earlierRuns.OrderByDescending(each => each.Attempt).FirstOrDefaultAsync(ct);
        if (lastRun is { State: SceneRunState.Playing })
            return new Begun(lastRun.Id);
        var run = new SceneRun
        {
            Id = NewId.Make(),
            Division = db.Caller.DivisionCode,
            SceneId = scene.Id,
            Title = scene.Title,
            Brief = scene.Brief,
            PersonId = db.Caller.PersonId,
            Name = db.Caller.Name,
            Unit = await units.GetCallerUnitName(ct),
            BaseId = booking?.BaseId,
            BaseName = booking?.BaseName,
            Attempt = (lastRun?.Attempt ?? 0) + 1,
            Counts = lastRun is null && !ReadScene.CanReadSolutions(scene, db),
            BegunAt = db.Now,
            EndsAt = db.Now.AddMinutes(scene.Minutes),
            Pictures = scene.Pictures,
            Spots = [.. scene.Spots.OrderBy(spot => spot.Kind == HotSpotKind.Fault).Select(ShuffleOptions)],
        };
        try
        {
            await workflow.Commit(run, workflow.BeginCreate(run, "begin", "开始实训", ct));
            return new Begun(run.Id);
        }
        catch (DbUpdateException)
        {
            // Two clicks at once: the table allows each attempt number only once.
            if (await earlierRuns.FirstOrDefaultAsync(each => each.Attempt == run.Attempt, ct) is { } first)
                return new Begun(first.Id);
            throw;
        }
    }

    private static PlayedSpot ShuffleOptions(HotSpot spot)
    {
        var options = spot.Options.ToArray();
        RandomNumberGenerator.Shuffle(options.AsSpan());
        return new(spot with { Options = options, Solution = Array.IndexOf(options, spot.Options[spot.Solution]) }, Found: spot.Kind != HotSpotKind.Fault);
    }
}
