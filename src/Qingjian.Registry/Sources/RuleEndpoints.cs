using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Sources;

/// <summary>Factors and standards that forms offer.</summary>
internal static class RuleEndpoints
{
    public static void Map(IEndpointRouteBuilder app)
    {
        app.MapGroup("/api")
            .MapGet("/factors", Ok<IReadOnlyList<KnownFactor>> (ISourceRules rules) => TypedResults.Ok(rules.Factors))
            .Requires(Permission.SignedIn)
            .WithTags("sources")
            .WithSummary("监测因子目录");
        app.MapGroup("/api")
            .MapGet("/standards", Ok<IReadOnlyList<KnownStandard>> (ISourceRules rules, TimeProvider clock, DateOnly? day) =>
                TypedResults.Ok(rules.StandardsOn(day ?? BeijingTime.DayOf(clock.GetUtcNow())))
            )
            .Requires(Permission.SignedIn)
            .WithTags("sources")
            .WithSummary("排放标准目录");
    }
}
