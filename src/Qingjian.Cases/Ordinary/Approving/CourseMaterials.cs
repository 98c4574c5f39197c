using Qingjian.Cases.Ordinary.Papers;
using static Qingjian.Vocabulary.BeijingTime;

namespace Qingjian.Cases.Ordinary.Approving;

/// <summary>The course of a case as it stands beside an item: its steps, its days, and the way to its penalty.</summary>
internal static class CourseMaterials
{
    public static IEnumerable<ItemMaterial> Procedure(Case file)
    {
        yield return new("立案", Text: file.FiledOn is { } filed ? $"{InChinese(filed)}，{file.Number}" : "尚未立案");
        foreach (var order in Orders(file))
            yield return order;
        if (file.Report is { } report)
            yield return new("调查报告", report.PaperId, Text: $"{InChinese(DayOf(report.At))}调查终结");
        if (file.Notice is { } notice)
            yield return new("事先告知书", notice.PaperId, Text: Served(notice.ReceivedOn));
        if (file.Defence?.Statement is { } statement)
            yield return new("陈述申辩", Text: file.Defence.StatedAt is { } at ? $"{InChinese(file.Defence.StatedOn ?? DayOf(at))}：{statement}" : statement);
        if (file.Hearing is { } hearing)
            yield return new("听证", Text: $"{PaperWords.Of(hearing.At)}{(hearing.RecordedAt is null ? "，尚无笔录" : "")}");
        if (file.Discussion is { } talk)
            yield return new("集体讨论", talk.PaperId, Text: $"{InChinese(talk.On)}：{talk.Conclusion}");
    }

    public static IEnumerable<ItemMaterial> Limitation(Case file) =>
        from one in file.Violations()
        select new ItemMaterial(NameOf(file, one), Text: $"{InChinese(one.ActFrom)}至{InChinese(one.ActTo)}，{InChinese(one.FoundOn)}发现");

    public static IEnumerable<ItemMaterial> Penalty(Case file) =>
        ItemMaterial.Said([
            .. file.Violations().Select(one => (NameOf(file, one), (string?)string.Join('；', Weighed(file, one)))),
            ("按日连续处罚的依据", file.Daily?.Basis),
            ("处理建议", file.Report is { } report ? CaseText.PenaltyLine(report.Proposed) : null),
        ]);

    // The orders of a daily fine lie in the case of the first fine.
    private static IEnumerable<ItemMaterial> Orders(Case file) =>
        file.Daily is { } daily
            ? daily.Stretches.Select(one => new ItemMaterial(one.Number, one.PaperId, Text: $"{Served(one.ServedOn)}，{InChinese(one.FoundOn)}复查"))
        : file is { Rectification: null, Report: not null } ? [new("责令改正", Text: file.ImportedOn is null ? "没有责令改正" : "见原案卷")]
        : file.Orders().Select(order => new ItemMaterial("责令改正决定书", order.PaperId, Text: Served(order.ServedOn)));

    private static IEnumerable<string> Weighed(Case file, Violation one)
    {
        yield return CaseText.Violated([one]) is { Length: > 0 } violated ? $"违反{violated}" : "未注明违反条款";
        yield return CaseText.Basis([one]) is { Length: > 0 } basis ? $"依据{basis}" : "未选定处罚依据";
        if (file.Daily is null && one.Law?.Range() is { Max: { } most } range)
            yield return $"法定{Yuan(new Money(range.Min))}至{Yuan(new Money(most))}";
        var part = (file.Notice?.Penalty ?? file.Report?.Proposed)?.Parts?.ElementAtOrDefault(one.Number - 1);
        if (part?.Pardon is { } pardon)
            yield return $"不予处罚：{pardon}";
        if (part?.Fine is { } fine)
            yield return $"罚款{Yuan(fine)}";
        foreach (var kind in part?.Kinds ?? [])
            yield return kind;
        if (one.Assessment?.Deviation is { } deviation)
            yield return $"偏离裁量表：{deviation}";
    }

    private static string NameOf(Case file, Violation one) => file.Which(one.Number) is { Length: > 0 } which ? which : "违法行为";

    private static string Served(DateOnly? on) => on is { } day ? $"{InChinese(day)}送达" : "尚未送达";

    private static string Yuan(Money amount) => $"{PaperWords.Figures(Money.Round(amount.Yuan))}元";
}
