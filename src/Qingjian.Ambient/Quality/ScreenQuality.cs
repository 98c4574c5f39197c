namespace Qingjian.Ambient.Quality;

/// <summary>The blocks 空气 and 水 of the command screen.</summary>
internal static class ScreenQuality
{
    /// <param name="Day">The section's most recent day with a class.</param>
    internal sealed record Section(string Name, string Division, double Longitude, double Latitude, DateOnly? Day, QualityGrade? Grade, bool Good);

    /// <param name="Air">The whole area, then its counties; empty if there is no station.</param>
    internal sealed record Answer(IReadOnlyList<AirPlace> Air, IReadOnlyList<Section> Sections);

    public static async Task<Ok<Answer>> Handle(QualityAreas areas, AirHours hours, RiverSections rivers, CancellationToken ct)
    {
        var area = await areas.LoadCallerArea(ct);
        var air = await hours.LoadCurrent(area, ct);
        var sections =
            from each in await rivers.LoadCurrent(area.Sections, ct)
            let latest = each.Now.Latest
            select new Section(
                each.Site.Name,
                each.Site.Division,
                each.Site.Longitude,
                each.Site.Latitude,
                latest?.Day,
                latest?.Water.Grade,
                latest?.Water.Good ?? false
            );
        return TypedResults.Ok(
            new Answer(air.Counties.Count > 0 || area.Stations.Any(station => !station.Closed) ? [air.Area, .. air.Counties] : [], [.. sections])
        );
    }
}
