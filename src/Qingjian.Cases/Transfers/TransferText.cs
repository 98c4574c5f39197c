using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Papers;
using static Qingjian.Platform.Documents.Papers.Passages;

namespace Qingjian.Cases.Transfers;

/// <summary>Passages that the papers of all transfers share.</summary>
internal static class TransferText
{
    public const string ListCaption = "移送材料清单";

    /// <summary>The list of materials with their counts, and the receipt below it.</summary>
    public static IEnumerable<Block> ListAndReceipt(IReadOnlyList<MaterialLine> lines, string recipient, string caption = ListCaption) =>
        [
            new Paragraph(caption, ParagraphKind.Caption),
            new DataTable(
                [1, 3, 7, 1],
                [
                    ["序号", "材料名称", "内容", "数量"],
                    .. lines.Select(Row),
                ],
                3
            ),
            new Paragraph("接收回执", ParagraphKind.Caption),
            new Form([
                new([new("接收机关", recipient)]),
                new([new("接收情况", "上述案件和清单所列材料已收到。", "签收人（签名或者盖章）：　　　　　　\n年　　月　　日　　时")], 3),
            ]),
        ];

    public static Paragraph BuildContactLine(Case caseFile) =>
        Ending($"案件主办人：{CaseText.FormatOfficers(caseFile)}。联系电话：{caseFile.Agency.Phone}。地址：{caseFile.Agency.Address}。");

    /// <summary>The rows with which every form of approval begins.</summary>
    public static IEnumerable<FormRow> BuildOpeningRows(Case caseFile) =>
        [
            new([new("案由", caseFile.Heading())], 2),
            new([new("立案文号", caseFile.Number), new("案件来源", CaseSources.WordOf(caseFile.SourceCode))]),
            new([new("当事人", caseFile.Party.Described)], 2),
        ];

    /// <summary>Name and day below an opinion.</summary>
    public static string FormatSignature(string who, DateOnly on) => $"{who}\n{PaperWords.Of(on)}";

    private static IReadOnlyList<string> Row(MaterialLine line, int index)
    {
        var excused = line.Items is [{ Kind: EnclosureKind.Excuse }];
        var names = string.Join("；", line.Items.Select(item => item.Name));
        return [$"{index + 1}", line.Material.InChinese(), excused ? $"无。{WithFullStop(names)}" : names, excused ? "0" : $"{line.Items.Count}"];
    }
}
