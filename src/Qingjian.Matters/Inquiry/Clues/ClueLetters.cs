using static Qingjian.Platform.Documents.Papers.Passages;

namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>The words of the letters that go with a clue to another department.</summary>
internal static class ClueLetters
{
    public static IReadOnlyList<Block> BuildTransferLetter(Clue clue, string to, PaperLink? replaces, string signer, PaperHead head)
    {
        List<Block> blocks =
        [
            Flush($"{to}："),
            Body($"我单位登记的线索{clue.Number}涉及{clue.Target}（地点：{clue.Place}），现移送你单位办理。"),
            Body($"线索内容：{WithFullStop(clue.Content)}"),
        ];
        if (clue.Findings is { Length: > 0 } findings)
            blocks.Add(Body($"检查情况：{WithFullStop(findings)}"));
        blocks.Add(Body($"移送理由：{WithFullStop(clue.Opinion ?? "")}"));
        if (replaces is not null)
            blocks.Add(Body($"{replaces.Number}的受移送单位有误，以本函为准。"));
        var receipt = clue.TransferReceiptBy is { } first ? $"于{PaperWords.Of(first)}前" : "";
        var outcome = clue.TransferOutcomeBy is { } last ? $"于{PaperWords.Of(last)}前" : "";
        return
        [
            .. blocks,
            Body($"请{receipt}签收并退回下面的回执，{outcome}将办理结果函告我单位。"),
            Ending(head.Agency.Phone.Length > 0 ? $"签发人：{signer}　联系电话：{head.Agency.Phone}" : $"签发人：{signer}"),
            head.Sign,
            new Form([new([new("回执", $"今收到{head.Agency.Name}移送的线索{clue.Number}。", "签收人（盖章）：＿＿＿＿＿＿\n＿＿＿＿年＿＿月＿＿日")], 2)]),
        ];
    }

    public static IReadOnlyList<Block> BuildAnswerLetter(Clue clue, string outcome, string signer, PaperHead head) =>
        [
            Flush($"{clue.SentBy}："),
            Body(
                $"你单位{(clue.SourceCode == Clue.FromAbove ? "交办" : "移送")}的关于{clue.Target}的线索{(clue.SentNumber is null ? "" : $"（{clue.SentNumber}）")}收悉，现将办理情况函复如下。"
            ),
            Body(WithFullStop(outcome)),
            Ending($"签发人：{signer}"),
            head.Sign,
        ];
}
