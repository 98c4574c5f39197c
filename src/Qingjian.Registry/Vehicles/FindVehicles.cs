using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Vehicles;

/// <summary>Finds vehicles for the global search, by the beginning of their plate.</summary>
internal sealed class FindVehicles(RegistryDb db) : ISourceSearch
{
    public int Order => 40;

    public async Task<IReadOnlyList<SearchHit>> Find(string text, int max, CancellationToken ct) =>
        !db.Caller.May(Permission.ReadClues) || PlateText.Normalise(text).Length < 4
            ? []
            : (await ListVehicles.QueryVehicles(new ListQuery(text), db).Take(max).ToListAsync(ct)).ConvertAll(v => new SearchHit(
                "移动源",
                v.Plate,
                v.Plate,
                $"{v.Kind} {ListVehicles.MaskOwner(v.Owner)}".Trim(),
                $"/vehicles?q={Uri.EscapeDataString(v.Plate)}"
            ));
}
