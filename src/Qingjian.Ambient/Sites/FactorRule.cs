using Qingjian.Ambient.Standards;

namespace Qingjian.Ambient.Sites;

/// <summary>One factor of a kind of sites: its unit, what is possible, and how its values are averaged.</summary>
/// <param name="Most">The greatest possible value; <paramref name="Least"/> the least.</param>
/// <param name="Finest">No instrument gives a value between nought and this: it is one in a greater unit.</param>
/// <param name="SentIn">Its unit in HJ 212, where that is another.</param>
/// <param name="GramsPerMole">Of a gas: between ppb and μg/m³.</param>
/// <param name="Names">What tables call it besides.</param>
internal sealed record FactorRule(
    string Code,
    string Name,
    string Unit,
    int Decimals,
    decimal Most = decimal.MaxValue,
    decimal Least = 0,
    decimal Finest = 0,
    string? SentIn = null,
    decimal? GramsPerMole = null,
    FactorRule.Averaging Averaged = FactorRule.Averaging.Arithmetic,
    IReadOnlyList<string>? Names = null
)
{
    internal enum Averaging
    {
        Arithmetic,
        Energy,
        Activity,
        Never,
    }

    // Beyond it a conversion could overflow.
    private const decimal Absurd = 1e15m;

    private static readonly string[] UsualUnits =
    [
        "ng/m³",
        "μg/m³",
        "mg/m³",
        "ppb",
        "ppm",
        "μg/L",
        "mg/L",
        "μg/kg",
        "mg/kg",
        "hPa",
        "kPa",
        "L/s",
        "m³/s",
        "m³/h",
    ];

    /// <summary>Of a gas in the state of reference.</summary>
    public decimal LitresPerMole { get; init; }

    /// <summary>What systems write where an instrument gave nothing.</summary>
    public static bool IsFiller(decimal number) => number is 9999 or 9999.9m or 32766 or 99999 or 999999;

    /// <summary>The units that a logger may send it in; none where there is no choice.</summary>
    public List<string> Units() => [.. UsualUnits.Where(unit => Ratio(unit) is not null && unit.EndsWith('L') == Unit.EndsWith('L'))];

    /// <summary>A number in some unit as the house keeps it; null when the unit is none of this factor. An empty unit is its own.</summary>
    public SiteValue? Read(decimal number, string unit = "")
    {
        if (Ratio(unit) is not { } ratio)
            return null;
        var sent = FormattableString.Invariant($"{number} {unit}").Trim();
        if (Math.Abs(number) > Absurd)
            return new(null, sent, ValueFlaw.Impossible);
        var value = ratio == 1 ? number : UserInput.Trimmed(Math.Round(number * ratio, Decimals + 4));
        var possible = value >= Least && value <= Most && !(number > 0 && value < Finest) && !IsFiller(number);
        return new(value, ratio == 1 ? null : sent, possible ? null : ValueFlaw.Impossible);
    }

    /// <summary>With one decimal more than its values show; null where a mean says nothing, as of the direction of the wind.</summary>
    public decimal? MeanOf(IReadOnlyCollection<decimal> values) =>
        values.Count == 0 || Averaged is Averaging.Never ? null
        : Averaged is Averaging.Energy ? NoiseLimits.Leq(values)
        : UserInput.Trimmed(Math.Round(Averaged is Averaging.Activity ? WaterClasses.MeanPh(values) : values.Average(), Decimals + 1));

    private decimal? Ratio(string unit)
    {
        var (from, to) = (Plain(unit), Plain(Unit));
        var weight = GramsPerMole / LitresPerMole;
        return from.Length == 0 || from.Equals(to, StringComparison.OrdinalIgnoreCase)
            ? 1
            : Amounts.Ratio(from, to)
                ?? Amounts.Ratio(from, "ppb") * weight * Amounts.Ratio("ug/m3", to)
                ?? Amounts.Ratio(from, "ug/m3") / weight * Amounts.Ratio("ppb", to);
    }

    private static string Plain(string unit) =>
        UnitText.Normalise(unit) switch
        {
            "degree" or "deg" => "°",
            "dB(A)" or "dBA" or "分贝" => "dB",
            var other => other,
        };
}
