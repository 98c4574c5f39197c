namespace Qingjian.Matters.Rectification;

/// <summary>What all papers of a problem begin with.</summary>
internal static class ProblemPapers
{
    public static IReadOnlyList<Field> BuildFields(Problem problem, params (string Label, string Value)[] extraFields) =>
        [
            new("责任单位", problem.Owner ?? problem.Target),
            new("问题编号", problem.Number),
            new("问题来源", problem.Source.InChinese()),
            new("对象", problem.Target),
            new("地点", problem.Place),
            new("问题", problem.Matter),
            .. extraFields.Select(each => new Field(each.Label, each.Value)),
        ];

    /// <summary>The 整改要求 that is proposed. Where it quotes only the beginning of the problem, it says that the rest is meant too.</summary>
    public static string DraftDemand(string matter, string target)
    {
        var headline = Headline.Of(matter, target);
        var quotesAll = matter.TrimEnd().TrimEnd('。').EndsWith(headline, StringComparison.Ordinal);
        return $"针对“{headline}”{(quotesAll ? "的" : "等所列全部")}问题，按期完成整改，并提交整改前后的照片。";
    }

    /// <summary>Describes in sentences what has been done about the problem. A step without its paper is not mentioned, and a notice of a talk is not described
    /// as a talk.</summary>
    public static IEnumerable<string> DescribeRecordedSteps(Problem problem, IReadOnlyList<PaperLink> papers, DateOnly today)
    {
        var steps = papers.Where(paper => StepNames.ContainsKey(paper.Code)).OrderBy(paper => paper.PrintedOn).ToList();
        if (steps.Count > 0)
            yield return $"我单位已于{string.Join("，", steps.Select(paper => $"{PaperWords.Of(paper.PrintedOn)}{StepNames[paper.Code]}（{paper.Number}）"))}。";
        if (problem is { Owner: { } owner, MendBy: { } last } && owner != problem.HandedTo)
            yield return $"责任单位为{owner}，整改期限为{PaperWords.Of(last)}" + (last < today ? "，至今未通过整改验收。" : "。");
    }

    private static readonly Dictionary<string, string> StepNames = new()
    {
        ["PROBLEM"] = "交办",
        ["PROBDELAY"] = "同意延期",
        ["PROBURGE"] = "督办",
        ["PROBTALK"] = "发出约谈通知",
        ["PROBMINUTE"] = "制作约谈记录",
    };
}
