using Qingjian.Insight.Counting;

namespace Qingjian.Insight.Yearly;

/// <summary>Renames a report to the office of its own area. The approved file contains the old name, so the report becomes a draft and has to be approved
/// again.</summary>
internal sealed class RenameYearly(InsightDb db) : EntityAction<YearlyReport, string>
{
    public override async Task<Refusal?> Execute(YearlyReport entity, string ask, UnitOfWork work)
    {
        if (entity.PublishedOn is not null)
            await WithdrawYearly.TakeDown(entity, db, work.Cancellation);
        work.WithReason($"年报只统计了本地区，但署名为{entity.Agency}。已改为{ask}，请重新提交批准。");
        entity.Agency = ask;
        return null;
    }
}

/// <summary>Finds the stored reports of a county that carry the name of the bureau above it.</summary>
[Job("核对年报的编制机关")]
internal sealed class RenameCountyReports(InsightDb db, IAgencies agencies, AreaOffices offices, Workflow<YearlyReport> workflow) : IRecurringJob
{
    public async Task Run(CancellationToken ct)
    {
        foreach (
            var report in await db.Set<YearlyReport>()
                .Select(one => new
                {
                    one.Id,
                    one.Division,
                    one.Agency,
                })
                .ToListAsync(ct)
        )
        {
            if (
                await agencies.FindForDivision(report.Division, ct) is not { } parentAgency
                || parentAgency.Division == report.Division
                || parentAgency.Name != report.Agency
            )
                continue;
            var ownOfficeName = await offices.FindOfficeName(report.Division, ct);
            await workflow.RunOnEach<RenameYearly, string>([report.Id], one => one.Agency == ownOfficeName ? null : ownOfficeName, ct);
        }
    }
}
