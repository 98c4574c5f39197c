using Qingjian.Insight.Counting;

namespace Qingjian.Insight.Reports;

/// <summary>Counts a period and drafts the text of its report.</summary>
internal sealed class DraftReport(InsightDb db, ISupervisionFigures figures, IDivisions divisions, AreaOffices offices)
{
    /// <summary>Creates the draft for the period that contains a day, without saving it.</summary>
    public async Task<Report> CreateDraft(ReportKind kind, string division, DateOnly day, CancellationToken ct)
    {
        var (from, to) = ReportPeriod.GetRange(kind, day);
        var agency = await offices.FindOffice(division, ct);
        var area = divisions.NameOf(division);
        var (counted, sections) = await Count(kind, division, from, to, ct);
        return new Report
        {
            Id = NewId.Make(),
            Kind = kind,
            Number = ReportPeriod.FormatNumber(kind, agency?.DocumentPrefix ?? area, from),
            Title = ReportPeriod.FormatTitle(kind, area, from, to),
            Division = division,
            Agency = await offices.FindOfficeName(division, ct),
            FromDay = from,
            ToDay = to,
            Figures = counted,
            Sections = sections,
            MadeBy = db.Caller.PersonId,
            MadeByName = db.Caller.Name,
            MadeAt = db.Now,
            StandsSince = db.Now,
        };
    }

    /// <summary>The figures of a period, and the text generated from them.</summary>
    public async Task<(SupervisionFigures Figures, List<ReportSection> Sections)> Count(
        ReportKind kind,
        string division,
        DateOnly from,
        DateOnly to,
        CancellationToken ct
    )
    {
        var counted = await figures.Count(division, from, to, ct);
        var (beforeFrom, beforeTo) = ReportPeriod.GetRange(kind, from.AddDays(-1));
        return (
            counted,
            ReportWords.DraftSections(kind, divisions.NameOf(division), from, to, counted, await figures.Count(division, beforeFrom, beforeTo, ct))
        );
    }
}

/// <summary>Which reports are drafted automatically (configuration section <c>Reports</c>).</summary>
public sealed class ReportOptions
{
    /// <summary>Division codes for which the period that has just ended is drafted; none by default.</summary>
    public string[] Divisions { get; set; } = [];
}

/// <summary>Drafts yesterday, last week and last month for the areas of the settings, once each. A person reads, edits and submits.</summary>
[Job("起草日报、周报和月报")]
internal sealed class DraftDueReports(InsightDb db, DraftReport draft, IOptions<ReportOptions> options, Workflow<Report> workflow) : IRecurringJob
{
    public async Task Run(CancellationToken ct)
    {
        var today = db.Today;
        foreach (var division in options.Value.Divisions)
        foreach (var kind in Enum.GetValues<ReportKind>())
        {
            var previousStart = ReportPeriod.GetRange(kind, ReportPeriod.GetRange(kind, today).From.AddDays(-1)).From;
            if (await db.Reports.FirstOrDefaultAsync(r => r.Kind == kind && r.Division == division && r.FromDay == previousStart, ct) is { } existing)
            {
                if (await IsUntouched(existing, ct))
                    await RefreshDraft(existing, ct);
                continue;
            }
            var report = await draft.CreateDraft(kind, division, previousStart, ct);
            db.Reports.Add(report);
            await workflow.Commit(report, workflow.BeginCreate(report, "make", "到期自动编制草稿", ct));
        }
    }

    private async Task<bool> IsUntouched(Report report, CancellationToken ct) =>
        report.State == ReportState.Draft && !await db.Steps.AnyAsync(step => step.ObjectId == report.Id && step.PersonId != Caller.System.PersonId, ct);

    private async Task RefreshDraft(Report report, CancellationToken ct)
    {
        var (counted, sections) = await draft.Count(report.Kind, report.Division, report.FromDay, report.ToDay, ct);
        if (!sections.SequenceEqual(report.Sections))
            await workflow.Run<FollowData, FollowData.Counted>(report, new(counted, sections), ct);
    }
}
