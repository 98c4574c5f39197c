using Qingjian.Ambient.Contract;
using Qingjian.Ambient.Quality;
using Qingjian.Ambient.Standards;

namespace Qingjian.Ambient.Ranking;

/// <summary>水质指数: each factor as a share of its limit for good water, averaged over the sections and added up. Smaller is better.</summary>
internal static class WaterIndex
{
    /// <summary>The shares of one section, by code.</summary>
    public static Dictionary<string, decimal> CalculateShares(WaterClasses classes, AmbientSite section, WaterVerdict water) =>
        (
            from part in water.Parts
            where !part.Apart
            let limit = classes.Limits.First(each => each.Code == part.Code && (each.Lakes ?? section.Lake) == section.Lake)
            select (part.Code, CalculateShare(limit, classes.GoodUpTo - 1, part.Value))
        ).ToDictionary();

    /// <summary>Returns null if a factor is missing, because fewer factors would give a smaller sum.</summary>
    public static decimal? Sum(IReadOnlyDictionary<string, decimal> shares, IReadOnlyList<string> codes) =>
        codes.Count > 0 && codes.All(shares.ContainsKey) ? Math.Round(codes.Sum(code => shares[code]), 2) : null;

    private static decimal CalculateShare(WaterClasses.Limit limit, int level, decimal value)
    {
        // Without a minimum, water with no oxygen would have an infinite index.
        const decimal neutral = 7,
            minOxygen = 0.1m;
        return limit.Most is { } most ? value / most[level]
            : limit.Least is { } least ? least[level] / Math.Max(minOxygen, value)
            : (value - neutral) / (limit.Between![value > neutral ? 1 : 0] - neutral);
    }
}
