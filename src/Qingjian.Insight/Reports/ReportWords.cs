namespace Qingjian.Insight.Reports;

/// <summary>Drafts the text of a report from its figures alone. A person edits the text before it is approved.</summary>
internal static class ReportWords
{
    // Each enumeration names the first in the order of the figures, and says how many there are if it leaves some out.
    private const int MaxNamed = 5;

    public static List<ReportSection> DraftSections(
        ReportKind kind,
        string area,
        DateOnly from,
        DateOnly to,
        SupervisionFigures figures,
        SupervisionFigures before
    )
    {
        var period = kind switch
        {
            ReportKind.Daily => BeijingTime.InChinese(from),
            ReportKind.Weekly => $"{BeijingTime.InChinese(from)}至{BeijingTime.InChinese(to)}",
            _ => $"{from.Year}年{from.Month}月",
        };
        var previousName = kind switch
        {
            ReportKind.Daily => "前一日",
            ReportKind.Weekly => "上周",
            _ => "上月",
        };
        var sections = new List<ReportSection>
        {
            new(
                "总体情况",
                (
                    figures.NothingArrived
                        ? $"{period}，{area}没有收到污染源自动监控数据，不能判定是否超标；"
                        : $"{period}，{area}污染源自动监控判定小时均值超标{figures.HoursExceeded}次、按日判定超标{figures.DaysExceeded}天次，"
                            + $"涉及企业{figures.Enterprises.Count}家{DescribeChange(figures.Enterprises.Count - before.Enterprises.Count, before.NothingArrived, previousName, "家")}；"
                )
                    + (
                        figures.NothingArrived && figures.Silences == 0
                            ? "也没有数据传输的记录。"
                            : $"数据传输中断涉及数采仪{figures.Silences}台，累计{figures.SilentHours.ToString("0.#", CultureInfo.InvariantCulture)}小时。"
                    )
            ),
            new(
                "超标情况",
                DescribeExceedances(figures)
                    + (figures.Unjudged > 0 ? $"\n另有{figures.Unjudged}个排放口的数据因为缺少因子、标准或者限值没有判定，不能说明其是否达标。" : "")
            ),
            new("电子督办情况", DescribeOrders(figures, before, previousName)),
        };
        if (figures.Alarms > 0)
            sections.Add(
                new(
                    "值守情况",
                    $"值守平台收到报警{figures.Alarms}条，"
                        + $"已处置{figures.AlarmsAnswered}条{(figures.AnswerMinutes is { } minutes ? $"，处置时间中位数{minutes.ToString("0.#", CultureInfo.InvariantCulture)}分钟" : "")}。"
                )
            );
        sections.Add(new(kind == ReportKind.Daily ? "处置要求" : "研判和要求", DescribeDemands(kind, figures)));
        return sections;
    }

    private static string DescribeExceedances(SupervisionFigures figures)
    {
        if (figures.Enterprises.Count == 0)
            return figures.NothingArrived ? "本期没有数据，不能说明企业是否达标。" : "本期没有判定为超标的企业。";
        var factors = string.Join("、", figures.Factors.Take(MaxNamed).Select(each => $"{each.Name}{each.Exceeded}次"));
        var worst = string.Join(
            "；",
            figures
                .Enterprises.Take(MaxNamed)
                .Select(e =>
                    $"{e.Name}（{e.DivisionName}）{string.Join("、", e.Factors)}，{DescribeCounts(e)}"
                    + (e.MostMultiple is { } max ? $"，最高超标{max.ToString("0.###", CultureInfo.InvariantCulture)}倍" : "")
                )
        );
        var rest = figures.Enterprises.Count > MaxNamed ? $"另有{figures.Enterprises.Count - MaxNamed}家企业超标。" : "";
        return $"按因子：{factors}{DescribeTotal(figures.Factors.Count, "项因子")}。\n超标较多的企业：{worst}。{rest}";
    }

    private static string DescribeCounts(EnterpriseFigures e) =>
        string.Join("、", new[] { e.Hours > 0 ? $"小时超标{e.Hours}次" : "", e.Days > 0 ? $"按日判定超标{e.Days}天次" : "" }.Where(text => text.Length > 0));

    private static string DescribeOrders(SupervisionFigures figures, SupervisionFigures before, string previousName)
    {
        if (figures.Orders.Issued == 0)
            return "本期没有下发电子督办单。";
        var kinds = string.Join("、", figures.ByClass.Where(each => each.Issued > 0).Select(each => $"{each.Name}{each.Issued}件"));
        return $"下发电子督办单{figures.Orders.Issued}件{DescribeChange(figures.Orders.Issued - before.Orders.Issued, before.NothingArrived && before.Orders.Issued == 0, previousName, "件")}，其中{kinds}。须反馈{figures.Orders.Needed}件，已反馈{figures.Orders.Answered}件，"
            + $"反馈率{FormatRate(figures.Orders.AnsweredRate)}，按期率{FormatRate(figures.Orders.OnTimeRate)}；办结{figures.Orders.Closed}件，处理率{FormatRate(figures.Orders.ClosedRate)}。"
            + (figures.Orders.AnswerNotDue > 0 ? $"反馈期限未到的{figures.Orders.AnswerNotDue}件不计入反馈率和按期率。" : "")
            + (figures.Orders.CloseNotDue > 0 ? $"办理期限未到的{figures.Orders.CloseNotDue}件不计入处理率。" : "");
    }

    private static string DescribeDemands(ReportKind kind, SupervisionFigures figures)
    {
        var demands = new List<string>();
        var late = figures
            .ByCounty.Select(county => (county.Name, Overdue: county.Needed - county.Answered - county.AnswerNotDue))
            .Where(county => county.Overdue > 0)
            .OrderByDescending(county => county.Overdue)
            .ToList();
        if (late.Count > 0)
        {
            var counties = string.Join("、", late.Take(MaxNamed).Select(county => $"{county.Name}（{county.Overdue}件）"));
            demands.Add($"{counties}{DescribeTotal(late.Count, "个区县")}督促企业尽快反馈督办单。");
        }
        if (figures.Enterprises.Count > 0)
        {
            var worst = string.Join("、", figures.Enterprises.Take(MaxNamed).Select(e => e.Name));
            demands.Add($"对{worst}{DescribeTotal(figures.Enterprises.Count, "家企业")}的超标问题依法核实查处。");
        }
        if (figures.NothingArrived)
            demands.Add("查明没有收到数据的原因，尽快恢复传输并补传数据。");
        if (figures.Silences > 0)
            demands.Add("对数据传输中断的企业逐一核实原因，督促恢复并补传数据。");
        if (demands.Count == 0)
            demands.Add(kind == ReportKind.Daily ? "各地继续做好自动监控日常值守。" : "各地保持值守力度，关注苗头性问题。");
        return string.Join("\n", demands.Select((text, at) => $"{at + 1}. {text}"));
    }

    private static string DescribeTotal(int count, string unit) => count > MaxNamed ? $"等{count}{unit}" : "";

    private static string DescribeChange(int difference, bool noneBefore, string previousName, string unit) =>
        difference switch
        {
            _ when noneBefore => $"（{previousName}没有数据可比）",
            0 => $"（与{previousName}持平）",
            > 0 => $"（比{previousName}增加{difference}{unit}）",
            _ => $"（比{previousName}减少{-difference}{unit}）",
        };

    private static string FormatRate(decimal? rate) => rate is { } value ? $"{value.ToString("0.##", CultureInfo.InvariantCulture)}%" : "不适用";
}
