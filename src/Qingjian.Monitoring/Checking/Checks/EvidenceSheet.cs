using Qingjian.Judgement.Patterns;
using Qingjian.Judgement.Patterns.Scoring;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Checking.Checks;

/// <summary>The table of evidence that goes with a clue: every finding with its window, the measured statistic and the threshold it was compared
/// with.</summary>
internal static class EvidenceSheet
{
    private static readonly IReadOnlyList<SheetColumn<CheckFinding>> Columns =
    [
        new("核查", finding => finding.Name, 22),
        new("代码", finding => finding.Code, 8),
        new("严重程度", finding => finding.Severity.InChinese(), 10),
        new("因子", finding => finding.FactorName, 16),
        new("开始", finding => finding.FromAt, 20),
        new("结束", finding => finding.ToAt, 20),
        new("统计量", finding => finding.Statistic, 12),
        new("阈值", finding => finding.Threshold, 12),
        new("得分", finding => finding.Score, 8),
        new("权重", finding => finding.Weight, 8),
        new("说明", finding => finding.Say, 80),
        new("规则校验值（SHA-256）", finding => finding.RuleDigest, 66),
    ];

    public static Stream Write(SourceOutlet outlet, IReadOnlyList<CheckFinding> findings, PatternRule rule, ScoredMatter matter, DateTimeOffset now)
    {
        var scoreExplanation = rule.Scoring is null ? "＝1－∏(1－权重×每项核查的最高得分)" : $"（{matter.Cause.Name}：{string.Join('，', matter.Reasons)}）";
        var file = new MemoryStream();
        SheetExport.WriteXlsx(
            file,
            new SheetHead(
                $"异常线索证据：{outlet.EnterpriseName} {outlet.Code} {outlet.Name}",
                $"综合得分{matter.Score:0.####}{scoreExplanation}，提示线索的阈值{rule.ClueFrom:0.##}；"
                    + $"数据时段{BeijingTime.ClockOf(findings.Min(finding => finding.FromAt)):yyyy-MM-dd HH:mm}至{BeijingTime.ClockOf(findings.Max(finding => finding.ToAt)):yyyy-MM-dd HH:mm}",
                "系统",
                now
            ),
            Columns,
            findings
        );
        file.Position = 0;
        return file;
    }
}
