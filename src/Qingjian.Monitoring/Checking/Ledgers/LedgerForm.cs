using Qingjian.Judgement.Patterns;
using Qingjian.Registry.Contract;
using Medium = Qingjian.Vocabulary.Medium;

namespace Qingjian.Monitoring.Checking.Ledgers;

/// <summary>Validates ledger rows.</summary>
internal static class LedgerForm
{
    private const int MaxDaysBack = 400;
    public const int MaxNoteLength = 500,
        MaxReasonLength = 500;
    private const decimal MaxCoal = 100_000m,
        MaxSulfur = 10m,
        MaxWater = 10_000_000m,
        MaxDemand = 100_000m;

    /// <summary>Validates a row without side effects. Returns null when it is valid.</summary>
    /// <param name="duties">The outlet on the day.</param>
    /// <param name="figures">What is entered.</param>
    /// <param name="note">Remarks.</param>
    /// <param name="today">Beijing day of now.</param>
    public static Refusal? Validate(OutletDuties duties, LedgerFigures figures, string? note, DateOnly today)
    {
        if (duties.Day >= today)
            return Refusal.OfField("ledger-day", "day", "台账按日填报，请在当日结束后填写。");
        if (duties.Day < today.AddDays(-MaxDaysBack))
            return Refusal.OfField("ledger-old", "day", $"只填报最近{MaxDaysBack}天的台账。");
        if (note?.Length > MaxNoteLength)
            return Refusal.OfField("ledger-note", "note", $"备注不超过{MaxNoteLength}字。");
        return duties.Outlet.Medium == Medium.Air ? ValidateGas(duties, figures) : ValidateWater(duties, figures);
    }

    /// <summary>Validates the reason for a correction.</summary>
    public static Refusal? ValidateReason(string? reason) =>
        string.IsNullOrWhiteSpace(reason) ? Refusal.OfField("reason-missing", "reason", "请填写更正的理由，例如：化验室复核了入炉煤全硫分。")
        : reason.Length > MaxReasonLength ? Refusal.OfField("reason-too-long", "reason", $"理由不超过{MaxReasonLength}字。")
        : null;

    private static Refusal? ValidateGas(OutletDuties duties, LedgerFigures figures)
    {
        if (!HasFactor(duties, Balances.SulfurDioxide))
            return Refusal.OfField("ledger-outlet", "outletId", "该排放口不监测二氧化硫，无需填报燃煤台账。");
        if (figures is not { WaterIn: null, DemandIn: null })
            return Refusal.OfField("ledger-medium", "waterIn", "废气排放口填报燃煤量、全硫分和脱硫效率，无需填写进水数据。");
        if (figures.CoalTonnes is not (>= 0 and <= MaxCoal))
            return Refusal.OfField("ledger-coal", "coalTonnes", $"请填写当日燃煤量，0至{MaxCoal:0}吨；当日未燃煤的填0。");
        if (figures.CoalTonnes == 0 && figures is { SulfurPercent: null, EfficiencyPercent: null })
            return null;
        if (figures.SulfurPercent is not (> 0 and <= MaxSulfur))
            return Refusal.OfField("ledger-sulfur", "sulfurPercent", $"请填写入炉煤收到基全硫分，大于0、不超过{MaxSulfur:0}（%）。");
        return figures.EfficiencyPercent is not (>= 0 and < 100)
            ? Refusal.OfField("ledger-efficiency", "efficiencyPercent", "请填写脱硫效率，0至100之间、小于100（%）；没有脱硫的填0。")
            : null;
    }

    private static Refusal? ValidateWater(OutletDuties duties, LedgerFigures figures)
    {
        if (!HasFactor(duties, Balances.ChemicalOxygenDemand) && !HasFactor(duties, Balances.WaterFlow))
            return Refusal.OfField("ledger-outlet", "outletId", "该排放口不监测化学需氧量和流量，无需填报进水台账。");
        if (figures is not { CoalTonnes: null, SulfurPercent: null, EfficiencyPercent: null })
            return Refusal.OfField("ledger-medium", "coalTonnes", "废水排放口填报进水量和进水化学需氧量，无需填写燃煤数据。");
        if (figures is { WaterIn: null, DemandIn: null })
            return Refusal.OfField("ledger-empty", "waterIn", "请至少填写进水量、进水化学需氧量中的一项。");
        if (figures.WaterIn is < 0 or > MaxWater)
            return Refusal.OfField("ledger-water", "waterIn", $"进水量应在0至{MaxWater:0}立方米之间。");
        return figures.DemandIn is < 0 or > MaxDemand ? Refusal.OfField("ledger-demand", "demandIn", $"进水化学需氧量应在0至{MaxDemand:0} mg/L之间。") : null;
    }

    private static bool HasFactor(OutletDuties duties, string code) => duties.Factors.Any(factor => factor.Code == code);
}
