using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Judgement.Causes;

namespace Qingjian.Cases.Ordinary.Law;

/// <summary>A tier of the catalogue as it is applied to a party, with the fine where one is known.</summary>
/// <param name="Compared">The comparison with the other law; null if the law has not changed.</param>
/// <param name="Foreign">Why the agency may not impose this tier's penalty in its own name; null if it may.</param>
internal sealed record AppliedBasis(LawChoice Choice, Party Party, LawComparison? Compared, string? Foreign)
{
    public LawCandidate Chosen => Choice.Chosen;
    public Money? Fine { get; init; }

    /// <summary>Whether a penalty is assessed or proposed under this basis. A case that ends without a penalty needs a basis too.</summary>
    public bool Punishes { get; init; }

    /// <summary>The refusal if the basis needs a local assignment of power that is not recorded; otherwise null.</summary>
    public Refusal? Unassigned { get; init; }

    /// <summary>The refusal if the basis was repealed, suspended or amended; otherwise null.</summary>
    public Refusal? TextChanged { get; init; }

    /// <summary>The confiscated gains, where the case has no other violation that they could belong to.</summary>
    public Money? Confiscated { get; init; }

    /// <summary>The fine was weighed as 减轻处罚.</summary>
    public bool Mitigated { get; init; }

    /// <summary>The officers have typed the duty that was broken.</summary>
    public bool DutyTyped { get; init; }

    /// <summary>Whether the facts of the tier's condition need not be stated yet, because no penalty is proposed so far or a re-inspection has established
    /// them.</summary>
    public bool ConditionWaits { get; init; }
}

/// <summary>The legal requirements on a basis and on a fine under it. The filing, the choice of basis, the assessment, the report, the decision and the
/// on-the-spot penalty each check the rules for which they have the data.</summary>
internal static class BasisRules
{
    private const decimal MaxCounted = 1_000_000_000_000;

    public static readonly Rule<AppliedBasis> OurPower = new("not-our-power", "本机关有权依据该条款处罚", "行政处罚法第十七条", it => it.Foreign)
    {
        Field = "key",
        MustKeepHolding = true,
    };

    public static readonly Rule<AppliedBasis> Assigned = new("power-unrecorded", "处罚权须经当地分工或授权的，已经登记分工的文件", "行政处罚法第十七条", it =>
        it.Unassigned
    )
    {
        Field = "key",
    };

    public static readonly Rule<AppliedBasis> TextApplies = new("law-stopped", "所选条款未被废止或暂停适用，案由已随法规更新", "行政处罚法第三十八条", it =>
        it.TextChanged
    )
    {
        Field = "key",
    };

    public static readonly Rule<AppliedBasis> FitsParty = new("tier-party", "所选档次适用于该类当事人", "", it =>
        it.Chosen.FitsParty(it.Party)
            ? null
            : $"{it.Chosen.PenaltyLaw}的该档不适用于该类当事人，仅适用于{string.Join('、', it.Chosen.GetTier().Parties.Select(each => each.InChinese()))}。"
                + "请在调查阶段改选适用于本案当事人的档次；如当事人类别有误，请先更正当事人信息。"
    )
    {
        Field = "key",
        MustKeepHolding = true,
        Defect = 10,
    };

    public static readonly Rule<AppliedBasis> FitsAmount = new("tier-amount", "违法所得、货值金额在所选档次的范围内", "", it =>
        TierAmounts.CheckAmountInTier(it.Choice, it.Confiscated)
    )
    {
        Field = "counted",
        MustKeepHolding = true,
    };

    public static readonly Rule<AppliedBasis> NotNewerHeavier = new("newer-heavier", "行为以后施行的法律，只在处罚较轻时适用", OldOrLighter.Rule, it =>
        it.Chosen.InForceOnActDay || it.Compared is not { OtherIsLighter: true } compared ? null
        : compared.Applies == LawApplied.Neither
            ? $"{compared.Said}不能适用行为以后施行的法律。如行为时另有条款处罚，请改用相应案由或自填依据；如没有，请撤销立案。"
        : $"适用了行为发生后施行的{it.Chosen.PenaltyLaw}，其处罚并不轻于行为发生时的{compared.Other!.PenaltyLaw}（{OldOrLighter.Rule}）。{compared.Said}请在调查阶段改选依据。"
    )
    {
        Field = "key",
        MustKeepHolding = true,
        Defect = 10,
    };

    public static readonly Rule<AppliedBasis> NotOlderHeavier = new("older-heavier", "新法处罚较轻或不再处罚的，适用新法", OldOrLighter.Rule, it =>
        !it.Chosen.InForceOnActDay || it.Compared is not { OtherIsLighter: true } compared ? null
        : compared.Applies == LawApplied.Neither ? (it.Punishes ? $"{compared.Said}不能再按旧法处罚，请建议不予处罚。" : null)
        : $"适用了行为发生时的{it.Chosen.PenaltyLaw}，而{compared.Other!.PenaltyLaw}处罚较轻（{OldOrLighter.Rule}）。{compared.Said}请在调查阶段改选依据。"
    )
    {
        Field = "key",
        MustKeepHolding = true,
        Defect = 10,
    };

    public static readonly Rule<AppliedBasis> WithinOldLaw = new(
        "old-law-narrower",
        "旧法只处罚其中一部分行为的，写明本案属于这一部分",
        OldOrLighter.Rule,
        it =>
            it.Compared?.Only is { } only && (it.Choice.Within != only || it.Choice.Condition is null)
                ? $"行为时的条款只处罚“{only}”的情形。如本案属于这一情形，请在“选定法律依据”中填写事实；如不属于，则不能按该案由处罚。"
                : null
    )
    {
        Field = "condition",
    };

    public static readonly Rule<AppliedBasis> DutyOfActDay = new("duty-later", "违反的条款在行为发生时已经施行", "", it =>
        it.Choice.FindViolatedBasis().InForceOnActDay || (it.DutyTyped && !it.Choice.NamesLaterLaw()) ? null
        : it.DutyTyped ? Refusal.OfField("duty-later", "violated", "所填法律在行为发生时尚未施行。请填写行为发生时有效的条款，处罚仍依据所选的新法。")
        : Refusal.Of("duty-later", "目录无法确定该行为违反的当时有效条款。请勾选“本案违反的不是目录所列的条款”，填写行为发生时有效的条款。")
    );

    /// <summary>Whether a tier may be chosen, at the filing or later.</summary>
    public static readonly Rule<AppliedBasis>[] Choice =
    [
        OurPower,
        Assigned,
        TextApplies,
        FitsParty,
        new(
            "base-missing",
            "罚款基数大于零，次数、辆数是整数",
            "",
            it =>
                it.Choice.Counted is <= 0 or > MaxCounted
                || (it.Chosen.GetTier().Fine?.UnitName() is "次" or "辆" or "辆（艘）" or "台" && it.Choice.Counted % 1 > 0),
            "金额应大于零、不超过一万亿元，次数、辆数应为整数，请核对。"
        )
        {
            Field = "counted",
        },
        new("base-missing", "罚款按基数计算的，写明基数", "", it => it.Chosen.FineBasis == "yuan_per_time" ? null : CheckCountEntered(it))
        {
            Field = "counted",
        },
        new("count-missing", "罚款按次计算的，写明次数", "", CheckCountEntered) { Field = "counted" },
        FitsAmount,
        new(
            "no-candidate",
            "对照的档次与本案对应",
            "",
            it => it.Choice.Compared is { } key && it.Compared?.Options.Any(each => each.Key == key) != true,
            "所选的对照档次与本案不对应，请重新选择。"
        )
        {
            Field = "compared",
        },
        new("base-missing", "另一部法律按基数罚款的，写明该基数", "", it =>
            it.Compared?.Other is { } other && FineRange.IsCounted(other.FineBasis) ? CheckOtherCountEntered(it) : null
        )
        {
            Field = "counted",
        },
        new("other-count-missing", "另一部法律按数量罚款的，写明数量", "", CheckOtherCountEntered) { Field = "counted" },
        NotNewerHeavier,
        NotOlderHeavier,
    ];

    /// <summary>The reasons that a choice of basis must state before a penalty can rest on it.</summary>
    public static readonly Rule<AppliedBasis>[] Reasons =
    [
        new("condition-unsaid", "适用有条件的档次的，写明认定该情形的事实", "", it =>
            it.Choice is { Condition: null } choice && (choice.Found.Count > 0 || (it.Chosen.GetTier().If is not null && !it.ConditionWaits))
                ? $"适用了“{choice.DescribeConditions()}”的规定，但未写明认定这一情形的事实。请在“选定法律依据”中填写。"
                : null
        )
        {
            Field = "condition",
            MustKeepHolding = true,
            Defect = 6,
        },
        new(
            "compared-unsaid",
            "新旧法的档次不一一对应的，选出对照的一档",
            "",
            it => it.Compared is { Undecided: true },
            "新旧法的档次不一一对应，须在“选定法律依据”中选出本案对照的一档。"
        )
        {
            Field = "compared",
            MustKeepHolding = true,
        },
        new("old-law-unsaid", "新旧法无法区分轻重的，写明适用所选法律的理由", OldOrLighter.Rule, it =>
            it is { Compared.NeedsReason: true, Choice.OldLawReason: null }
                ? $"适用了{(it.Chosen.InForceOnActDay ? "旧法" : "新法")}，未写明理由（{OldOrLighter.Rule}）。{it.Compared.Said}请在“选定法律依据”中填写，理由将写入决定书。"
                : null
        )
        {
            Field = "oldLawReason",
            MustKeepHolding = true,
            Defect = 10,
        },
    ];

    public static readonly Rule<AppliedBasis> NotOverLighter = new("fine-over-lighter", "新旧法不同的，罚款不重于较轻的一方", OldOrLighter.Rule, it =>
        it.Compared?.CheckCeiling(it.Fine)
    )
    {
        Field = "fine",
        MustKeepHolding = true,
        Defect = 10,
    };

    /// <summary>The rules that keep a fine within the article's range.</summary>
    public static readonly Rule<AppliedBasis>[] Range =
    [
        new("fine-over", "罚款不高于法定最高额", "", it =>
            it.Fine > it.Choice.MaxFine() ? $"罚款{it.Fine}元高于法定最高额。{it.Chosen.PenaltyLaw}规定的最高额是 {it.Choice.MaxFine():#,0.##} 元。" : null
        )
        {
            Field = "fine",
            MustKeepHolding = true,
            Defect = 12,
        },
        new("fine-under", "罚款低于法定最低额的，有减轻处罚的依据", "行政处罚法第三十二条", it =>
            it.Choice.Range() is { } range && it.Fine < range.Min && !it.Mitigated
                ? $"罚款{it.Fine}元低于法定最低额，裁量中没有减轻处罚的依据。法定最低额是 {range.Min:#,0.##} 元。"
                : null
        )
        {
            Field = "fine",
            MustKeepHolding = true,
            Defect = 12,
        },
    ];

    private static string? CheckCountEntered(AppliedBasis it) =>
        it.Choice.Counted is null && it.Chosen.FineBaseName() is { } baseName ? $"{it.Chosen.PenaltyLaw}的罚款按{baseName}计算，请填写{baseName}。" : null;

    private static string? CheckOtherCountEntered(AppliedBasis it) =>
        it.Choice.Counted is null && it.Compared?.Other?.FineBaseName() is { } baseName
            ? $"新旧法的罚款基数不同，请填写{baseName}，换算后才能比较轻重。"
            : null;
}
