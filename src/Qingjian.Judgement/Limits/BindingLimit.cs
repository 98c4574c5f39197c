namespace Qingjian.Judgement.Limits;

/// <summary>The limits that one value is compared with, and which of them a violation cites.</summary>
internal sealed record ApplicableLimits(IReadOnlyList<Limit> Limits)
{
    internal BindingLimit Chosen { get; } = BindingLimit.Choose(Limits);
    internal IReadOnlyList<Limit> Policies { get; } = Limits.Where(limit => !limit.IsBinding).ToArray();
    internal int Binding { get; } = Limits.Count(limit => limit.IsBinding);

    /// <summary>None of the limits has a lower bound, so a value above the measuring range can exceed them.</summary>
    internal bool HaveNoLow { get; } = Limits.All(limit => limit.Range.Low is null);
    internal bool HourIsEvidence { get; } = Limits.All(limit => limit.HourIsEvidence);
}

/// <summary>Which of several limits a violation cites (ruling M41).</summary>
/// <param name="Binding">The cited limit; null if none is binding.</param>
/// <param name="LaxPermit">A permit limit that is laxer than the standard and was therefore passed over.</param>
internal sealed record BindingLimit(Limit? Binding, Limit? LaxPermit)
{
    internal static BindingLimit Choose(IEnumerable<Limit> applicable)
    {
        var limits = applicable.ToList();
        var permit = FindStrictest(limits.Where(limit => limit.Authority == LimitAuthority.Permit));
        var standard = FindStrictest(limits.Where(limit => limit.Authority is LimitAuthority.National or LimitAuthority.Local));
        if (permit is null || standard is null)
            return new(permit ?? standard, LaxPermit: null);
        return IsStricter(standard, permit) ? new(standard, permit) : new(permit, LaxPermit: null);
    }

    private static Limit? FindStrictest(IEnumerable<Limit> limits) =>
        limits.Aggregate((Limit?)null, (best, next) => best is null || IsStricter(next, best) ? next : best);

    // Units of one factor's limits agree within a medium, save where a permit writes ug/L; those are compared after conversion.
    private static bool IsStricter(Limit limit, Limit other) => limit.Range.Times(Units.FindRatio(limit.Unit, other.Unit) ?? 1m).IsStricterThan(other.Range);
}
