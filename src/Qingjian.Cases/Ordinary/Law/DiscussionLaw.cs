using Qingjian.Cases.Contract;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Cases.Ordinary.Rounds;

namespace Qingjian.Cases.Ordinary.Law;

/// <summary>Whether the heads have to discuss a penalty.</summary>
/// <param name="Why">The reason; null if no discussion is needed.</param>
internal sealed record DiscussionNeed(string? Why)
{
    /// <summary>The bureau's own rule demands it, and the law does not.</summary>
    public bool OwnRule { get; init; }

    /// <summary>It is demanded only for a penalty that another body approves or decides.</summary>
    public bool OnlyReferred { get; init; }

    /// <summary>Adds the reasons for which the law requires a discussion regardless of the penalty.</summary>
    public DiscussionNeed WithMandatoryReasons(Case caseFile, Penalty penalty)
    {
        var mandatoryReason =
            penalty.Fine is not null && caseFile.Violations().Any(one => one.Assessment is { BeyondTable: true }) ? "罚款数额或者调整幅度超出裁量基准"
            : caseFile.Report?.Complex == true ? "案情复杂"
            : caseFile.Report?.PublicInterest == true ? "涉及重大公共利益"
            : caseFile.ExplainEarlierDiscussionNeed();
        return mandatoryReason is null || this is { Why: not null, OwnRule: false, OnlyReferred: false } ? this : new(mandatoryReason);
    }
}

/// <summary>Which cases need 集体讨论: those of 办法30 art 52, and those of the bureau's own rule. A case keeps the rule under which its notice was made.</summary>
internal sealed class DiscussionLaw(Heads heads, CaseLaw law, IOptions<DiscussionOptions> options)
{
    public const string Article = "生态环境行政处罚办法第五十二条";

    /// <summary>Determines the need for the notified penalty or, before a notice, for the given penalty.</summary>
    public DiscussionNeed DetermineNeed(Case caseFile, Penalty proposed, DateOnly day) =>
        caseFile.Notice is null ? DetermineForNotice(caseFile, proposed, day).WithMandatoryReasons(caseFile, proposed) : caseFile.NoticeDiscussionNeed();

    /// <summary>The need for discussion that a notice issued now stores.</summary>
    public DiscussionNeed DetermineForNotice(Case caseFile, Penalty penalty, DateOnly day) => DetermineForPenalty(caseFile, penalty, day, options.Value);

    /// <summary>The least fine that has to be discussed, and whether the bureau has set it.</summary>
    public (Money Amount, bool OwnRule) GetThreshold(Case caseFile, DateOnly day)
    {
        var (party, byLaw) = (caseFile.Party.CountsAs(), heads.On(day).DiscussedFrom);
        var ownThreshold =
            options.Value.From == DiscussionFrom.Hearing
                ? law.GetHearingThreshold(caseFile.Division, day).AmountFor(party)
                : GetOwnThreshold(options.Value, party);
        return ownThreshold < byLaw ? (ownThreshold.Value, true) : (byLaw, false);
    }

    /// <summary>The need that the law and the given rule of the bureau make for a penalty.</summary>
    public DiscussionNeed DetermineForPenalty(Case caseFile, Penalty penalty, DateOnly day, DiscussionOptions rule)
    {
        var party = caseFile.Party.CountsAs();
        if (ExplainLegalNeed(penalty, heads.On(day)) is { } legalReason)
            return new(legalReason);
        var ownReason =
            rule.From == DiscussionFrom.Hearing ? law.GetHearingThreshold(caseFile.Division, day).ExplainHeavy(party, penalty with { Referred = null })
            : GetOwnThreshold(rule, party) is { } min ? DescribeAmountReached(penalty, min)
            : null;
        return ownReason is not null ? new(ownReason) { OwnRule = true }
            : penalty.Referred is [_, ..] referred ? new($"拟{string.Join("、", referred.Select(each => each.Step))}") { OnlyReferred = true }
            : new(null);
    }

    private static Money? GetOwnThreshold(DiscussionOptions rule, PartyKind party) =>
        rule.From != DiscussionFrom.Amounts ? null
        : party == PartyKind.Person ? Money.Of(rule.Person)
        : Money.Of(rule.Organisation);

    // The file holds no value for confiscated goods, and may hold none for gains. An unknown amount is treated as possibly large.
    private static string? ExplainLegalNeed(Penalty penalty, Heads.Body rule) =>
        penalty.Other.Intersect(rule.DiscussedKinds).ToList() is [_, ..] kinds ? $"拟{string.Join("、", kinds)}"
        : DescribeAmountReached(penalty, rule.DiscussedFrom) is { } reached ? reached
        : penalty.HasKind(PenaltyKinds.Goods) || (penalty.HasKind(PenaltyKinds.Confiscation) && penalty.Confiscated is null)
            ? $"拟没收的数额未载明，不能排除达到集体讨论标准（{rule.DiscussedFrom} 元）"
        : null;

    private static string? DescribeAmountReached(Penalty penalty, Money min)
    {
        var sum = (penalty.Fine ?? Money.Zero) + (penalty.Confiscated ?? Money.Zero);
        var amountText = penalty switch
        {
            { Fine: { } fine, Confiscated: { } gains } => $"{penalty.FineWord()} {fine} 元与没收违法所得 {gains} 元合并计算为 {sum} 元",
            { Fine: not null } => $"{penalty.FineWord()} {sum} 元",
            _ => $"没收违法所得 {sum} 元",
        };
        return sum > Money.Zero && sum >= min ? $"{amountText}，达到 {min} 元" : null;
    }
}
