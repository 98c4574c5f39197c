using Qingjian.Ambient.Appraisal.Audits;
using Qingjian.Ambient.Appraisal.Plans;
using Qingjian.Ambient.Appraisal.Rounds;
using Qingjian.Ambient.Appraisal.Scores;

namespace Qingjian.Ambient.Appraisal;

/// <summary>监测绩效评估: plans, blind samples and audits, and the score sheet calculated from them.</summary>
internal static class AppraisalModule
{
    public static IServiceCollection AddAppraisal(this IServiceCollection services) =>
        services
            .AddSingleton<AppraisalLaw>()
            .AddScoped<PlanCompletion>()
            .AddScoped<ScoreCounties>()
            .AddWorkflow<AmbientDb, MonitoringPlan>(MonitoringPlanStateMachine.Table)
            .Corrects<MonitoringPlan>(it =>
                it.CorrectedBy("plan-site", "drop-site", "send-back").NotWithdrawn("一个地区一年只有一份方案；如有误，请退回修改。")
            )
            .AddWorkflow<AmbientDb, BlindRound>(BlindRoundStateMachine.Table)
            .Corrects<BlindRound>(it =>
                it.RequiresAny(Permission.WriteReports)
                    .NotFor((x, caller) => !caller.Is(x.OrganiserId), "盲样考核由组织者更正。")
                    .Field(x => x.Title)
                    .FieldOnceSet(x => x.DueAt)
                    .OnlyWhile(x => x.State == BlindRoundState.Open)
                    .NotCorrected("标准值和允许误差在发样时确定，事后不得修改；如填写有误，请作废重发。")
                    .WithdrawnBy("void")
            )
            .AddWorkflow<AmbientDb, StationAudit>(StationAuditStateMachine.Table)
            .Corrects<StationAudit>(it =>
                it.RequiresAny(Permission.WriteReports)
                    .NotFor((x, caller) => !caller.Is(x.AuditorId), "核查的内容由核查人更正。")
                    .Field(x => x.Scope)
                    .Field(x => x.Day)
                    .MustMeet([
                        new("correction-value", "核查不晚于登记日期", "", x => x.Day > BeijingTime.DayOf(x.BegunAt) ? "核查日期不能晚于登记日期。" : null),
                    ])
                    .NeedsApprovalWhen(x => x.State != StationAuditState.Auditing, "已经反馈给监测站")
                    .WithdrawnBy("cancel")
            )
            .AddWorkflow<AmbientDb, YearAppraisal>(YearAppraisalStateMachine.Table)
            .Corrects<YearAppraisal>(it => it.NotCorrected("得分根据记录计算。请先更正相应记录，撤回后重新提交。").WithdrawnBy("withdraw"))
            .AddAttachments<AmbientDb, StationAudit>(nameof(StationAudit.Mendings), Permission.ReadReports);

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
        plans.MapPost("/", BeginMonitoringPlan.Handle).Requires(Permission.WriteReports).WithSummary("编制监测方案");
        plans.MapGet("/{id}/completion", ReadPlanCompletion.Handle).Requires(Permission.ReadReports).WithSummary("监测方案的完成情况");
        plans.MapWorkflow(MonitoringPlanStateMachine.Table, ListMonitoringPlans.Definition);

        var rounds = app.MapGroup("/api/blind-rounds").WithTags("appraisal");
        rounds.MapPost("/", SendBlindSamples.Handle).Requires(Permission.WriteReports).WithSummary("发放盲样");
        rounds.MapWorkflow(BlindRoundStateMachine.Table, ListBlindRounds.Definition);

        var audits = app.MapGroup("/api/station-audits").WithTags("appraisal");
        audits.MapPost("/", BeginStationAudit.Handle).Requires(Permission.WriteReports).WithSummary("发起监测站质量核查");
        audits.MapWorkflow(StationAuditStateMachine.Table, ListStationAudits.Definition);

        var appraisals = app.MapGroup("/api/monitoring-appraisals").WithTags("appraisal");
        ReadCountyScores.Map(appraisals);
        appraisals.MapPost("/", SubmitAppraisal.Handle).Requires(Permission.WriteReports).WithSummary("提交监测绩效评估");
        appraisals.MapWorkflow(YearAppraisalStateMachine.Table, ListYearAppraisals.Definition);
    }
}
