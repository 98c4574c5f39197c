using Qingjian.Ambient.Appraisal.Audits;
using Qingjian.Ambient.Appraisal.Plans;
using Qingjian.Ambient.Appraisal.Rounds;
using Qingjian.Ambient.Appraisal.Scores;

namespace Qingjian.Ambient.Appraisal;

/// <summary>监测绩效评估: plans, blind samples and audits, and the score sheet that is made of them.</summary>
internal static class AppraisalModule
{
    public static IServiceCollection AddAppraisal(this IServiceCollection services) =>
        services
            .AddSingleton<AppraisalLaw>()
            .AddScoped<PlanCompletion>()
            .AddScoped<ScoreCounties>()
            .AddLife<AmbientDb, MonitoringPlan>(MonitoringPlanLife.Table)
            .AddLife<AmbientDb, BlindRound>(BlindRoundLife.Table)
            .AddLife<AmbientDb, StationAudit>(StationAuditLife.Table)
            .AddLife<AmbientDb, YearAppraisal>(YearAppraisalLife.Table)
            .AddAttachments<AmbientDb, StationAudit>(nameof(StationAudit.Mendings), Duty.ReadReports);

    public static void MapAppraisal(this ModelBuilder model)
    {
        model.Entity<MonitoringPlan>().Property(plan => plan.Lines).AsJson();
        model.Entity<BlindRound>().Property(round => round.Answers).AsJson();
        model.Entity<StationAudit>().Property(audit => audit.Capability).AsJson();
        model.Entity<StationAudit>().Property(audit => audit.Findings).AsJson();
        model.Entity<StationAudit>().Property(audit => audit.Mendings).AsJson();
        model.Entity<YearAppraisal>().Property(appraisal => appraisal.Sheet).AsJson();
    }

    public static void MapAppraisal(this IEndpointRouteBuilder app)
    {
        var plans = app.MapGroup("/api/monitoring-plans").WithTags("appraisal");
        plans.MapPost("/", BeginMonitoringPlan.Handle).Requires(Duty.WriteReports);
        plans.MapGet("/{id}/completion", ReadPlanCompletion.Handle).Requires(Duty.ReadReports);
        plans.MapLife(MonitoringPlanLife.Table, ListMonitoringPlans.Register);

        var rounds = app.MapGroup("/api/blind-rounds").WithTags("appraisal");
        rounds.MapPost("/", SendBlindSamples.Handle).Requires(Duty.WriteReports);
        rounds.MapLife(BlindRoundLife.Table, ListBlindRounds.Register);

        var audits = app.MapGroup("/api/station-audits").WithTags("appraisal");
        audits.MapPost("/", BeginStationAudit.Handle).Requires(Duty.WriteReports);
        audits.MapLife(StationAuditLife.Table, ListStationAudits.Register);

        var appraisals = app.MapGroup("/api/monitoring-appraisals").WithTags("appraisal");
        ReadCountyScores.Map(appraisals);
        appraisals.MapPost("/", SubmitAppraisal.Handle).Requires(Duty.WriteReports);
        appraisals.MapLife(YearAppraisalLife.Table, ListYearAppraisals.Register);
    }
}
