using Qingjian.Staff.Practice.Scenes;

namespace Qingjian.Staff.Practice.Runs;

/// <summary>The scenes that the caller can play, with the caller's scores; a centre sees its drafts too.</summary>
internal static class ShowShelf
{
    /// <param name="Kept">Whether the caller's centre maintains the scene.</param>
    /// <param name="FirstScore">Like <paramref name="BestScore"/>, the caller's own score.</param>
    internal sealed record Card(ReadScene.View Scene, int Spots, int Faults, bool Kept, int? FirstScore, int? BestScore, bool Playing);

    internal sealed record Place(string BookingId, string BaseName, string Unit);

    /// <param name="Places">The bases at which the caller may be now.</param>
    internal sealed record Shelf(IReadOnlyList<Card> Cards, IReadOnlyList<Place> Places);

    public static async Task<Ok<Shelf>> Handle(StaffDb db, CancellationToken ct)
    {
        var storedScenes = await db.Set<Scene>().AsNoTracking().OrderBy(each => each.Title).ToListAsync(ct);
        var runs = (await ShowRun.QueryOwnRuns(db).OrderBy(run => run.Attempt).Select(ListRuns.Definition.View).ToListAsync(ct)).ToLookup(run => run.SceneId);
        var cards =
            from scene in storedScenes.Concat(ShippedScenes.All)
            let kept = ReadScene.CanReadSolutions(scene, db)
            where kept || scene.State == SceneState.Published
            let faults = scene.Spots.Count(spot => spot.Kind == HotSpotKind.Fault)
            select new Card(
                ReadScene.ToView(scene),
                scene.Spots.Count - faults,
                faults,
                kept,
                runs[scene.Id].FirstOrDefault()?.Score,
                runs[scene.Id].Max(run => run.Score),
                runs[scene.Id].Any(run => run.State == SceneRunState.Playing)
            );
        var places = await BeginRun
            .QueryCurrentBookings(db)
            .OrderBy(each => each.BaseName)
            .Select(each => new Place(each.Id, each.BaseName, each.Unit))
            .ToListAsync(ct);
        return TypedResults.Ok(new Shelf([.. cards], places));
    }
}
