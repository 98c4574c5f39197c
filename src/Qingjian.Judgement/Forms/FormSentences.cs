using Qingjian.Judgement.Rules;

namespace Qingjian.Judgement.Forms;

/// <summary>What the answers to a question write into the inspection record, as whole sentences.</summary>
/// <param name="Part">The part of the record in which they appear. A “no” that points to a violation appears under 违法情况 instead.</param>
/// <param name="Yes">After 是. Where the question can have a finding, it is only offered to the officer.</param>
/// <param name="No">After 否; offered in the same way.</param>
/// <param name="Value">The sentence for any other answer, which replaces <c>{}</c> together with its unit.</param>
public sealed record FormSentences(RecordPart Part, string? Yes, string? No, string? Value)
{
    internal IEnumerable<(string Field, string Message)> ListFlaws(bool yesOrNo)
    {
        if (yesOrNo && Value is not null)
            yield return ("says.value", "是否题的语句分别写在答为是、答为否的两处，此处请留空");
        if (!yesOrNo && (Yes ?? No) is not null)
            yield return (Yes is null ? "says.no" : "says.yes", "只有是否题才有答为是、答为否的语句，此处请留空");
        if (!yesOrNo && Value?.Contains("{}", StringComparison.Ordinal) == false)
            yield return ("says.value", "语句中须有{}，作答内容将填入该处");
        if ((Yes ?? No ?? Value) is null)
            yield return ("says.part", "缺少写入笔录的语句，请补充");
    }

    internal static FormSentences Read(LawNode node) =>
        new(
            node.OneOf(
                "part",
                ("production", RecordPart.Production),
                ("permits", RecordPart.Permits),
                ("treatment", RecordPart.Treatment),
                ("sampling", RecordPart.Sampling),
                ("other", RecordPart.Other)
            ),
            node.TextOr("yes"),
            node.TextOr("no"),
            node.TextOr("value")
        );
}

/// <summary>The parts of an inspection record (DOC04) that answers write into.</summary>
public enum RecordPart
{
    /// <summary>建设和生产情况.</summary>
    Production,

    /// <summary>环保手续.</summary>
    Permits,

    /// <summary>产污和治污设施运行情况.</summary>
    Treatment,

    /// <summary>采样及拍摄情况.</summary>
    Sampling,

    /// <summary>其他.</summary>
    Other,
}
