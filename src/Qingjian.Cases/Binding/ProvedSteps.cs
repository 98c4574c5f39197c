using Qingjian.Cases.Ordinary;
using Qingjian.Platform.Documents.Papers.Writing;

namespace Qingjian.Cases.Binding;

/// <summary>办案经过存证核对表: the history with the position of each entry in the evidence log. Reasons are left out: they may be internal to the agency.</summary>
internal static class ProvedSteps
{
    public const string Title = "办案经过存证核对表";

    /// <summary>What the check found, in one sentence.</summary>
    public static string DescribeFinding(ProvedLine line)
    {
        var (differing, waiting) = (Count(StepProof.Differs), Count(StepProof.Waiting));
        return differing + line.Lost > 0 ? $"共{line.Steps.Count}步，{differing}步与存证日志不符，另有{line.Lost}步已存证而不在办理记录中。请联系审计管理员。"
            : waiting > 0 ? $"共{line.Steps.Count}步，{line.Steps.Count - waiting}步与存证日志一致，{waiting}步暂未核对。"
            : $"共{line.Steps.Count}步，每一步都与存证日志一致，没有缺失。";

        int Count(StepProof proof) => line.Steps.Count(step => step.Proof == proof);
    }

    public static byte[] WriteDocx(Case caseFile, ProvedLine line, DateTimeOffset at) =>
        PaperWriter.Write(
            new(
                "STEPS",
                caseFile.Agency.Name,
                Title,
                Number: null,
                [
                    Note($"{caseFile.Title}。{PaperWords.Of(at)}由系统核对：{DescribeFinding(line)}"),
                    Note(line.Root is null ? "本次未读取到存证日志的检查点。" : $"所依据的检查点：日志共{line.LogSize}条，根校验值（SHA-256）为\n{line.Root}"),
                    Note("每一步在办理时即写入只能追加的存证日志。用证据包中的核验页可以脱机复核。"),
                    new DataTable(
                        [17, 35, 11, 21, 16],
                        [
                            ["时间", "步骤", "经办人", "日志序号和校验值", "核对结果"],
                            .. BuildRows(line),
                        ],
                        5
                    ),
                ]
            ),
            PaperLook.Official,
            at
        );

    private static Paragraph Note(string text) => new(text, ParagraphKind.Note);

    /// <summary>One act may be entered in the histories of both the case and its sub-procedure. It has one row, which names both entries.</summary>
    public static IEnumerable<IReadOnlyList<string>> BuildRows(ProvedLine line) =>
        line
            .Steps.GroupBy(each => (each.Step.At, each.Step.Title, each.Step.PersonName, each.Proof))
            .Select(act =>
                new[]
                {
                    FormattableString.Invariant($"{BeijingTime.ClockOf(act.Key.At):yyyy-MM-dd HH:mm}"),
                    act.Key.Title,
                    act.Key.PersonName,
                    string.Join('；', act.Select(each => each.LogIndex is { } index ? $"第{index}条 {each.Sha256![..12]}" : "尚无")),
                    act.Key.Proof.InChinese(),
                }
            );
}
