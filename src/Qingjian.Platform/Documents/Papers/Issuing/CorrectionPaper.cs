using static Qingjian.Platform.Documents.Papers.Passages;

namespace Qingjian.Platform.Documents.Papers.Issuing;

/// <summary>补正书: corrects an entry mistake in an issued paper or a sealed record. It states the paper, the old text, the correct text, why and who; the paper
/// itself stays as it was.</summary>
public static class CorrectionPaper
{
    /// <param name="party">Addressee.</param>
    /// <param name="title">Title of the corrected paper.</param>
    /// <param name="number">Its number.</param>
    /// <param name="on">Its date.</param>
    /// <param name="digest">Digest of its text.</param>
    /// <param name="wrong">The incorrect text; null if the correction itself states it.</param>
    /// <param name="right">What it should be.</param>
    /// <param name="reason">Why.</param>
    /// <param name="by">Who corrects.</param>
    /// <param name="agency">Agency.</param>
    /// <param name="today">Date of the correction.</param>
    public static IReadOnlyList<Block> BuildBlocks(
        string party,
        string title,
        string? number,
        DateOnly on,
        string digest,
        string? wrong,
        string right,
        string reason,
        string by,
        string agency,
        DateOnly today
    ) =>
        [
            Flush($"{party}："),
            Body($"我局于{PaperWords.Of(on)}制作的《{title}》{(number is null ? "" : $"（{number}）")}有误，现补正如下："),
            .. wrong is null ? new Block[] { Body(WithFullStop(right)) } : [Body($"原文：{WithFullStop(wrong)}"), Body($"补正为：{WithFullStop(right)}")],
            Body($"补正理由：{WithFullStop(reason)}"),
            Body("除上述补正外，原文书的其他内容不变。本补正书与原文书一并保存，原文书不作改动。"),
            Body($"经办人：{by}"),
            new Paragraph($"被补正文书的内容摘要（SHA-256）：{digest}", ParagraphKind.Note),
            new SignOff(agency, today),
        ];
}
