namespace Qingjian.Registry.Contract;

/// <summary>What other modules may ask about the network of rivers.</summary>
public interface IRivers
{
    /// <summary>The water that reaches a place within so many metres of its course; null where no river is registered near the place.</summary>
    Task<WaterAbove?> FindUpstream(Coordinates place, double metres, CancellationToken ct);

    /// <summary>Where each place lies on its river, by its key; one that is near no water is left out.</summary>
    Task<IReadOnlyDictionary<string, PlaceOnRiver>> LocateOnRivers(IReadOnlyDictionary<string, Coordinates> places, CancellationToken ct);
}

/// <summary>A place on the water.</summary>
/// <param name="Water">Name of the river; empty when the data have none.</param>
/// <param name="MetresToEnd">Along the water to where the known network ends.</param>
public sealed record PlaceOnRiver(string Water, double MetresToEnd);

/// <summary>The water upstream of a place.</summary>
/// <param name="Lines">Its stretches, each in the direction of its flow.</param>
/// <param name="MetresFrom">The distance along the water from a mouth down to the place; null for a mouth that does not drain there.</param>
/// <param name="FarthestOff">How far from the water a mouth may lie, in metres.</param>
public sealed record WaterAbove(IReadOnlyList<IReadOnlyList<Coordinates>> Lines, Func<Coordinates, double?> MetresFrom, double FarthestOff);
