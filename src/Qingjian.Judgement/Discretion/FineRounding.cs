using Qingjian.Judgement.Rules;

namespace Qingjian.Judgement.Discretion;

/// <summary>The direction in which an amount is rounded.</summary>
public enum RoundingWay
{
    /// <summary>The remainder below the unit is dropped.</summary>
    Down = 0,

    /// <summary>To the nearer unit, and from a half upwards.</summary>
    Nearest = 1,

    /// <summary>Any remainder counts as a whole unit.</summary>
    Up = 2,
}

/// <summary>How a table rounds its fine (取整). It is the last step, after 从重, 从轻 or 减轻.</summary>
/// <param name="Way">Down, to the nearest or up.</param>
/// <param name="Unit">1, 10, 100, 1,000 or 10,000 yuan.</param>
public sealed record FineRounding(RoundingWay Way, int Unit)
{
    private static readonly Dictionary<int, string> UnitNames = new()
    {
        [1] = "元",
        [10] = "十元",
        [100] = "百元",
        [1_000] = "千元",
        [10_000] = "万元",
    };

    /// <summary>Every rule that a table may have.</summary>
    public static IReadOnlyList<FineRounding> All { get; } =
    [.. from way in Enum.GetValues<RoundingWay>() from unit in UnitNames.Keys select new FineRounding(way, unit)];

    /// <summary>The rule in Chinese, e.g. 向下取整到百元.</summary>
    public string InWords() =>
        Way switch
        {
            RoundingWay.Down => "向下取整到",
            RoundingWay.Up => "向上取整到",
            _ => "四舍五入到",
        } + UnitNames.GetValueOrDefault(Unit, $"{Unit}元");

    /// <summary>The rounded amount, regardless of the statutory range.</summary>
    public Money Round(Money amount)
    {
        // A third is not exact, and an amount that falls just short of a unit must not lose the whole unit.
        var units = Math.Round(amount.Yuan, 4) / Unit;
        return new Money(Unit)
            * Way switch
            {
                RoundingWay.Down => Math.Floor(units),
                RoundingWay.Up => Math.Ceiling(units),
                _ => Math.Round(units, MidpointRounding.AwayFromZero),
            };
    }

    internal static FineRounding Read(LawNode node)
    {
        var rule = new FineRounding(
            node.OneOf("way", ("down", RoundingWay.Down), ("nearest", RoundingWay.Nearest), ("up", RoundingWay.Up)),
            node.Integer("unit")
        );
        if (!UnitNames.ContainsKey(rule.Unit))
            node.AddFault("unit", "只能取整到1、10、100、1000或10000元");
        return rule;
    }
}
