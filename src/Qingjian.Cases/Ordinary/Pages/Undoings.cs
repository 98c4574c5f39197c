using Qingjian.Cases.Ordinary.Accounts;

namespace Qingjian.Cases.Ordinary.Pages;

/// <summary>What the pages have to know of decisions that no longer stand as they were made.</summary>
internal static class Undoings
{
    /// <summary>The revocation with which the case ends; null where a decision stands, or the case was taken up again.</summary>
    public static UndoneDecision? FindFinalRevocation(this Case caseFile) =>
        caseFile is { Decision: null, Undone: [.., var last] }
        && (caseFile.State == CaseState.Revoked || (caseFile.State == CaseState.Closed && caseFile.Report?.At <= last.Decision.At))
            ? last
            : null;

    /// <summary>The latest change to the decision with this paper; null for an unchanged decision, and for any other paper.</summary>
    public static UndoneDecision? FindUndoing(this Case caseFile, string paperId) => caseFile.Undone.FindLast(each => each.Decision.PaperId == paperId);

    /// <summary>已撤销, 已变更, 已确认违法 or 已确认无效.</summary>
    public static string FormatMark(this UndoneDecision undone) => $"已{undone.How.InChinese()}";

    /// <summary>As a sentence: which decision, when and by whom.</summary>
    public static string Describe(this UndoneDecision undone) =>
        $"{undone.Decision.Number}已于{BeijingTime.InChinese(undone.On)}被{undone.ByName}{undone.How.InChinese()}";
}
