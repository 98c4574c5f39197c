using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Rivers;

/// <summary>Answers other modules' queries about rivers; the network is read once for all queries of a scope.</summary>
internal sealed class RiverQuestions(RegistryDb db) : IRivers
{
    private RiverNetwork? read;

    public async Task<WaterAbove?> Above(Coordinates place, double metres, CancellationToken ct)
    {
        var rivers = read ??= await RiverNetwork.Read(db, ct);
        if (rivers.Find(place) is not { } spot)
            return null;
        var above = rivers.Above(spot, metres);
        return new(
            [.. above.Values.Select(stretch => stretch.Line)],
            mouth => rivers.Find(mouth) is { } at ? rivers.Down(at, above) : null,
            RiverNetwork.FarthestOff
        );
    }

    public async Task<IReadOnlyDictionary<string, PlaceOnRiver>> Along(IReadOnlyDictionary<string, Coordinates> places, CancellationToken ct)
    {
        var (rivers, found) = (read ??= await RiverNetwork.Read(db, ct), new Dictionary<string, PlaceOnRiver>());
        foreach (var (key, place) in places)
            if (rivers.Find(place) is { } spot)
                found[key] = new(rivers.WaterOf(spot), rivers.ToEnd(spot));
        return found;
    }
}
