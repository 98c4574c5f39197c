using Qingjian.Judgement.Means;
using Qingjian.Judgement.Patterns;
using Qingjian.Judgement.Substitution;
using Qingjian.Monitoring.Counting.Amounts;
using Medium = Qingjian.Vocabulary.Medium;

namespace Qingjian.Monitoring.Checking.Ledgers;

/// <summary>The hour values of an inlet on one day.</summary>
/// <param name="Mn">Its logger.</param>
/// <param name="Demand">COD in mg/L by hour; valid ones only.</param>
/// <param name="Water">m³ by hour; valid ones only.</param>
internal sealed record InletDay(string Mn, IReadOnlyDictionary<int, decimal> Demand, IReadOnlyDictionary<int, decimal> Water);

/// <summary>What a balance is made from.</summary>
/// <param name="Amounts">Amounts of the outlet and day by factor.</param>
/// <param name="Ledger">What the enterprise entered; null for nothing.</param>
/// <param name="Inlet">Null where none is registered.</param>
internal sealed record BalanceInput(DateOnly Day, Medium Medium, IReadOnlyDictionary<string, DayAmount> Amounts, LedgerDay? Ledger, InletDay? Inlet);

/// <summary>Builds the two sides of a day's balance: the ledger or the inlet, and the emitted amounts. An incomplete side is left out and reported as missing,
/// rather than blamed on the plant.</summary>
internal static class WeighDay
{
    /// <returns>The balance, and what is missing in it (Chinese; empty for nothing).</returns>
    public static (PlantBalance Balance, string Missing) BuildBalance(BalanceInput input, MeanRule means)
    {
        var start = input.Day.ToDateTime(TimeOnly.MinValue);
        var empty = new PlantBalance(start, start.AddDays(1));
        return input.Medium == Medium.Air ? BuildGasBalance(empty, input, means) : BuildWaterBalance(empty, input, means);
    }

    private static (PlantBalance, string) BuildGasBalance(PlantBalance balance, BalanceInput input, MeanRule means)
    {
        if (input.Ledger is not { CoalTonnes: { } coal } ledger)
            return (balance, "没有燃煤台账");
        if (coal == 0)
            return (balance, "台账填报当日未燃煤");
        var (emitted, why) = CalculateTotal(input, Balances.SulfurDioxide, "二氧化硫排放量", means);
        return (
            balance with
            {
                Coal = coal * 1000m,
                Sulfur = ledger.SulfurPercent / 100m,
                Efficiency = ledger.EfficiencyPercent / 100m,
                SulfurDioxide = emitted,
            },
            why
        );
    }

    private static (PlantBalance, string) BuildWaterBalance(PlantBalance balance, BalanceInput input, MeanRule means)
    {
        var missing = new List<string>();
        var (demand, water) = (HourItemsOf(input, Balances.ChemicalOxygenDemand), HourItemsOf(input, Balances.WaterFlow));
        var due = CountDueHours(demand ?? water);
        var neededHours = CountNeededHours(means, due);
        if (neededHours == 0)
            return (balance, "当日没有排水");
        var demandOut = demand is null ? null : CalculateMean(input.Amounts[Balances.ChemicalOxygenDemand].ParseHours(), water, neededHours);
        if (demandOut is null)
            missing.Add(demand is null ? "没有出水化学需氧量的统计" : $"出水化学需氧量有效数据不足{neededHours}小时");

        var inlet = input.Inlet;
        var (demandIn, demandFrom) =
            inlet is not null && inlet.Demand.Count >= neededHours
                ? (WeightedMean(inlet.Demand, inlet.Water), $"进水口监测，有效{inlet.Demand.Count}小时")
                : (input.Ledger?.DemandIn, DescribeLedgerSource(inlet, inlet?.Demand.Count));
        if (demandIn is null)
            missing.Add("没有进水化学需氧量");

        // Where the inlet is measured, inflow and outflow are compared over the same hours.
        var commonHours = inlet is null || water is null ? [] : inlet.Water.Keys.Where(hour => water[hour].Amount is not null).ToList();
        decimal? waterIn,
            waterOut;
        string waterFrom;
        if (commonHours.Count >= neededHours)
            (waterIn, waterOut, waterFrom) = (
                commonHours.Sum(hour => inlet!.Water[hour]),
                commonHours.Sum(hour => water![hour].Amount),
                $"进水口监测，同为有效的{commonHours.Count}小时"
            );
        else
        {
            (waterOut, var why) = CalculateTotal(input, Balances.WaterFlow, "出水量", means);
            (waterIn, waterFrom) = (input.Ledger?.WaterIn, DescribeLedgerSource(inlet, commonHours.Count));
            if (why.Length > 0)
                missing.Add(why);
        }
        if (waterIn is null)
            missing.Add("没有进水量");
        return (
            balance with
            {
                DemandIn = demandIn,
                DemandOut = demandOut,
                WaterIn = waterIn,
                WaterOut = waterOut,
                DemandFrom = demandFrom,
                WaterFrom = waterFrom,
            },
            string.Join('，', missing)
        );
    }

    private static string DescribeLedgerSource(InletDay? inlet, int? hours) => inlet is null ? "台账填报" : $"台账填报，进水口监测有效数据只有{hours ?? 0}小时";

    private static IReadOnlyList<HourItem>? HourItemsOf(BalanceInput input, string factor) => input.Amounts.GetValueOrDefault(factor)?.ParseHours();

    // The measured plus the substituted amount; null if some hours have neither, or too few hours were measured.
    private static (decimal? Amount, string Why) CalculateTotal(BalanceInput input, string factor, string name, MeanRule means)
    {
        if (input.Amounts.GetValueOrDefault(factor) is not { } amount)
            return (null, $"当日没有{name}的统计");
        var neededHours = CountNeededHours(means, CountDueHours(amount.ParseHours()));
        if (neededHours == 0)
            return (null, "当日停运");
        if (amount.Valid < neededHours)
            return (null, $"{name}只有{amount.Valid}小时实测，不足{neededHours}小时");
        var lost = amount.Invalid + amount.Missing - amount.SubstitutedHours;
        return lost > 0 ? (null, $"{name}有{lost}小时既无实测也无替代") : ((amount.Measured + amount.Substituted) / DayAmount.Scale, "");
    }

    private static int CountDueHours(IReadOnlyList<HourItem>? items) => items?.Count(item => item.State != AmountState.Stopped) ?? 24;

    // The valid hours required, as for a daily mean: a fixed number, or a share of the hours due.
    private static int CountNeededHours(MeanRule means, int due) =>
        means.DayHours is { } hours ? Math.Min(hours, due) : (int)Math.Ceiling((means.DayShare ?? 1m) * due);

    private static decimal? CalculateMean(IReadOnlyList<HourItem> demand, IReadOnlyList<HourItem>? water, int neededHours)
    {
        var values = Enumerable
            .Range(0, demand.Count)
            .Where(hour => demand[hour].Concentration is not null)
            .ToDictionary(hour => hour, hour => demand[hour].Concentration!.Value);
        if (neededHours == 0 || values.Count < neededHours)
            return null;
        return WeightedMean(
            values,
            water is null
                ? new Dictionary<int, decimal>()
                : Enumerable.Range(0, water.Count).Where(hour => water[hour].Amount is not null).ToDictionary(hour => hour, hour => water[hour].Amount!.Value)
        );
    }

    // The mean weighted by discharge; the plain mean if any discharge is unknown or all are zero (ruling J7).
    private static decimal WeightedMean(IReadOnlyDictionary<int, decimal> values, IReadOnlyDictionary<int, decimal> water)
    {
        var volume = values.Keys.Sum(hour => water.GetValueOrDefault(hour));
        return values.Keys.All(water.ContainsKey) && volume > 0 ? values.Sum(each => each.Value * water[each.Key]) / volume : values.Values.Average();
    }
}
