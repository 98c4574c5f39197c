using Qingjian.Platform.Messaging.Messages;

namespace Qingjian.Ambient.Ranking;

/// <summary>通报、排名、预警: targets, the ranks of counties, and the bulletin that makes them public.</summary>
internal static class RankingModule
{
    public static IServiceCollection AddRanking(this IServiceCollection services)
    {
        services.AddSingleton<AirTracking>().AddSingleton<WaterTracking>().AddScoped<TrackTargets>().AddScoped<RankCounties>();
        services.AddMessageKind(IssueBulletin.WarnedMessageKind, "环境质量预警通报", "环境质量预警");
        return services
            .AddWorkflow<AmbientDb, QualityBulletin>(BulletinStateMachine.Table)
            .Corrects<QualityBulletin>(it => it.CorrectedBy("edit", "recount", "send-back").WithdrawnBy("drop", "withdraw"));
    }

    public static void MapRanking(this ModelBuilder model)
    {
        model.Entity<QualityTarget>();
        model.Entity<QualityBulletin>().Property(row => row.Figures).AsJson();
    }

    public static void MapRanking(this IEndpointRouteBuilder app)
    {
        var all = app.MapGroup("/api").WithTags("ambient-quality");
        all.MapGet("/quality-ranks", (string? division, string? period, bool? keepDust, RankCounties ranks, CancellationToken ct) =>
                ranks.Read(division, period, keepDust is true, ct)
            )
            .Requires(Permission.ReadReports)
            .WithSummary("环境质量排名");
        all.MapGet("/quality-ranks/export", ExportRanks.Handle).Requires(Permission.ReadReports);
        all.MapGet("/quality-targets", (string? division, int? year, TrackTargets targets, CancellationToken ct) => targets.Read(division, year, ct))
            .Requires(Permission.ReadReports)
            .WithSummary("环境质量目标的完成情况");
        all.MapGet("/quality-targets/export", ExportTargets.Handle).Requires(Permission.ReadReports);
        all.MapPost("/quality-targets/air", SetTarget.SetAirTarget).Requires(Permission.ApproveReports).WithSummary("设定空气质量目标");
        all.MapPost("/quality-targets/water", SetTarget.SetWaterTarget).Requires(Permission.ApproveReports).WithSummary("设定水质目标");
        var bulletins = all.MapGroup("/quality-bulletins");
        bulletins.MapPost("/", DraftBulletin.Handle).Requires(Permission.WriteReports).WithSummary("起草环境质量通报");
        ListBulletins.Map(bulletins);
        bulletins.MapWorkflow(BulletinStateMachine.Table);
        PublicBulletins.Map(app.MapGroup("/api/public/quality-bulletins").WithTags("public"));
    }
}
