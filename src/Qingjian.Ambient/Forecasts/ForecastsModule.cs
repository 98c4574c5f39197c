using Qingjian.Platform.Core.Datasets;
using Qingjian.Platform.Core.Law;
using Qingjian.Platform.Core.Undo;
using Qingjian.Platform.Files.EvidenceLog;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Ambient.Forecasts;

/// <summary>预报: official forecasts of air quality, their scores, and the reminders that follow from them.</summary>
internal static class ForecastsModule
{
    public static IServiceCollection AddForecasts(this IServiceCollection services) =>
        services
            .AddSingleton(all => new LawTable<WarningLevels>(all.GetRequiredService<IOptions<StorageOptions>>().Value, "pollution-warnings"))
            .AddSingleton(all => new LawTable<ForecastRules>(all.GetRequiredService<IOptions<StorageOptions>>().Value, "forecast-evaluation"))
            .AddSingleton(new KindWord(Forecast.Type, "预报"))
            .AddSingleton<Grading>()
            .AddScoped<IDataset, ForecastSet>()
            .AddWorkflow<AmbientDb, ForecastWarning>(ForecastWarningStateMachine.Table)
            .Corrects<ForecastWarning>(it => it.NotCorrected("提醒根据预报生成，没有人工填写的内容。").WithdrawnBy("weigh"))
            .AddScoped<ForecastReader>()
            .AddScoped<OfficialOutlook>()
            .AddScoped<CompareForecasts>()
            .AddScoped<IImportKind, ImportOfficialForecasts>()
            .AddScoped<UndoRule, UndoOfficialForecasts>()
            .AddWorkflow<AmbientDb, OfficialForecast>(OfficialForecastStateMachine.Table)
            .Corrects<OfficialForecast>(it => it.CorrectedBy("revise").WithdrawnBy("withdraw"))
            .AddRecurring<WatchOfficialForecasts>(WatchOfficialForecasts.Every);

    public static void MapForecasts(this ModelBuilder model)
    {
        model.Entity<OfficialForecast>().Property(f => f.Wordings).AsJson();
        model.Entity<Forecast>(forecast =>
        {
            forecast.Property(f => f.SiteIds).AsJson();
            forecast.Property(f => f.Curves).AsJson();
            forecast.Property(f => f.Days).AsJson();
            forecast.Property(f => f.Checks).AsJson();
        });
    }

    public static void MapForecasts(this IEndpointRouteBuilder app)
    {
        var forecasts = app.MapGroup("/api/forecasts").WithTags("forecasts");
        ListForecasts.Map(forecasts);
        forecasts.MapGet("/comparison", CompareForecasts.Handle).Requires(Permission.ReadReports).WithSummary("正式预报与实况对照");
        forecasts.MapGet("/outlook", ReadOutlook).Requires(Permission.ReadReports).WithSummary("现行的正式预报");
        forecasts.MapGet("/{id}", ReadForecast.Handle).Requires(Permission.ReadReports).WithSummary("预报详情");
        app.MapGroup("/api/forecast-warnings").WithTags("forecasts").MapWorkflow(ForecastWarningStateMachine.Table, ForecastWarningStateMachine.Definition);
        var official = app.MapGroup("/api/official-forecasts").WithTags("forecasts");
        official.MapPost("/", EnterOfficialForecast.Handle).Requires(Permission.WriteReports).WithSummary("录入正式预报");
        official.MapWorkflow(OfficialForecastStateMachine.Table, OfficialForecastStateMachine.Definition);
        app.MapGroup("/api").MapGet("/screen/forecast", ReadOutlook).Requires(Permission.ReadDuty).WithTags("screen").WithSummary("驾驶舱：空气质量预报");
    }

    private static Task<List<OfficialOutlook.Area>> ReadOutlook(OfficialOutlook outlook, CancellationToken ct) => outlook.LoadCurrent(ct);
}
