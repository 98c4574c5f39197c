namespace Qingjian.Ambient.Emissions;

/// <summary>Registers the comparison of emissions with environmental quality.</summary>
internal static class EmissionsModule
{
    public static IServiceCollection AddEmissions(this IServiceCollection services) => services.AddScoped<CompareEmissions>();

    public static void MapEmissions(this IEndpointRouteBuilder app)
    {
        var all = app.MapGroup("/api").WithTags("ambient-quality");
        all.MapGet("/emissions", ([AsParameters] CompareEmissions.Asked asked, CompareEmissions compare, CancellationToken ct) => compare.Read(asked, ct))
            .Requires(Permission.ReadReports)
            .WithSummary("逐月对比排放量与环境质量");
        all.MapGet("/emissions/export", ExportEmissions.Handle).Requires(Permission.ReadReports);
    }
}
