using Qingjian.Ambient.Contract;

namespace Qingjian.Ambient.Standards;

/// <summary>Screening and control values of soil in mg/kg, as <c>law/soil-farmland</c> and <c>law/soil-building-land</c> say.</summary>
/// <param name="PhUpTo">Upper ends of the bands of pH; none where it does not matter.</param>
/// <param name="Grades">Three grades: within the screening value, above it, and above the control value.</param>
internal sealed record SoilLimits(IReadOnlyList<decimal> PhUpTo, IReadOnlyList<SoilLimits.Limit> Limits, IReadOnlyList<ElementLaw.Grade> Grades)
{
    public const string Ph = "s01001";

    /// <summary>One value for each band of pH, or one for all.</summary>
    internal sealed record Limit(string Code, IReadOnlyList<SiteZone> Uses, IReadOnlyList<decimal> Screening, IReadOnlyList<decimal>? Control = null);

    internal sealed record Part(string Code, decimal Value, decimal Screening, decimal? Control)
    {
        public int Level =>
            Value > Control ? 3
            : Value > Screening ? 2
            : 1;
    }

    /// <summary>Evaluates each measured factor that has a limit. Returns null if a limit depends on the pH and the pH was not measured.</summary>
    public List<Part>? Evaluate(IReadOnlyDictionary<string, decimal> values, SiteZone use)
    {
        var limits = Limits.Where(limit => limit.Uses.Contains(use) && values.ContainsKey(limit.Code)).ToList();
        if (!values.TryGetValue(Ph, out var ph) && limits.Exists(limit => limit.Screening.Count > 1))
            return null;
        var band = PhUpTo.Count(end => ph > end);
        return limits.ConvertAll(limit => new Part(
            limit.Code,
            values[limit.Code],
            ValueForBand(limit.Screening),
            limit.Control is { } control ? ValueForBand(control) : null
        ));

        decimal ValueForBand(IReadOnlyList<decimal> bounds) => bounds[bounds.Count > 1 ? band : 0];
    }
}
