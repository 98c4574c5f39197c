namespace Qingjian.Ambient.Laboratories.Stations;

/// <summary>Values as laboratories give them.</summary>
internal static class Concentration
{
    /// <summary>No real result is larger; a larger one is a typing mistake.</summary>
    public const decimal Max = 1_000_000_000m;

    private static readonly (string Sign, decimal Times)[] MassPrefixes = [("mg/", 1m), ("ug/", 0.001m), ("ng/", 0.000001m)];

    /// <summary>The same value in another unit; null where they differ in more than the prefix of the mass.</summary>
    public static decimal? ConvertTo(string targetUnit, decimal value, string unit)
    {
        var (from, to) = (SplitUnit(unit), SplitUnit(targetUnit));
        return string.Equals(from.Per, to.Per, StringComparison.OrdinalIgnoreCase) ? value * from.Times / to.Times : null;
    }

    /// <summary>Refuses a value that nobody can have measured.</summary>
    public static Refusal? Validate(string field, decimal? value) =>
        value is < 0 or > Max ? Refusal.OfField("laboratory-value", field, "数值不能为负数或过大，请对照原始记录填写；没有读数的填0。") : null;

    private static (decimal Times, string Per) SplitUnit(string unit)
    {
        var plain = UnitText.Normalise(unit);
        foreach (var (sign, times) in MassPrefixes)
            if (plain.StartsWith(sign, StringComparison.Ordinal))
                return (times, plain[(sign.Length - 1)..]);
        return (1, plain);
    }
}
