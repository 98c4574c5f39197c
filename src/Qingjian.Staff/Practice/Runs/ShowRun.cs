using Qingjian.Staff.Practice.Scenes;

namespace Qingjian.Staff.Practice.Runs;

/// <summary>A run for its player, and for nobody else. This is the one way by which a solution or the place of a fault reaches him.</summary>
internal static class ShowRun
{
    internal sealed record Key(int Solution, string Explanation);

    internal sealed record Spot(
        int Place,
        ScenePoint At,
        double Width,
        double Height,
        HotSpotKind Kind,
        string Name,
        string Question,
        IReadOnlyList<string> Options,
        bool Found,
        int? Given,
        Key? Key
    );

    /// <param name="SecondsLeft">By the server's clock.</param>
    /// <param name="Faults">How many are hidden in the scene.</param>
    internal sealed record View(
        ListRuns.Row Run,
        long Version,
        string Brief,
        double SecondsLeft,
        IReadOnlyList<string> Pictures,
        int Faults,
        IReadOnlyList<ScenePoint> Misses,
        int MissesLeft,
        IReadOnlyList<Spot> Spots
    );

    /// <summary>The caller's runs, in whichever post they were begun.</summary>
    public static IQueryable<SceneRun> QueryOwnRuns(StaffDb db)
    {
        var person = db.Caller.PersonId;
        return db.Set<SceneRun>().IgnoreQueryFilters().AsNoTracking().Where(run => run.PersonId == person);
    }

    public static View ToView(SceneRun run, DateTimeOffset now)
    {
        var isFinished = run.State == SceneRunState.Finished;
        return new(
            ListRuns.ToRow(run),
            run.Version,
            run.Brief,
            Math.Max(0, (run.EndsAt - now).TotalSeconds),
            run.Pictures,
            run.Spots.Count(each => each.Spot.Kind == HotSpotKind.Fault),
            run.Misses,
            SceneRun.MaxMisses - run.Misses.Count,
            [.. run.Spots.Select(ToSpot).Where(spot => isFinished || spot.Found)]
        );

        Spot ToSpot(PlayedSpot played, int place)
        {
            var (spot, found, given) = played;
            var key = isFinished ? new Key(spot.Solution, spot.Explanation) : null;
            return new(place, spot.At, spot.Width, spot.Height, spot.Kind, spot.Name, spot.Question, spot.Options, found, given, key);
        }
    }

    public static async Task<Outcome<View>> Handle(string id, StaffDb db, CancellationToken ct) =>
        await QueryOwnRuns(db).FirstOrDefaultAsync(each => each.Id == id, ct) is { } run ? ToView(run, db.Now) : Refusal.NotFound;

    public static async Task<Outcome<FileStreamHttpResult>> ShowPicture(
        string id,
        string picture,
        StaffDb db,
        ScenePictures pictures,
        HttpContext http,
        CancellationToken ct
    ) => await pictures.Show(await QueryOwnRuns(db).Where(each => each.Id == id).Select(each => each.Pictures).FirstOrDefaultAsync(ct), picture, http, ct);
}
