using Qingjian.Platform.Core.Undo;

namespace Qingjian.Ambient.Release;

/// <summary>部门比对 and 统一发布: where several departments measure one place, one figure is released.</summary>
internal static class ReleaseModule
{
    public static IServiceCollection AddRelease(this IServiceCollection services) =>
        services
            .AddSingleton<ToleranceLaw>()
            .AddScoped<ComparePlaces>()
            .AddScoped<UndoRule, UndoValues>()
            .AddWorkflow<AmbientDb, DataRelease>(ReleaseStateMachine.Table)
            .Corrects<DataRelease>(it => it.CorrectedBy("explain", "send-back").WithdrawnBy("drop", "withdraw"));

    public static void MapRelease(this ModelBuilder model)
    {
        model.Entity<DataRelease>().Property(release => release.Explanations).AsJson();
        model.Entity<DataRelease>().Property(release => release.Places).AsJson();
    }

    public static void MapRelease(this IEndpointRouteBuilder app)
    {
        app.MapGroup("/api")
            .MapGet("/site-differences", ShowDifferences.Handle)
            .Requires(Permission.ReadReports)
            .WithTags("data-releases")
            .WithSummary("部门间点位数据的比对");
        var releases = app.MapGroup("/api/data-releases").WithTags("data-releases");
        releases.MapPost("/", DraftRelease.Handle).Requires(Permission.WriteReports).WithSummary("起草一个月的统一发布");
        releases.MapGet("/{id}/lines", ListReleases.ListLines).Requires(Permission.ReadReports).WithSummary("统一发布的各项数据");
        releases.MapGet("/{id}/lines/export", ListReleases.Export).Requires(Permission.ReadReports);
        releases.MapWorkflow(ReleaseStateMachine.Table, ListReleases.Definition);
    }
}
