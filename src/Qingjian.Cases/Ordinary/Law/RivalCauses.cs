namespace Qingjian.Cases.Ordinary.Law;

/// <summary>An exceedance falls under the article on permits or that on standards. The investigation may show that the other one applies.</summary>
internal static class RivalCauses
{
    public const string OverPermit = "V002",
        OverWaterStandard = "V003",
        OverAirStandard = "V004";

    private const string NoiseTier = "noise";

    /// <summary>Lists the candidates of the other article; empty for a violation that is no exceedance. The tier for noise is left out, and so is
    /// its predecessor, which belongs to another cause.</summary>
    /// <param name="element">The environmental element of the case; one that is neither water nor air leaves both open.</param>
    public static IReadOnlyList<LawCandidate> ListRivalCandidates(this CaseLaw law, Case caseFile, Violation one, string? element, DateOnly today) =>
        [
            .. ListRivals(one.CauseCode, element)
                .SelectMany(code => law.ListCandidates(caseFile, one with { CauseCode = code }, today).Where(each => each.Code == code))
                .Where(each => each.Tier?.Id != NoiseTier),
        ];

    /// <summary>The violation under the cause of a candidate of the other article, without its basis and amount. Any other key leaves it as it is.</summary>
    public static Violation MoveToCauseOf(this CaseLaw law, Violation one, string key) =>
        ListRivals(one.CauseCode, element: null).FirstOrDefault(code => key.StartsWith($"{code}/", StringComparison.Ordinal)) is { } rival
        && law.FindCauseOrSuccessor(rival, one.ActTo) is { } cause
            ? one with
            {
                CauseCode = cause.Code,
                CauseName = cause.Name,
                CauseKey = null,
                Law = null,
                Assessment = null,
            }
            : one;

    private static string[] ListRivals(string code, string? element) =>
        (code, element) switch
        {
            (OverWaterStandard or OverAirStandard, _) => [OverPermit],
            (OverPermit, "water") => [OverWaterStandard],
            (OverPermit, "air") => [OverAirStandard],
            (OverPermit, _) => [OverWaterStandard, OverAirStandard],
            _ => [],
        };
}
