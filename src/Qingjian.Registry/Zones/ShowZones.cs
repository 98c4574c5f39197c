namespace Qingjian.Registry.Zones;

/// <summary>The zones of noise or of drinking water, for the map.</summary>
internal static class ShowZones
{
    internal sealed record Row(string Id, string Name, IReadOnlyList<double[][]> Rings);

    public static async Task<Ok<List<Row>>> Handle(RegistryDb db, CancellationToken ct, bool water = false) =>
        TypedResults.Ok(
            (await db.Set<Zone>().AsNoTracking().Where(zone => zone.Class != ZoneClass.Park).OrderBy(zone => zone.Name).ToListAsync(ct))
                .Where(zone => water == zone.Class is ZoneClass.WaterFirst or ZoneClass.WaterSecond or ZoneClass.WaterOuter)
                .Select(zone => new Row(zone.Id, $"{zone.Name} {zone.Class.InChinese()}", zone.Rings))
                .ToList()
        );
}
