using Qingjian.Cases.Ordinary.RecordedSteps;

namespace Qingjian.Cases.Measures.Seizures;

/// <summary>Only goods that cannot be kept are sold while they are held, and never to pay the fine (强制法 arts 28, 46).</summary>
internal static partial class PerishableGoods
{
    [GeneratedRegex("(?<!不|不用于)(?:抵[缴交充扣偿]|[折冲充]抵)[^，。；]*罚款")]
    private static partial Regex PaysFinePattern { get; }

    /// <summary>Why a step may not sell what it names; null if it may, or if it is no such sale.</summary>
    public static string? CheckSale(IReadOnlyList<HeldThing> held, RecordedStep step)
    {
        if (step.FindAnswer("不易保管的原因") is not { } reason || step.FindAnswer("拍卖、变卖的财物") is not { } sold)
            return null;
        if (PaysFinePattern.IsMatch(reason.Words))
            return "抵缴罚款不是不易保管的原因。拍卖财物抵缴罚款，须在复议和起诉期限届满并经催告后另行决定。";
        // A name may be part of a longer one, as 反应釜 is of 反应釜残液.
        var named = held.Where(thing => thing.IsNamedIn(sold.Words)).ToList();
        return named.Find(thing => IsDurable(thing) && !named.Exists(other => !IsDurable(other) && thing.IsNamedIn(other.Name))) is { } durable
            ? $"“{durable.Name}”在清单中是{durable.Sort}，不是鲜活物品或其他不易保管的财物，不能变卖。如本机关不便保管，请“委托第三人保管”。"
            : null;
    }

    private static bool IsDurable(HeldThing thing) => thing.IsPremises() || thing.Sort == "设备";
}
