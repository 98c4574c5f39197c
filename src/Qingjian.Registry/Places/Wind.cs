namespace Qingjian.Registry.Places;

/// <summary>Where the wind came from, hour by hour, in degrees clockwise from north. In a URL the hours are separated by commas: <c>315,300,290</c>.</summary>
internal sealed class Wind
{
    private const int MaxHours = 72;

    /// <summary>Degrees to each side of the wind; the whole sector is one of the eight compass directions.</summary>
    private const double HalfSector = 22.5;

    private readonly List<double> hours;

    private Wind(List<double> hours) => this.hours = hours;

    /// <summary>The number of hours in which the wind came from a direction.</summary>
    /// <param name="direction">The direction of a source, seen from where the wind arrived.</param>
    public int CountHoursFrom(double direction) => hours.Count(from => Math.Abs((direction - from + 540) % 360 - 180) <= HalfSector);

    /// <summary>Null when the text names no directions.</summary>
    public static Wind? Read(string text)
    {
        var hours = text.Split(',')
            .Select(one => double.TryParse(one, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var read) ? read : double.NaN)
            .ToList();
        return hours.Count <= MaxHours && hours.TrueForAll(hour => hour is >= 0 and <= 360) ? new(hours) : null;
    }
}
