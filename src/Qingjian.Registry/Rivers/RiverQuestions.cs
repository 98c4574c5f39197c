using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Rivers;

/// <summary>Answers other modules' queries about rivers; the network is read once for all queries of a scope.</summary>
internal sealed class RiverQuestions(RegistryDb db) : IRivers
{
    private RiverNetwork? network;

    public async Task<WaterAbove?> FindUpstream(Coordinates place, double metres, CancellationToken ct)
    {
        var rivers = network ??= await RiverNetwork.Read(db, ct);
        if (rivers.FindSpot(place) is not { } spot)
            return null;
        var above = rivers.FindUpstream(spot, metres);
        return new(
            [.. above.Values.Select(stretch => stretch.Line)],
            mouth => rivers.FindSpot(mouth) is { } at ? rivers.MeasureDownstream(at, above) : null,
            RiverNetwork.MaxOffsetMetres
        );
    }

    public async Task<IReadOnlyDictionary<string, PlaceOnRiver>> LocateOnRivers(IReadOnlyDictionary<string, Coordinates> places, CancellationToken ct)
    {
        var (rivers, found) = (network ??= await RiverNetwork.Read(db, ct), new Dictionary<string, PlaceOnRiver>());
        foreach (var (key, place) in places)
            if (rivers.FindSpot(place) is { } spot)
                found[key] = new(rivers.GetRiverName(spot), rivers.MeasureToEnd(spot));
        return found;
    }
}
