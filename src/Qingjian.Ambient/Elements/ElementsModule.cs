namespace Qingjian.Ambient.Elements;

/// <summary>声土壤生态: the evaluation of all elements but air and surface water.</summary>
internal static class ElementsModule
{
    public static IServiceCollection AddElements(this IServiceCollection services) => services.AddSingleton<AssessNoise>().AddSingleton<AssessSamples>();

    public static void MapElements(this IEndpointRouteBuilder app) =>
        app.MapGroup("/api")
            .MapGet("/elements", ShowElement.Handle)
            .Requires(Permission.ReadReports)
            .WithTags("sites")
            .WithSummary("声、土壤、生态点位的监测情况");
}
