namespace Qingjian.Cases.Ordinary.Papers;

/// <summary>案件集体讨论笔录 (DOC24, 办法30 art 52).</summary>
internal static class DiscussionRecord
{
    public static IReadOnlyList<Block> Blocks(
        Case caseFile,
        DateOnly on,
        string place,
        IReadOnlyList<Vote> votes,
        string? attending,
        string recorder,
        string proposed,
        string conclusion
    ) =>
        [
            new Form([
                new([new("案由", caseFile.Heading())], 2),
                new([new("时间", PaperWords.Of(on)), new("地点", place)]),
                new([
                    new("列席", $"{CaseText.OfficerNames(caseFile)}（调查人员，介绍案情，不参与表决）{(attending is null ? "" : $"；{attending}")}"),
                    new("记录人", recorder),
                ]),
                new([new("案情介绍", caseFile.AllFacts())], 5),
                new([new("拟处理意见", proposed)], 2),
                .. votes.Select(v => new FormRow([new(v.Name, v.Duty), new("意见", FormatOpinion(v))])),
                new([new("表决结果", $"到会{votes.Count}人，同意{votes.Count(v => v.Agrees)}人，不同意{votes.Count(v => !v.Agrees)}人。")]),
                new([new("结论", conclusion)], 3),
                new([new("参加人签名", "\n", "记录人签名：　　　　　　　　")], 3),
            ]),
        ];

    // An opinion that already begins with the vote is printed unchanged.
    private static string FormatOpinion(Vote vote) =>
        (vote.Agrees ? "同意" : "不同意") is var word && vote.Opinion.StartsWith(word, StringComparison.Ordinal) ? vote.Opinion
        : vote.Opinion.Length > 0 ? $"{word}。{vote.Opinion}"
        : word;
}
