using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Ambient.Quality;

/// <summary>Evaluates air and river quality by the standards.</summary>
internal static class QualityModule
{
    public static IServiceCollection AddQuality(this IServiceCollection services)
    {
        services.AddSingleton<QualityLaw>().AddSingleton<AirEvaluation>().AddSingleton<WaterEvaluation>().AddSingleton<PublicQuality>();
        services.AddSingleton<RiverEvaluation>();
        services.AddScoped<QualityAreas>().AddScoped<SiteDays>().AddScoped<AirHours>().AddScoped<RiverSections>().AddScoped<ShowAir>().AddScoped<ShowWater>();
        services
            .AddScoped<AirScreening>()
            .AddScoped<SuspectMatters>()
            .AddSingleton<AreaAir>()
            .AddWorkflow<AmbientDb, DustPeriod>(DustPeriodStateMachine.Table)
            .Corrects<DustPeriod>(it => it.NotCorrected("如日期、范围或依据有误，请撤销扣除后重新登记。").WithdrawnBy("cancel"));
        return services.AddScoped<IDataset, AirDaySet>().AddScoped<IDataset, WaterMonthSet>().AddRecurring<KeepSiteDays>(KeepSiteDays.Every);
    }

    public static void MapQuality(this ModelBuilder model)
    {
        model.Entity<SiteDay>().HasKey(row => new { row.SiteId, row.Number });
        model.Entity<SiteDay>().Property(row => row.Means).AsJson();
        model.Entity<SiteDay>().Property(row => row.Suspects).AsJson();
        model.Entity<SuspectDecision>();
        model.Entity<DustPeriod>();
    }

    public static void MapQuality(this IEndpointRouteBuilder app)
    {
        ShowAir.Map(app.MapGroup("/api/air").WithTags("ambient-quality"));
        ShowWater.Map(app.MapGroup("/api/water").WithTags("ambient-quality"));
        var suspects = app.MapGroup("/api/site-suspects").WithTags("ambient-quality");
        ShowSuspects.Definition.Map<ShowSuspects.Filter>(suspects);
        suspects.MapGet("/{id}", ShowSuspects.ReadMatter).Requires(Permission.ReadReports).WithSummary("一个站点一种疑点的可疑数据");
        suspects.MapPost("/{id}/decide", DecideSuspects.Handle).Requires(Permission.ReviewData).WithSummary("确认可疑数据有效或者判为无效");
        suspects.MapPost("/{id}/undo", DecideSuspects.Undo).Requires(Permission.ReviewData).WithSummary("撤销对可疑数据的核实");
        var dust = app.MapGroup("/api/dust-periods").WithTags("ambient-quality");
        dust.MapPost("/", DeductDust.Handle).Requires(Permission.ReviewData).WithSummary("登记沙尘天气并扣除");
        dust.MapWorkflow(DustPeriodStateMachine.Table, DustPeriodStateMachine.Definition);
        PublicQuality.Map(app.MapGroup("/api/public/quality").WithTags("public"));
        app.MapGroup("/api").MapGet("/screen/quality", ScreenQuality.Handle).Requires(Permission.ReadDuty).WithTags("screen").WithSummary("驾驶舱：环境质量");
    }
}
