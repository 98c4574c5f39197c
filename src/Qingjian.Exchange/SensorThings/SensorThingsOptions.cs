using System.ComponentModel.DataAnnotations;

namespace Qingjian.Exchange.SensorThings;

/// <summary>What one request may cost (section <c>SensorThings</c>).</summary>
internal sealed class SensorThingsOptions
{
    /// <summary>Values that are unpacked, with the other factors of their periods.</summary>
    [Range(1_000, 1_000_000_000)]
    public int MostValues { get; set; } = 20_000_000;

    /// <summary>A request keeps a core busy for so long at most, whatever its filter.</summary>
    [Range(1, 3_600)]
    public int MostSeconds { get; set; } = 10;
}
