namespace Qingjian.Registry.Places;

/// <summary>Where the wind came from, hour by hour, in degrees from north over east. In an address the hours stand with commas between:
/// <c>315,300,290</c>.</summary>
internal sealed class Wind
{
    private const int MaxHours = 72;

    /// <summary>To each side of the wind: one of the eight directions in all.</summary>
    private const double HalfSector = 22.5;

    private readonly List<double> hours;

    private Wind(List<double> hours) => this.hours = hours;

    /// <summary>In how many hours the wind came from there.</summary>
    /// <param name="direction">Of a source, seen from where the wind arrived.</param>
    public int HoursFrom(double direction) => hours.Count(from => Math.Abs((direction - from + 540) % 360 - 180) <= HalfSector);

    /// <summary>Null when the text names no directions.</summary>
    public static Wind? Read(string text)
    {
        var hours = text.Split(',')
            .Select(one => double.TryParse(one, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var read) ? read : double.NaN)
            .ToList();
        return hours.Count <= MaxHours && hours.TrueForAll(hour => hour is >= 0 and <= 360) ? new(hours) : null;
    }
}
