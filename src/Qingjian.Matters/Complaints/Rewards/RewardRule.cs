using Qingjian.Platform.Core.Law;

namespace Qingjian.Matters.Complaints.Rewards;

/// <summary>The table of rewards, as <c>law/complaint-rewards</c> has it.</summary>
internal sealed class RewardLaw(IOptions<StorageOptions> storage, OwnLaw? own = null)
{
    private readonly LawTable<RewardRule> rules = new(storage.Value, "complaint-rewards", own);

    /// <summary>The table for a complaint of a day.</summary>
    public LawVersion<RewardRule> On(DateOnly day) => rules.On(day);
}

/// <param name="ClaimDays">Days to collect the reward, from the approval.</param>
/// <param name="Grades">By grade.</param>
internal sealed record RewardRule(int ClaimDays, IReadOnlyList<RewardGrade> Grades)
{
    /// <summary>The amount with its working.</summary>
    /// <param name="grade">How much it helped.</param>
    /// <param name="fine">The fine it led to; null or nought for none.</param>
    public (Money Amount, string Working) CalculateAmount(HelpGrade grade, Money? fine)
    {
        var rule = Grades.Single(each => each.Grade == grade);
        if (fine is not { Yuan: > 0 } sum)
            return (rule.WithoutFine, $"没有罚款，{grade.InChinese()[..2]}奖励{rule.WithoutFine.Yuan:0}元");
        var share = Math.Round(sum.Yuan * rule.Percent / 100, 0, MidpointRounding.AwayFromZero);
        var working = $"罚款{sum.Yuan:0.##}元的{rule.Percent:0.##}%为{share:0}元";
        return share > rule.Most.Yuan ? (rule.Most, $"{working}，超过上限，奖励{rule.Most.Yuan:0}元") : (new Money(share), working);
    }
}

/// <param name="Percent">Share of the fine.</param>
/// <param name="Most">Maximum reward, in yuan.</param>
/// <param name="WithoutFine">Where there was no fine, in yuan.</param>
internal sealed record RewardGrade(HelpGrade Grade, decimal Percent, Money Most, Money WithoutFine);
