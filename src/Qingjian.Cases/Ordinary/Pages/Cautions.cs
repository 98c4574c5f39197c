using Qingjian.Cases.Ordinary.Law;
using Qingjian.Judgement.Causes;

namespace Qingjian.Cases.Ordinary.Pages;

/// <summary>Warns the signer of weak points that the party's lawyer would find in the file, even if they may be lawful.</summary>
internal static class Cautions
{
    /// <summary>Adds the cautions, and the gaps in the case's papers, to the goal's warning.</summary>
    public static CaseGoal WithCautions(this CaseGoal goal, Case caseFile, string paperWarning) =>
        string.Concat(ListCautions(goal.Act, caseFile).Distinct().Append(paperWarning)) is { Length: > 0 } cautions
            ? goal with
            {
                Warning = goal.Warning + cautions,
            }
            : goal;

    /// <summary>Why the gains that a fine counts from and those that are confiscated need a second look, or null.</summary>
    public static string? CheckGains(LawChoice law, Money? confiscated) =>
        law.Chosen.GetTier().Fine?.BaseName() == TierAmounts.Gains && law.Counted is { } counted && counted != confiscated?.Yuan
            ? $"罚款按违法所得 {new Money(counted)} 元计算，{(confiscated is { } confiscatedAmount ? $"没收的却是 {confiscatedAmount} 元" : "却没有没收违法所得")}。"
                + "如非因依法退赔（行政处罚法第二十八条第二款），请退回调查更正。"
            : null;

    private static IEnumerable<string?> ListCautions(string act, Case caseFile)
    {
        var isSigningStep = act is "issueNotice" or "decide";
        if ((isSigningStep || (act == "proposeClosing" && caseFile.Decision is { NoPenalty: false })) && caseFile.IsTermUnset())
            yield return "所选依据规定了须限期完成的事项，本案尚未确定期限。如尚未完成，请承办人“责令改正”，填写事项和期限并送达。";
        if (act == "decide" && caseFile.Rectification is { ReinspectedOn: null } order)
            yield return $"责令改正的期限到{BeijingTime.InChinese(order.Due)}，尚未复查，改正情况不明；已经改正的，可能应当从轻（行政处罚法第三十二条）。";
        if (!isSigningStep || caseFile.Daily is not null)
            yield break;
        if (caseFile.Violations() is [{ Law: { } onlyBasis }] && caseFile.Report?.Proposed is { Fine: not null } proposed)
            yield return CheckGains(onlyBasis, proposed.Confiscated);
        if (caseFile.Party.Post is null && !caseFile.HasDefiedOrder() && caseFile.Violations().Any(one => one.Law?.Chosen.GetTier().If == Aggravation.Defied))
            yield return "所选档次以拒不改正或逾期不改正为条件，本案没有相应的复查记录。请核对证据中有无已送达的责令改正决定和复查笔录。";
    }
}
