using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Pages;

/// <summary>图层: other modules' entities at the sources, each placed where it was seen or where its source lies.</summary>
internal static class MapLayers
{
    internal sealed record Mark(string? EnterpriseId, double Longitude, double Latitude, string Title, string Kind, string State, Tone Tone, string Path);

    /// <param name="WithoutPlace">Open entities with no coordinate, neither their own nor that of a source.</param>
    internal sealed record Layer(IReadOnlyList<Mark> Marks, int WithoutPlace);

    public static void Map(RouteGroupBuilder sources) =>
        sources.MapGet("/map/layers/{key}", Handle).Requires(Permission.FindSources).WithSummary("地图的一个图层");

    private static async Task<Outcome<Layer>> Handle(string key, string? division, IEnumerable<IMapLayer> layers, RegistryDb db, CancellationToken ct)
    {
        if (layers.FirstOrDefault(each => each.Key == key && db.Caller.May(each.Duty)) is not { } layer)
            return Refusal.NotFound;
        var marks = await layer.ListMarks(ct);
        var ids = marks.Select(mark => mark.EnterpriseId).OfType<string>().Distinct().ToList();
        var sources = await db
            .Enterprises.AsNoTracking()
            .InDivision(division)
            .Where(e => ids.Contains(e.Id))
            .Select(e => new
            {
                e.Id,
                e.Longitude,
                e.Latitude,
            })
            .ToDictionaryAsync(e => e.Id, ct);
        var (placedMarks, withoutPlace, area) = (new List<Mark>(), 0, DivisionScope.Prefix(division ?? ""));
        foreach (var mark in marks)
        {
            var source = mark.EnterpriseId is { } id ? sources.GetValueOrDefault(id) : null;
            // A mark outside the requested area is skipped, not counted as lacking a place.
            if (mark.At is { } ownPlace ? !ownPlace.Division.StartsWith(area, StringComparison.Ordinal) : mark.EnterpriseId is not null && source is null)
                continue;
            if ((mark.At?.Longitude ?? source?.Longitude, mark.At?.Latitude ?? source?.Latitude) is ({ } east, { } north))
                placedMarks.Add(new(mark.EnterpriseId, east, north, mark.Title, mark.Kind, mark.State, mark.Tone, mark.Path));
            else
                withoutPlace++;
        }
        return new Layer(placedMarks, withoutPlace);
    }
}
