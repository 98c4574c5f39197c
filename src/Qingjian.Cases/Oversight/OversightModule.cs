using Qingjian.Platform.Messaging.Messages;

namespace Qingjian.Cases.Oversight;

/// <summary>执法稽查: a bureau looks at how an agency below it enforces.</summary>
internal static class OversightModule
{
    public static void AddOversight(this IServiceCollection services)
    {
        services.AddRows(ConfigureTables).AddScoped<AgencyWork>().AddRecurring<WatchFindings>(TimeSpan.FromHours(1));
        services
            .AddWorkflow<MattersDb, OversightRound>(OversightStateMachines.OfRound)
            .Corrects<OversightRound>(it =>
                it.RequiresAny(Permission.ScoreFiles)
                    .NotFor((x, caller) => !x.ByDivision.StartsWith(caller.Division, StringComparison.Ordinal), "稽查由组织机关更正。")
                    .NotWhen(x => x.State != OversightState.Planned, "已经抽取案卷，稽查的范围不能再修改。")
                    .Field(x => x.Subject)
                    .Field(x => x.FinishBy)
                    .CorrectedBy("send-back")
                    .WithdrawnBy("void")
            )
            .AddWorkflow<MattersDb, OversightFinding>(OversightStateMachines.OfFinding)
            .Corrects<OversightFinding>(it =>
                it.NotCorrected("问题写在稽查意见书中，被稽查单位据此整改。如记录有误，请撤销后重新记录。")
                    .CorrectedBy("assign", "send-back")
                    .WithdrawnBy("drop")
            )
            .AddAttachments<MattersDb, OversightFinding>(nameof(OversightFinding.Files), Permission.ReadCases);
        services.AddMessageKind(IssueOpinion.Notice, "稽查意见书下达", "稽查意见书").AddMessageKind(RemindOfFinding.Notice, "稽查整改逾期");
    }

    public static void MapOversight(this IEndpointRouteBuilder app)
    {
        var rounds = app.MapGroup("/api/oversights").WithTags("oversight");
        rounds.MapPost("/", PlanOversight.Handle).Requires(Permission.ScoreFiles).WithSummary("计划执法稽查");
        rounds.MapWorkflow(OversightStateMachines.OfRound, ListOversights.Definition);
        ReadOversight.Map(rounds);

        var findings = app.MapGroup("/api/oversight-findings").WithTags("oversight");
        ListFindings.Map(findings);
        findings.MapDetails<OversightFinding, ListFindings.Row>(Permission.ReadCases, ListFindings.Definition.ApplyView, ListFindings.Runs);
        findings.MapWorkflow(OversightStateMachines.OfFinding);
    }

    private static void ConfigureTables(ModelBuilder model)
    {
        model.Entity<OversightRound>(round =>
        {
            round.Property(each => each.Units).AsJson();
            round.Property(each => each.Team).AsJson();
            round.Property(each => each.Draw).AsJson();
        });
        model.Entity<OversightSample>().Property(each => each.Involved).AsJson();
        model.Entity<OversightFinding>(finding =>
        {
            finding.Property(each => each.Units).AsJson();
            finding.Property(each => each.Team).AsJson();
            finding.Property(each => each.Involved).AsJson();
            finding.Property(each => each.Files).AsJson();
        });
    }
}
