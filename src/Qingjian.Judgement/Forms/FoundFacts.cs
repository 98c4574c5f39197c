using System.Text.RegularExpressions;

namespace Qingjian.Judgement.Forms;

/// <summary>Adapts the text of an inspection record for other papers, in which the party is the subject. The record itself never changes.</summary>
public static partial class FoundFacts
{
    // Earlier versions of the field app write this before the officer's words.
    [GeneratedRegex("检查“[^\\n]{1,2100}?”一项时发现问题。")]
    private static partial Regex PreamblePattern { get; }

    [GeneratedRegex(
        "^(?:[^。]*[，,]|[0-9年月日时分许 ]*)(?:我局|(?:执法|检查|监测)人员|在[^。，]*测得|所查|经查|经?(?:现场)?(?:检查[^井口孔]|查看|查阅|抽查|核查|调阅|测得)|经(?:现场)?(?:比对|核对|调查|监测|检测))"
    )]
    private static partial Regex InspectionPattern { get; }

    [GeneratedRegex("^(?:我局)?(?:执法人员)?经?(?:现场)?检查(?:时(?:[，,]?发现)?|中?[，,]?发现)[，,：:]?")]
    private static partial Regex LeadPattern { get; }

    /// <summary>The findings without an opening such as 检查时, for a sentence that has already mentioned the inspection.</summary>
    public static string WithoutLead(string text) => LeadPattern.Replace(text, "");

    /// <summary>The text without the sentences that only name a question of the checklist. A text that has nothing else stays whole.</summary>
    /// <param name="text">违法情况 of a record, or facts that were taken from it.</param>
    /// <param name="form">The checklist of the record, where it is known.</param>
    public static string Extract(string text, FormDefinition? form = null)
    {
        ArgumentNullException.ThrowIfNull(text);
        var rest = text.Contains("一项时发现问题", StringComparison.Ordinal) ? PreamblePattern.Replace(text, "") : text;
        // Earlier versions of the office pages began the line of a finding with its question and answer.
        foreach (var question in form?.Items.Where(each => each.AnswerType == AnswerType.YesNoNa) ?? [])
            rest = $"\n{rest}".Replace($"\n{question.Question}：{(question.IsFinding("yes") ? "是" : "否")}。", "\n", StringComparison.Ordinal)[1..];
        return string.IsNullOrWhiteSpace(rest) ? text : rest;
    }

    /// <summary>Whether the first sentence describes what the officers did, so that the party cannot be put before it as its subject.</summary>
    public static bool DescribesInspection(string facts) => InspectionPattern.IsMatch(facts);
}
