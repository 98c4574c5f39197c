using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Insight.Reports;

/// <summary>Which report.</summary>
internal enum ReportKind
{
    /// <summary>日预警: one day.</summary>
    Daily,

    /// <summary>周研判: Monday to Sunday.</summary>
    Weekly,

    /// <summary>月通报: a calendar month.</summary>
    Monthly,
}

/// <summary>A heading and its paragraphs, which a person may edit. The figures appear in tables and charts, which nobody edits.</summary>
internal sealed record ReportSection(string Heading, string Text);

/// <summary>日预警, 周研判 or 月通报 of one area.</summary>
internal sealed class Report : IStateful<ReportState>
{
    public required string Id { get; init; }
    public long Version { get; set; }
    public ReportKind Kind { get; init; }
    public required string Number { get; init; }
    public required string Title { get; init; }
    public required string Division { get; init; }
    public required string Agency { get; init; }
    public DateOnly FromDay { get; init; }
    public DateOnly ToDay { get; init; }
    public ReportState State { get; set; }

    /// <summary>The figures as they were when the report was made, so that its content does not change afterwards.</summary>
    public required SupervisionFigures Figures { get; set; }
    public required List<ReportSection> Sections { get; set; }
    public required string MadeBy { get; init; }
    public required string MadeByName { get; init; }

    /// <summary>When its figures were counted.</summary>
    public DateTimeOffset MadeAt { get; set; }

    /// <summary>Who submitted it last; null while it never was.</summary>
    public string? SubmittedBy { get; set; }

    /// <summary>When the report entered its current state.</summary>
    public DateTimeOffset StandsSince { get; set; }
    public string? ApprovedByName { get; set; }
    public DateTimeOffset? ApprovedAt { get; set; }
    public DateTimeOffset? SentAt { get; set; }
    public string? DocxSha256 { get; set; }

    public static string GetKindName(ReportKind kind) =>
        kind switch
        {
            ReportKind.Daily => "日预警",
            ReportKind.Weekly => "周研判",
            _ => "月通报",
        };

    /// <summary>Its figures were counted before its period had ended.</summary>
    public bool IsPartial() => BeijingTime.DayOf(MadeAt) <= ToDay;

    /// <summary>Its title, which says so if it covers only a part of its period.</summary>
    public string GetDisplayTitle() => IsPartial() ? $"{Title}（截至{BeijingTime.InChinese(BeijingTime.DayOf(MadeAt))}，数据不全）" : Title;

    /// <summary>Refuses to pass on a partial report; null if its figures cover the whole period.</summary>
    public Refusal? CheckComplete() =>
        IsPartial()
            ? Refusal.Of(
                "report-partial",
                $"该报告统计于本期结束之前，数据不全。请在{BeijingTime.InChinese(ToDay.AddDays(1))}或以后"
                    + State switch
                    {
                        ReportState.Draft => "点击“重新统计”。",
                        ReportState.Submitted => "退回修改，并重新统计。",
                        _ => "点击列表上方的“编制报告”，重新编制该期。",
                    }
            )
            : null;

    /// <summary>The people responsible for its text, who therefore may not approve it.</summary>
    public IReadOnlyList<string> Writers => SubmittedBy is { } by && by != MadeBy ? [MadeBy, by] : [MadeBy];

    InboxSummary IStateful.DescribeForInbox() =>
        new("report", "报告", $"{Number} {Title}", MadeByName, State.InChinese(), $"/reports/{Id}", [.. InboxEntries()]);

    private IEnumerable<InboxEntry> InboxEntries()
    {
        var writerEntry = new InboxEntry("修改并提交审批", StandsSince) { Permission = Permission.WriteReports, Act = "submit" };
        switch (State)
        {
            case ReportState.Draft:
                yield return writerEntry;
                if (SubmittedBy is not null)
                    yield return writerEntry with
                    {
                        Box = InboxBox.Returned,
                    };
                break;
            case ReportState.Submitted:
                yield return new InboxEntry("审批", StandsSince) { Permission = Permission.ApproveReports, Except = Writers };
                break;
            case ReportState.Approved:
                yield return writerEntry with
                {
                    Step = "发送",
                    Act = "send",
                };
                break;
            case ReportState.Sent:
                yield return new InboxEntry("阅读", StandsSince)
                {
                    Permission = Permission.ReadReports,
                    Box = InboxBox.Forwarded,
                    ShowsUntil = StandsSince.AddDays(7),
                };
                break;
        }
    }
}

/// <summary>The archived DOCX.</summary>
internal sealed class ReportFile
{
    public required string ReportId { get; init; }
    public required byte[] Docx { get; init; }
}

/// <summary>The days of a report.</summary>
internal static class ReportPeriod
{
    /// <summary>First and last day of the period that contains a day.</summary>
    public static (DateOnly From, DateOnly To) GetRange(ReportKind kind, DateOnly day) =>
        kind is ReportKind.Daily ? (day, day) : (kind is ReportKind.Weekly ? Rhythm.Week : Rhythm.Month).PeriodContaining(day);

    public static string FormatTitle(ReportKind kind, string area, DateOnly from, DateOnly to) =>
        kind switch
        {
            ReportKind.Daily => $"{area}污染源自动监控日预警（{BeijingTime.InChinese(from)}）",
            ReportKind.Weekly => $"{area}污染源自动监控周研判（{BeijingTime.InChinese(from)}至{BeijingTime.InChinese(to)}）",
            _ => $"{area}污染源自动监控月通报（{from.Year}年{from.Month}月）",
        };

    public static string FormatNumber(ReportKind kind, string prefix, DateOnly from)
    {
        // A week belongs to the year of its Thursday (ISO 8601).
        var thursday = from.AddDays(3);
        var (year, count) = kind switch
        {
            ReportKind.Daily => (from.Year, from.DayOfYear),
            ReportKind.Weekly => (thursday.Year, (thursday.DayOfYear + 6) / 7),
            _ => (from.Year, from.Month),
        };
        return $"{prefix}{Report.GetKindName(kind)}〔{year}〕{count}号";
    }
}
