using Qingjian.Hj212;

namespace Qingjian.Monitoring;

/// <summary>The names of the factors of HJ 212 on pages and papers. The standard calls the two flows 污水 and 废气, which a reader takes for the medium.</summary>
internal static class FactorNames
{
    public static string Of(Pollutant factor) => FindFlowName(factor) ?? factor.NameZh;

    /// <summary>Null for a code that the standard does not have.</summary>
    public static string? Find(string code) => FindFlowName(Pollutants.Find(code)) ?? Pollutants.NameOf(code);

    private static string? FindFlowName(Pollutant? factor) =>
        factor?.Code switch
        {
            "w00000" => "废水流量",
            "a00000" => "废气流量",
            _ => null,
        };
}
