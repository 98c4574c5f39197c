namespace Qingjian.Judgement.Causes;

/// <summary>Compares the penalties beside the fine. A penalty counts if its condition is met, and either the article requires it or the case imposes
/// it.</summary>
internal static class OtherPenalties
{
    private const string Gains = "没收违法所得";

    // Two laws word the same measure differently, so kinds are compared in groups.
    private static readonly (string Name, string[] Kinds)[] Groups =
    [
        ("警告", ["警告"]),
        ("通报批评", ["通报批评"]),
        ("没收非法财物", ["没收非法财物"]),
        ("限产、停产整治", ["限制开展生产经营活动", "责令停产整治"]),
        ("停业、关闭、拆除", ["责令停产停业", "责令关闭", "责令限期拆除"]),
        ("许可证件和资质", ["暂扣许可证件", "降低资质等级", "吊销许可证件"]),
        ("限制从业", ["一定时期内不得申请行政许可", "限制从业", "禁止从业"]),
    ];

    public static List<Consequence> Compared(Provision old, Provision newer, Func<Aggravation?, bool> holds, IReadOnlyList<string> imposed)
    {
        var all = new List<Consequence>();
        // 行政处罚法 art 28 confiscates gains under any law.
        if (Of(old, [Gains]).Count + Of(newer, [Gains]).Count > 0)
            all.Add(new(Gains, GainsUnder(old), GainsUnder(newer), Lighter.Neither, "有违法所得的都应当没收"));
        foreach (var (name, kinds) in Groups)
        {
            var (then, now) = (Of(old, kinds), Of(newer, kinds));
            if (then.Count + now.Count == 0)
                continue;
            var taken = kinds.Any(imposed.Contains);
            bool Falls(List<FurtherPenalty> some) =>
                some.Exists(each => (holds(each.If) || (taken && each.If == Aggravation.Other)) && (taken || each.Order == Ordered.Shall));
            var (lighter, inCase) = (Falls(then), Falls(now)) switch
            {
                (true, true) => (Lighter.Neither, "新旧法下都有"),
                (true, false) => (Lighter.New, "只在旧法下有"),
                (false, true) => (Lighter.Old, "只在新法下有"),
                _ => (Lighter.Neither, then.Concat(now).Any(each => holds(each.If)) ? "本案不适用" : "本案没有这一情形"),
            };
            all.Add(new(name, Said(then), Said(now), lighter, inCase));
        }
        // These penalties apply to other people, each in a separate case.
        if ((old.Tier.Persons ?? newer.Tier.Persons) is not null)
        {
            var inCase = old.Tier.Persons is null || newer.Tier.Persons is null ? "不得处罚责任人员" : "在责任人员的案件中比较";
            all.Add(new("对责任人员的罚款", old.Tier.Persons?.Said() ?? "", newer.Tier.Persons?.Said() ?? "", Lighter.Neither, inCase));
        }
        if (old.Detention.Count + newer.Detention.Count > 0)
            all.Add(new("移送拘留", Detention(old), Detention(newer), Lighter.Neither, "由公安机关决定"));
        return all;
    }

    private static List<FurtherPenalty> Of(Provision one, string[] kinds) => [.. one.Tier.Further.Where(each => each.Kinds.Any(kinds.Contains))];

    private static string GainsUnder(Provision one) => Of(one, [Gains]).Count > 0 ? "本条有规定" : "依行政处罚法";

    private static string Said(List<FurtherPenalty> some) => string.Join('；', some.Select(each => each.InWords()));

    private static string Detention(Provision one) =>
        string.Join('；', one.Detention.Select(each => $"{(each.When is null ? "" : $"{each.When}：")}{each.Article}"));
}
