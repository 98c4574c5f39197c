using NetTopologySuite.Geometries;
using Qingjian.Exchange.Series;

namespace Qingjian.Exchange.SensorThings.Model;

/// <summary>The values of properties and terms: text, decimal, boolean, instant, stretch, span, geometry, named parts, or null.</summary>
internal static class Values
{
    /// <summary>Marks a value that depends on an entity that has not been examined yet.</summary>
    public static readonly object Unknown = new();

    public static Sort SortOf(object? value) =>
        value switch
        {
            string => Sort.Text,
            decimal => Sort.Number,
            bool => Sort.Truth,
            DateTimeOffset or Stretch => Sort.Time,
            TimeSpan => Sort.Span,
            Geometry => Sort.Shape,
            _ => Sort.Any,
        };

    /// <summary>Converts a value to its JSON representation.</summary>
    public static object? ToJsonValue(object? value) =>
        value switch
        {
            DateTimeOffset at => at.ToString("yyyy-MM-dd'T'HH:mm:ss.FFFzzz", CultureInfo.InvariantCulture),
            Stretch stretch => $"{ToJsonValue(stretch.From)}/{ToJsonValue(stretch.Until)}",
            Point point => new Dictionary<string, object?> { ["type"] = "Point", ["coordinates"] = new[] { point.X, point.Y } },
            _ => value,
        };

    /// <summary>The named parts of a value; null for one that has none.</summary>
    public static Dictionary<string, object?>? PartsOf(object? value) => ToJsonValue(value) as Dictionary<string, object?>;

    /// <summary>Reduces a stretch to its start; any other value is unchanged.</summary>
    public static object? ToComparable(object? value) => value is Stretch stretch ? stretch.From : value;

    /// <summary>Returns a negative, zero or positive number; null if the two cannot be compared.</summary>
    public static int? Compare(object? left, object? right) =>
        (ToComparable(left), ToComparable(right)) switch
        {
            (string a, string b) => string.CompareOrdinal(a, b),
            (IComparable a, { } b) when a.GetType() == b.GetType() => a.CompareTo(b),
            _ => null,
        };

    /// <summary>For <c>$orderby</c>: null comes first.</summary>
    public static readonly Comparer<object?> Order = Comparer<object?>.Create((a, b) => Compare(a, b) ?? RankOf(a) - RankOf(b));

    private static int RankOf(object? value) => value is null ? -1 : (int)SortOf(value);
}
