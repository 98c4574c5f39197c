using Qingjian.Ambient.Laboratories.Stations;

namespace Qingjian.Ambient.Laboratories.Records;

/// <summary>Judges blanks, duplicates and spikes. Unrounded figures are compared with the limits.</summary>
internal sealed class LabControls(ControlLimits limits, AccreditedItem item)
{
    private const byte DecimalsWithoutLimit = 2;

    // The smallest number with three significant digits.
    private const int FullDigits = 100;

    private readonly ControlLimits.Item? itemLimits = limits.FindLimits(item.Matrix, item.Name);

    public int? HoldingHours => item.HoldingHours ?? itemLimits?.HoldingHours;

    /// <summary>Forms drop trailing zeros. This restores them, up to the decimals of the detection limit and three significant digits: 0.5 becomes
    /// 0.500.</summary>
    public decimal CalculateResult(decimal value, decimal? duplicate)
    {
        var result = Mean(value, duplicate);
        while (result > 0 && result.Scale < item.DetectionLimit?.Scale && result * Math.Pow(10, result.Scale).ToDecimal() < FullDigits)
            result *= 1.0m;
        return result;
    }

    // The mean is rounded to the decimals of the readings (GB/T 8170), or to those of the detection limit.
    private decimal Mean(decimal value, decimal? duplicate)
    {
        if (duplicate is not { } other)
            return value;
        var decimals = Math.Max(Math.Max(value.Scale, other.Scale), item.DetectionLimit?.Scale ?? DecimalsWithoutLimit);
        return Math.Round((value + other) / 2, decimals, MidpointRounding.ToEven);
    }

    public LabControl JudgeBlank(decimal blank) =>
        item.DetectionLimit * limits.BlankTimes is { } max
            ? new("空白", $"{blank}，应低于{max}", blank < max)
            : new("空白", $"{blank}，未检出限", Passed: null);

    public LabControl JudgeDuplicate(decimal value, decimal other)
    {
        if (value < item.DetectionLimit && other < item.DetectionLimit || value + other == 0)
            return new("平行样", $"{value}和{other}，均未检出", Passed: null);
        var mean = Concentration.ConvertTo("mg/L", (value + other) / 2, item.Unit);
        var bands = itemLimits?.Duplicates ?? limits.OtherItems.Duplicates;
        var max = (bands.FirstOrDefault(band => mean <= band.UpTo) ?? bands[^1]).Percent;
        var deviation = 100 * Math.Abs(value - other) / (value + other);
        return new("平行样", $"{value}和{other}，相对偏差{deviation:0.0#}%，不超过{max}%", deviation <= max);
    }

    /// <param name="added">By how much the spike raises the concentration.</param>
    public LabControl JudgeSpike(decimal result, decimal added, decimal found)
    {
        var (min, max) = itemLimits?.Recovery ?? limits.OtherItems.Recovery;
        var recovery = 100 * (found - (result < item.DetectionLimit ? 0 : result)) / added;
        return new("加标回收", $"加标{added}，测得{found}，回收率{recovery:0.0#}%，应在{min}%～{max}%", recovery >= min && recovery <= max);
    }
}
