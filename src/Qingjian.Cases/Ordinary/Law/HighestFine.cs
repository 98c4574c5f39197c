namespace Qingjian.Cases.Ordinary.Law;

/// <summary>A fine at the top of its range needs specific reasons. Courts cancel such a fine if it rests on 情节较重 alone.</summary>
internal static class HighestFine
{
    // The top tenth counts, so that a yuan less makes no difference. This project set both numbers.
    private const decimal TopShare = 0.9m;
    private const int MinCircumstances = 2;

    // The circumstances of 生态环境行政处罚办法 art 41, each with the keywords by which it is recognised in a reason.
    private static readonly (string Name, string[] Words)[] Circumstances =
    [
        ("造成的污染和社会影响", ["污染", "危害", "后果", "影响", "损害", "损失", "超标", "排放量", "吨", "投诉"]),
        ("主观过错", ["故意", "过错", "过失", "明知", "隐瞒", "恶意"]),
        ("方式和手段", ["手段", "方式", "暗管", "偷排", "伪造", "篡改", "夜间", "逃避"]),
        ("持续时间", ["持续", "长达", "连续", "个月", "历时"]),
        ("危害的对象", ["水源", "居民", "保护区", "农田", "学校", "敏感"]),
        ("初次还是再次", ["初次", "首次", "再次", "多次", "曾", "屡", "第二次", "第三次"]),
        ("改正的态度和效果", ["改正", "整改", "配合", "拒不", "阻挠"]),
    ];

    /// <summary>The reason is null where a table has weighed the circumstances one by one.</summary>
    public static readonly Rule<(LawChoice Law, Money Fine, string? Reason)> Reasoned = new(
        "highest-unreasoned",
        "罚款达到或接近法定最高额的，裁量理由写明至少两种具体情节",
        "生态环境行政处罚办法第四十一条",
        it => IsAtTopOfRange(it.Law, it.Fine) && it.Reason is { } reason && Circumstances.Count(each => each.Words.Any(reason.Contains)) < MinCircumstances,
        $"罚款达到或接近法定最高额，裁量理由未写明具体情节。请就下列情节中的至少两种写明本案的事实：{string.Join('、', Circumstances.Select(each => each.Name))}。"
    )
    {
        Field = "reason",
    };

    /// <summary>Whether a fine lies at the top of a range that leaves a choice.</summary>
    public static bool IsAtTopOfRange(LawChoice law, Money? fine) =>
        law.MaxFine() is { } max && law.Range() is { } range && range.Min < max && fine >= range.Min + (max - range.Min) * TopShare;
}
