using Qingjian.Registry.Contract;
using Qingjian.Registry.Places;

namespace Qingjian.Registry.Zones;

/// <summary>The zones that are parks. An enterprise belongs to a park if its coordinate lies inside it.</summary>
internal sealed class Parks(RegistryDb db) : IParks
{
    public async Task<IReadOnlyList<IndustrialPark>> ListAll(CancellationToken ct) =>
        [
            .. from zone in await db.Set<Zone>().AsNoTracking().Where(zone => zone.Class == ZoneClass.Park).ToListAsync(ct)
            let area = new Area(zone.Rings)
            orderby zone.Name
            select new IndustrialPark(zone.Id, zone.Name, firm => firm is { Longitude: { } east, Latitude: { } north } && area.Contains(new(east, north))),
        ];
}
