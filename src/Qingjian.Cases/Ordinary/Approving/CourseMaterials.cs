using Qingjian.Cases.Ordinary.Papers;
using static Qingjian.Vocabulary.BeijingTime;

namespace Qingjian.Cases.Ordinary.Approving;

/// <summary>The history of a case as shown beside a review item: its steps, its dates, and how its penalty was reached.</summary>
internal static class CourseMaterials
{
    public static IEnumerable<ItemMaterial> DescribeProcedure(Case caseFile)
    {
        yield return new("立案", Text: caseFile.FiledOn is { } filed ? $"{InChinese(filed)}，{caseFile.Number}" : "尚未立案");
        foreach (var order in DescribeOrders(caseFile))
            yield return order;
        if (caseFile.Report is { } report)
            yield return new("调查报告", report.PaperId, Text: $"{InChinese(DayOf(report.At))}调查终结");
        if (caseFile.Notice is { } notice)
            yield return new("事先告知书", notice.PaperId, Text: DescribeService(notice.ReceivedOn));
        if (caseFile.Defence?.Statement is { } statement)
            yield return new(
                "陈述申辩",
                Text: caseFile.Defence.StatedAt is { } at ? $"{InChinese(caseFile.Defence.StatedOn ?? DayOf(at))}：{statement}" : statement
            );
        if (caseFile.Hearing is { } hearing)
            yield return new("听证", Text: $"{PaperWords.Of(hearing.At)}{(hearing.RecordedAt is null ? "，尚无笔录" : "")}");
        if (caseFile.Discussion is { } discussion)
            yield return new("集体讨论", discussion.PaperId, Text: $"{InChinese(discussion.On)}：{discussion.Conclusion}");
    }

    public static IEnumerable<ItemMaterial> DescribeLimitation(Case caseFile) =>
        from one in caseFile.Violations()
        select new ItemMaterial(NameViolation(caseFile, one), Text: $"{InChinese(one.ActFrom)}至{InChinese(one.ActTo)}，{InChinese(one.FoundOn)}发现");

    public static IEnumerable<ItemMaterial> DescribePenalty(Case caseFile) =>
        ItemMaterial.FromTexts([
            .. caseFile.Violations().Select(one => (NameViolation(caseFile, one), (string?)string.Join('；', DescribeAssessment(caseFile, one)))),
            ("按日连续处罚的依据", caseFile.Daily?.Basis),
            ("处理建议", caseFile.Report is { } report ? CaseText.PenaltyLine(report.Proposed) : null),
        ]);

    // The orders to rectify of a daily fine are stored in the case of the first fine.
    private static IEnumerable<ItemMaterial> DescribeOrders(Case caseFile) =>
        caseFile.Daily is { } daily
            ? daily.Stretches.Select(one => new ItemMaterial(one.Number, one.PaperId, Text: $"{DescribeService(one.ServedOn)}，{InChinese(one.FoundOn)}复查"))
        : caseFile is { Rectification: null, Report: not null } ? [new("责令改正", Text: caseFile.ImportedOn is null ? "未责令改正" : "见原案卷")]
        : caseFile.Orders().Select(order => new ItemMaterial("责令改正决定书", order.PaperId, Text: DescribeService(order.ServedOn)));

    private static IEnumerable<string> DescribeAssessment(Case caseFile, Violation one)
    {
        yield return CaseText.CiteViolated([one]) is { Length: > 0 } violated ? $"违反{violated}" : "未注明违反条款";
        yield return CaseText.CiteBasis([one]) is { Length: > 0 } basis ? $"依据{basis}" : "未选定处罚依据";
        if (caseFile.Daily is null && one.Law?.Range() is { Max: { } max } range)
            yield return $"法定{FormatYuan(range.Min)}至{FormatYuan(max)}";
        var part = (caseFile.Notice?.Penalty ?? caseFile.Report?.Proposed)?.Parts?.ElementAtOrDefault(one.Number - 1);
        if (part?.Pardon is { } pardon)
            yield return $"不予处罚：{pardon}";
        if (part?.Fine is { } fine)
            yield return $"罚款{FormatYuan(fine)}";
        foreach (var kind in part?.Kinds ?? [])
            yield return kind;
        if (one.Assessment?.Deviation is { } deviation)
            yield return $"偏离裁量表：{deviation}";
    }

    private static string NameViolation(Case caseFile, Violation one) => caseFile.ViolationLabel(one.Number) is { Length: > 0 } which ? which : "违法行为";

    private static string DescribeService(DateOnly? on) => on is { } day ? $"{InChinese(day)}送达" : "尚未送达";

    private static string FormatYuan(Money amount) => $"{PaperWords.FormatFigures(amount.RoundTo(2))}元";
}
