using System.Globalization;

namespace Qingjian.Judgement.Forms;

/// <summary>An answer below the detection limit, as laboratories write it: 未检出, ND, &lt;0.05 or 0.05L.</summary>
/// <param name="Limit">The detection limit as written; null where it is not named.</param>
internal sealed record Undetected(string? Limit)
{
    /// <summary>Null for any other answer.</summary>
    public static Undetected? Parse(string answer) =>
        UserInput.ReadMeasuredValue(answer).Try(out var reading, out _) && reading is { Bound: Bound.Below, Unit: "", OrEqual: false, Value: null or >= 0 }
            ? new(reading.Value?.ToString(CultureInfo.InvariantCulture))
            : null;

    public string InWords(string? unit) => Limit is null ? "未检出" : $"未检出（检出限 {Limit}{unit}）";
}
