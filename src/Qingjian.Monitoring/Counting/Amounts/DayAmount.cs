using Qingjian.Judgement.Substitution;

namespace Qingjian.Monitoring.Counting.Amounts;

/// <summary>排放量 of one factor of an outlet in a day. A row never changes, except that SupersededAt is set when a newer one replaces it. Sums are in milligrams,
/// for the flow in cm³.</summary>
internal sealed class DayAmount : IDivisionScoped, IOfEnterprise
{
    /// <summary>Milligrams per kilogram, and cm³ per m³.</summary>
    public const decimal Scale = 1_000_000m;

    public required string Id { get; init; }
    public DateOnly Day { get; init; }
    public required string OutletId { get; init; }
    public string? EnterpriseId { get; init; }
    public required string Division { get; init; }
    public required string Factor { get; init; }

    /// <summary>24 hours, see <see cref="HourItem"/>.</summary>
    public required string Hours { get; init; }
    public int Valid { get; init; }
    public int Invalid { get; init; }
    public int Missing { get; init; }
    public int Stopped { get; init; }

    /// <summary>Hours whose reported amount does not agree with the recomputed one.</summary>
    public int Differing { get; init; }
    public long Measured { get; init; }
    public long Recomputed { get; init; }
    public long Substituted { get; init; }
    public int SubstitutedHours { get; init; }

    /// <summary>How the substitution was made, Chinese; empty for none.</summary>
    public required string Because { get; init; }
    public DateTimeOffset CountedAt { get; init; }
    public required string Why { get; init; }
    public DateTimeOffset? SupersededAt { get; set; }

    public IReadOnlyList<HourItem> ParseHours() => HourItem.Parse(Hours);

    /// <summary>Whether another result for the same day is equal. The text of the substitution is not compared, because it quotes a share that changes every
    /// day.</summary>
    public bool SameAs(DayAmount other) =>
        (Hours, Differing, Recomputed, Substituted, SubstitutedHours)
        == (other.Hours, other.Differing, other.Recomputed, other.Substituted, other.SubstitutedHours);

    public static long ToScaled(decimal amount) => (long)Math.Round(amount * Scale, MidpointRounding.ToEven);
}

/// <summary>One hour as kept: the amount, and for water the concentration it came from; or a letter: x missing, i invalid, c calibration, o out of control, s
/// stopped.</summary>
/// <param name="State">The state of the hour.</param>
/// <param name="Amount">kg, or m³ of the flow; null unless valid.</param>
/// <param name="Concentration">Water: mg/L.</param>
internal sealed record HourItem(AmountState State, decimal? Amount = null, decimal? Concentration = null)
{
    private const string Letters = "?vxiocs";

    public static string Format(IEnumerable<HourItem> hours) =>
        string.Join(
            ',',
            hours.Select(hour =>
                hour.State == AmountState.Valid
                    ? string.Create(
                        CultureInfo.InvariantCulture,
                        $"{Math.Round(hour.Amount ?? 0m, 6).TrimZeros()}{(hour.Concentration is { } value ? "@" + value.TrimZeros().ToString(CultureInfo.InvariantCulture) : "")}"
                    )
                    : Letters[(int)hour.State].ToString()
            )
        );

    public static IReadOnlyList<HourItem> Parse(string hours)
    {
        var items = new List<HourItem>(24);
        foreach (var range in hours.AsSpan().Split(','))
            items.Add(ParseHour(hours.AsSpan(range)));
        return items;
    }

    private static HourItem ParseHour(ReadOnlySpan<char> text)
    {
        if (text is [var letter] && Letters.IndexOf(letter, StringComparison.Ordinal) is > 1 and var state)
            return new((AmountState)state);
        var at = text.IndexOf('@');
        return new(AmountState.Valid, ParseNumber(at < 0 ? text : text[..at]), at < 0 ? null : ParseNumber(text[(at + 1)..]));
    }

    private static decimal ParseNumber(ReadOnlySpan<char> text) => decimal.Parse(text, NumberStyles.Float, CultureInfo.InvariantCulture);
}

internal static class PlainDecimal
{
    /// <summary>Without trailing zeros, so that equal numbers are written alike.</summary>
    public static decimal TrimZeros(this decimal value) => value / 1.0000000000000000000000000000m;
}
