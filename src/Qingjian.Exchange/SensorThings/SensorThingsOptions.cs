using System.ComponentModel.DataAnnotations;

namespace Qingjian.Exchange.SensorThings;

/// <summary>What one request may cost (section <c>SensorThings</c>).</summary>
internal sealed class SensorThingsOptions
{
    /// <summary>The most values that a request may unpack, including the other factors of their periods.</summary>
    [Range(1_000, 1_000_000_000)]
    public int MostValues { get; set; } = 20_000_000;

    /// <summary>The most seconds for which a request may keep a core busy, whatever its filter.</summary>
    [Range(1, 3_600)]
    public int MostSeconds { get; set; } = 10;
}
