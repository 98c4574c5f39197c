using Qingjian.Judgement.Rules;
using Qingjian.Monitoring.Contract;
using Qingjian.Platform.Core.Law;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Monitoring.Judging.Rules.Sheets;

/// <summary>排放标准 as a sheet: one row for each limit.</summary>
internal sealed class StandardSheet(LawInForce law, ISourceRules factors, FactorWords words) : IRuleSheet
{
    internal const string Existing = "现有企业执行日期",
        Until = "失效日期",
        Category = "类别",
        Medium = "介质",
        Factor = "因子",
        Period = "均值",
        Limit = "限值",
        Unit = "单位",
        Oxygen = "基准氧含量（%）",
        Cold = "水温不高于12℃时的限值",
        Clause = "表号",
        Remark = "备注";

    /// <summary>What a limit is compared with, in the words of the law files; null for a limit that is for reference only.</summary>
    internal static readonly (string Word, string? Value)[] Periods = [("小时均值", "hour"), ("日均值", "day"), ("瞬时值", "instant"), ("只供查阅", null)];

    public RuleSheetKind Kind { get; } = new("emission-standard", "排放标准", "limits", "标准名称", "标准号");

    public IReadOnlyList<TemplateColumn> Columns =>
        [
            new(Category, "限值表中的一类，登记排放口时从中选择；留空表示同上。", Required: true, Example: "直接排放", Width: 22)
            {
                Also = ["标准类别", "适用范围"],
            },
            new(Medium, "废水或废气；留空表示同上。", Required: true, Choices: Cells.Words(Cells.Media), Width: 8),
            new(Factor, "名称或编码。", Required: true, Example: "化学需氧量", Width: 20)
            {
                Also = ["污染物", "污染物项目", "污染物名称", "控制项目", "因子名称"],
            },
            new(
                Period,
                "排放速率、厂界限值、臭气浓度等不能用自动监测数据判定的限值，请选择“只供查阅”。",
                Required: true,
                Choices: Cells.Words(Periods),
                Width: 10
            )
            {
                Also = ["取值时间"],
            },
            new(Limit, "按原文填写；pH填范围，如6～9。", Required: true, Example: "50", Width: 10)
            {
                Also = ["排放限值", "标准值", "浓度限值", "最高允许排放浓度"],
                Measured = true,
            },
            new(Unit, "如mg/L、mg/m3；pH不填。", Example: "mg/L", Width: 10),
            new(Oxygen, "按折算浓度判定的废气填写；不填时按实测浓度判定。", Example: "9", Width: 14) { Also = ["基准含氧量（%）"] },
            new(Cold, "如原文写作5（8），限值填5，此处填8。", Width: 20),
            new(Clause, "限值出处的表号，文书将引用。", Example: "表1", Width: 8) { Also = ["条款"] },
            new(Remark, "监控位置等，显示在限值旁边。", Width: 24),
            new(Existing, "晚于施行日期时在第一行填写。", Width: 16),
            new(Until, "如已规定最后一天，请在第一行填写。", Width: 12),
        ];

    // GB18918—2002 and GB 18918-2002 are one standard.
    public string IdOf(string document)
    {
        var number = StandardNumber.FindAll(document).ToList() is [var one] ? one : UserInput.ToHalfWidth(document);
        return law.Book.Rules.FirstOrDefault(rule => rule.Kind == "limits" && StandardNumber.ToKey(rule.Id) == StandardNumber.ToKey(number))?.Id ?? number;
    }

    public IRuleRows Begin(string id, DateOnly from, Cells first)
    {
        var versions = law.Book.Rules.Where(rule => rule.Kind == "limits" && rule.Id == id).ToList();
        var shipped = versions.Where(rule => !OwnLaw.IsUploaded(rule.Path) && rule.InForceFrom <= from).MaxBy(rule => rule.InForceFrom);
        var (existing, until) = (first.Day(Existing), first.LastDay(Until));
        if (existing < from)
            first.AddFault(Existing, "早于施行日期，请核对。");
        // Only one version applies on a day, so existing units would have no limit between the two dates.
        else if (existing > from && versions.Exists(rule => rule.InForceFrom < from) && first.Text(RuleImport.CorrectedColumn).Length == 0)
            first.AddFault(Existing, "该标准已有更早的版本，新版本不能对现有企业另定日期。请将新建企业的限值另列一类，到现有企业执行时再导入一版。");
        if (until < from)
            first.AddFault(Until, "早于施行日期，请核对。");
        if (shipped is not null)
            first.Note(Kind.DocumentColumn, "本系统已有该标准。表中各行替换或增加相应的限值，随程序发布的其余限值保留。");
        IEnumerable<Rule> shippedFiles = shipped is null ? [] : [shipped, .. law.Book.SupplementsOf(id)];
        return new StandardRows(id, from, existing, until, [.. shippedFiles.Select(law.TextOf)], factors, words);
    }
}
