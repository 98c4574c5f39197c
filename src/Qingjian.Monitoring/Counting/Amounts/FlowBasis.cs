using Qingjian.Hj212;
using Qingjian.Judgement.Exceedance;
using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Counting.Amounts;

/// <summary>流量基准 of a gas outlet from a day on. Without one the flow gives no volume.</summary>
internal sealed class FlowBasis : IDivisionScoped, IOfEnterprise
{
    /// <summary>The first day of a basis that has always held.</summary>
    public static readonly DateOnly Earliest = new(2017, 1, 1);

    public required string Id { get; init; }
    public required string OutletId { get; init; }
    public required string? EnterpriseId { get; init; }
    public required string Division { get; init; }
    public DateOnly FromOn { get; init; }
    public FlowState State { get; init; }

    /// <summary>Mean atmospheric pressure of the place in Pa, where the logger sends none.</summary>
    public decimal? AtmosphericPa { get; init; }
    public string Note { get; init; } = "";
    public required string SetBy { get; init; }
    public DateTimeOffset SetAt { get; init; }
    public DateTimeOffset? SupersededAt { get; set; }

    public static string DescribeState(FlowState state) =>
        state switch
        {
            FlowState.StandardWet => "标准状态湿基",
            FlowState.Actual => "工况（实际状态）湿基",
            _ => "标准状态干基",
        };
}

/// <summary>Dry standard volumes of an outlet on a day.</summary>
/// <param name="Basis">What is registered; null gives no volume.</param>
/// <param name="Units">Units of the factors of the outlet by code.</param>
internal sealed record FlowVolumes(FlowBasis? Basis, IReadOnlyDictionary<string, string> Units)
{
    private const string Temperature = "a01012",
        Gauge = "a01013",
        Moisture = "a01014",
        Atmosphere = "a01006";

    /// <summary>Chinese, for the page.</summary>
    public string Word =>
        Basis is { } set
            ? $"流量{(set.FromOn == FlowBasis.Earliest ? "" : $"自{set.FromOn:yyyy-MM-dd}起")}按{FlowBasis.DescribeState(set.State)}登记{(set.State == FlowState.StandardDry ? "" : "，已换算为标准状态干基")}"
            : "未登记流量基准，不计算排气量";

    /// <summary>The dry standard volume of an hour; null where it cannot be calculated.</summary>
    /// <param name="volume">As the logger gives it.</param>
    /// <param name="readingOf">The reading of a factor in the same hour.</param>
    public decimal? ToDryStandard(decimal? volume, Func<string, FactorReading?> readingOf) =>
        volume is not { } given || Basis is null
            ? null
            : DryStandard.ConvertVolume(
                given,
                Basis.State,
                new(
                    ValidValue(Temperature, readingOf),
                    ValueInPascal(Atmosphere, readingOf) ?? Basis.AtmosphericPa,
                    ValueInPascal(Gauge, readingOf),
                    ValidValue(Moisture, readingOf) / 100m
                )
            );

    private static decimal? ValidValue(string code, Func<string, FactorReading?> readingOf) =>
        readingOf(code) is { Flag: 'N' or 'T', Suspect: false } reading ? reading.Value : null;

    // The formulas take Pa; the unit is that of the point, else of the table.
    private decimal? ValueInPascal(string code, Func<string, FactorReading?> readingOf) =>
        ValidValue(code, readingOf)
        * (Units.GetValueOrDefault(code) ?? Pollutants.Find(code)?.Unit) switch
        {
            "kPa" => 1000m,
            "hPa" => 100m,
            "MPa" => 1_000_000m,
            "Pa" => 1m,
            _ => null,
        };
}
