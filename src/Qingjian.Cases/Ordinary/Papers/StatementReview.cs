using Qingjian.Cases.Ordinary.NoticeStage;

namespace Qingjian.Cases.Ordinary.Papers;

/// <summary>陈述申辩复核意见 (DOC19, 办法30 art 45).</summary>
internal static class StatementReview
{
    public static IReadOnlyList<Block> Blocks(Case caseFile, IReadOnlyList<ArgumentFinding> findings, string by, DateOnly on) =>
        [
            new Form([
                new([new("案由", caseFile.Heading())], 2),
                new([
                    new("陈述人", caseFile.Defence!.StatedByName ?? caseFile.Party.Name),
                    new("陈述日期", PaperWords.Of(caseFile.Defence.StatedOn ?? BeijingTime.DayOf(caseFile.Defence.StatedAt!.Value))),
                ]),
                new([new("陈述内容", caseFile.Defence.Statement!)], 6),
                new([new("提交证据", caseFile.Defence.FileIds.Count > 0 ? $"{caseFile.Defence.FileIds.Count}份，附卷" : "未提交")]),
                .. findings.Select((f, i) => new FormRow([new($"意见{i + 1}", f.Argument), new("复核", $"{f.FormatVerdict()}。{f.Reason}")], 2)),
                new([new("复核人", by) { SignerId = Field.Actor }, new("日期", PaperWords.Of(on))]),
            ]),
        ];
}
