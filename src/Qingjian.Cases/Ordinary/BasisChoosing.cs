using Qingjian.Judgement;

namespace Qingjian.Cases.Ordinary;

/// <summary>Whether a tier may be chosen as the basis of a violation, and what a choice still has to say.</summary>
internal static class BasisChoosing
{
    private const decimal MostCounted = 1_000_000_000_000;

    /// <summary>
    /// Why a choice is not allowed, or null. Whoever lets somebody choose a tier calls this, at filing too: make a <see cref="LawChoice"/> of one of
    /// the candidates of <see cref="CaseLaw"/> and all of them. What may wait until the report says <see cref="Unsaid"/>.
    /// </summary>
    /// <param name="basis">The choice.</param>
    /// <param name="party">Whom it is against.</param>
    /// <param name="defied">An order to rectify was not obeyed.</param>
    /// <param name="strict">The caller asks for all guards.</param>
    public static Refusal? Refuse(LawChoice basis, Party party, bool defied = false, bool strict = false)
    {
        var (chosen, counted) = (basis.Chosen, basis.Counted);
        if (Unfitting(chosen, party, strict) is { } unfitting)
            return unfitting;
        if (counted is <= 0 or > MostCounted || (chosen.Terms().Fine?.UnitName() is "次" or "辆" or "辆（艘）" or "台" && counted % 1 > 0))
            return Refusal.OfField("base-missing", "counted", "金额应大于零、不超过一万亿元，次数、辆数应为整数，请核对。");
        if (counted is null && chosen.Counts() is { } from && (strict || chosen.FineBasis != "yuan_per_time"))
            return Refusal.OfField("base-missing", "counted", $"{chosen.PenaltyLaw}的罚款按{from}计算，请填写{from}。");
        if (strict && TierAmounts.Outside(basis, null, "counted") is { } outside)
            return outside;
        var compared = OldOrLighter.Compare(basis, basis.Candidates, party, defied, BeijingTime.DayOf(basis.At));
        if (basis.Compared is not null && compared?.Options.Any(c => c.Key == basis.Compared) != true)
            return Refusal.OfField("no-candidate", "compared", "所选的对照档次与本案不对应，请重新选择。");
        if (counted is null && compared?.Other is { } other && other.Counts() is { } what && (strict || FineRange.IsCounted(other.FineBasis)))
            return Refusal.OfField("base-missing", "counted", $"新旧法的罚款基数不同，请填写{what}，换算后才能比较轻重。");
        return !chosen.InForceOnActDay && compared is { OtherIsLighter: true }
            ? Refusal.OfField(
                "newer-heavier",
                "key",
                compared.Other is null
                    ? $"{compared.Said}不能适用行为以后施行的法律（{OldOrLighter.Rule}）。"
                    : $"所选新法的罚款幅度高于行为时的法律，不能适用；请选定行为时有效的依据（{OldOrLighter.Rule}）。"
            )
            : null;
    }

    /// <summary>Why a tier does not hold for a party, or null. A kind of party that nobody entered binds only a caller who asks for all guards.</summary>
    public static Refusal? Unfitting(LawCandidate tier, Party party, bool strict) =>
        tier.Fits(party) || (party.Form is null && !strict)
            ? null
            : Refusal.OfField(
                "tier-party",
                "key",
                $"{tier.PenaltyLaw}的这一档只适用于{string.Join('、', tier.Terms().Parties.Select(each => each.InChinese()))}。"
                    + "请在调查阶段改选适用于本案当事人的档次；当事人类别有误的，请先更正当事人信息。"
            );

    /// <summary>Why papers would say that the act broke a law that came after it, or null.</summary>
    /// <param name="basis">The choice.</param>
    /// <param name="written">The officers wrote its duty themselves.</param>
    public static Refusal? LaterDuty(LawChoice basis, bool written)
    {
        if (basis.Broken().InForceOnActDay || (written && !basis.NamesLaterLaw()))
            return null;
        return written
            ? Refusal.OfField("duty-later", "violated", "所填法律在行为发生时尚未施行。请填写行为发生时有效的条款，处罚仍依据所选的新法。")
            : Refusal.Of("duty-later", "目录不能确定行为违反了当时的哪一条。请勾选“本案违反的不是目录所列的条款”，填写行为发生时有效的条款。");
    }

    /// <summary>What a choice must say before a penalty rests on it, and does not; or null.</summary>
    /// <param name="basis">The choice.</param>
    /// <param name="compared">How it stands to the other law.</param>
    /// <param name="penalising">False while a penalty is open: an article that fines only on a condition is then a basis without it.</param>
    public static Refusal? Unsaid(LawChoice basis, LawComparison? compared, bool penalising = true)
    {
        var conditional = basis.Found.Count > 0 || basis.Chosen.Terms() is { If: not null } tier && (penalising || tier.Id is not null);
        if (conditional && basis.Condition is null)
            return Refusal.OfField("condition-unsaid", "condition", $"适用“{basis.Conditions()}”的规定，须在“选定法律依据”中写明认定这一情形的事实。");
        if (compared is { Undecided: true })
            return Refusal.OfField("compared-unsaid", "compared", "新旧法的档次不一一对应，须在“选定法律依据”中选出本案对照的一档。");
        return compared is { NeedsReason: true } && basis.OldLawReason is null
            ? Refusal.OfField(
                "old-law-unsaid",
                "oldLawReason",
                $"{compared.Said}仍适用旧法的，须在“选定法律依据”中写明理由，并写入决定书（{OldOrLighter.Rule}）。"
            )
            : null;
    }
}
