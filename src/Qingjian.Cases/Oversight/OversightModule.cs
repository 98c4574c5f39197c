using Qingjian.Platform.Messages;

namespace Qingjian.Cases.Oversight;

/// <summary>执法稽查: a bureau looks at how an agency below it enforces.</summary>
internal static class OversightModule
{
    public static void AddOversight(this IServiceCollection services)
    {
        services.AddRows(Tables).AddScoped<AgencyWork>().AddRecurring<WatchFindings>(TimeSpan.FromHours(1));
        services
            .AddLife<MattersDb, OversightRound>(OversightLives.OfRound)
            .AddLife<MattersDb, OversightFinding>(OversightLives.OfFinding)
            .AddAttachments<MattersDb, OversightFinding>(nameof(OversightFinding.Files), Duty.ReadCases);
        services.AddMessageKind(IssueOpinion.Notice, "稽查意见书下达", "稽查意见书").AddMessageKind(RemindOfFinding.Notice, "稽查整改逾期");
    }

    public static void MapOversight(this IEndpointRouteBuilder app)
    {
        var rounds = app.MapGroup("/api/oversights").WithTags("oversight");
        rounds.MapPost("/", PlanOversight.Handle).Requires(Duty.ScoreFiles);
        rounds.MapLife(OversightLives.OfRound, ListOversights.Register);
        ReadOversight.Map(rounds);

        var findings = app.MapGroup("/api/oversight-findings").WithTags("oversight");
        ListFindings.Map(findings);
        findings.MapFile<OversightFinding, ListFindings.Row>(Duty.ReadCases, ListFindings.Row.Of, ListFindings.Runs);
        findings.MapLife(OversightLives.OfFinding);
    }

    private static void Tables(ModelBuilder model)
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
