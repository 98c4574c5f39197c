namespace Qingjian.Judgement.Causes;

/// <summary>Compares the penalties beside the fine. A penalty counts if its condition is met, and either the article requires it or the case imposes
/// it.</summary>
internal static class OtherPenalties
{
    private const string ConfiscateGains = "没收违法所得";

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

    public static List<Consequence> Compare(Provision old, Provision newer, Func<Aggravation?, bool> isEstablished, IReadOnlyList<string> imposed)
    {
        var consequences = new List<Consequence>();
        // 行政处罚法 art 28 confiscates gains under any law.
        if (FindPenalties(old, [ConfiscateGains]).Count + FindPenalties(newer, [ConfiscateGains]).Count > 0)
            consequences.Add(new(ConfiscateGains, DescribeGainsBasis(old), DescribeGainsBasis(newer), Lighter.Neither, "有违法所得的都应当没收"));
        foreach (var (name, kinds) in Groups)
        {
            var (oldPenalties, newPenalties) = (FindPenalties(old, kinds), FindPenalties(newer, kinds));
            if (oldPenalties.Count + newPenalties.Count == 0)
                continue;
            var isImposed = kinds.Any(imposed.Contains);
            bool AnyApplies(List<FurtherPenalty> penalties) =>
                penalties.Exists(each => (isEstablished(each.If) || (isImposed && each.If == Aggravation.Other)) && (isImposed || each.Order == Ordered.Shall));
            var (lighter, inCase) = (AnyApplies(oldPenalties), AnyApplies(newPenalties)) switch
            {
                (true, true) => (Lighter.Neither, "新旧法下都有"),
                (true, false) => (Lighter.New, "只在旧法下有"),
                (false, true) => (Lighter.Old, "只在新法下有"),
                _ => (Lighter.Neither, oldPenalties.Concat(newPenalties).Any(each => isEstablished(each.If)) ? "本案不适用" : "本案没有这一情形"),
            };
            consequences.Add(new(name, DescribePenalties(oldPenalties), DescribePenalties(newPenalties), lighter, inCase));
        }
        // These penalties apply to other people, each in a separate case.
        if ((old.Tier.Persons ?? newer.Tier.Persons) is not null)
        {
            var inCase = old.Tier.Persons is null || newer.Tier.Persons is null ? "不得处罚责任人员" : "在责任人员的案件中比较";
            consequences.Add(new("对责任人员的罚款", old.Tier.Persons?.Describe() ?? "", newer.Tier.Persons?.Describe() ?? "", Lighter.Neither, inCase));
        }
        if (old.Detention.Count + newer.Detention.Count > 0)
            consequences.Add(new("移送拘留", DescribeDetention(old), DescribeDetention(newer), Lighter.Neither, "由公安机关决定"));
        return consequences;
    }

    private static List<FurtherPenalty> FindPenalties(Provision provision, string[] kinds) =>
        [.. provision.Tier.Further.Where(each => each.Kinds.Any(kinds.Contains))];

    private static string DescribeGainsBasis(Provision provision) => FindPenalties(provision, [ConfiscateGains]).Count > 0 ? "本条有规定" : "依行政处罚法";

    private static string DescribePenalties(List<FurtherPenalty> penalties) => string.Join('；', penalties.Select(each => each.InWords()));

    private static string DescribeDetention(Provision provision) =>
        string.Join('；', provision.Detention.Select(each => $"{(each.When is null ? "" : $"{each.When}：")}{each.Article}"));
}
