using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Judgement.Discretion;

namespace Qingjian.Cases.Ordinary.InvestigationStage;

/// <summary>What the report and the decision both ask of the grounds for giving no penalty.</summary>
internal static partial class PardonDoubts
{
    [GeneratedRegex("暗管|渗井|渗坑|逃避监管|篡改|伪造|弄虚作假")]
    private static partial Regex ConcealmentPattern { get; }

    /// <summary>Why a report that finds a violation and proposes no penalty needs legal review; null if it does not.</summary>
    public static string? Find(Case caseFile, IReadOnlyList<CaseGround> grounds)
    {
        foreach (var one in caseFile.Violations())
        {
            var pardons = grounds.Where(each => each.Violation == one.Number && each.IsPardon() && each.ItemId != CaseGround.Unlisted).ToList();
            if (pardons.Count == 0)
                return caseFile.PrefixViolation(one.Number, "承办人没有在“适用清单事项”中逐项查实不予处罚的条件");
            if (ConcealmentPattern.IsMatch(one.CauseName) && !pardons.Exists(each => Liability.IsPersonal(each.ItemId)))
                return caseFile.PrefixViolation(one.Number, "本案是逃避监管或弄虚作假的行为");
        }
        return null;
    }

    /// <summary>Whether a ground says that the party has broken the law.</summary>
    public static bool PresumesViolation(CaseGround ground) =>
        ground is { Kind: not LeniencyKind.NoCoercion, ItemId: not CaseGround.Unlisted } && !Liability.IsPersonal(ground.ItemId);
}
