using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.Extensions.FileProviders;
using Microsoft.Extensions.Primitives;

namespace Qingjian.Host;

/// <summary>All endpoints, built on first use and cached. The framework would rebuild them for each consumer, which takes seconds each time.</summary>
internal sealed class BuiltEndpoints(EndpointDataSource[] mapped) : EndpointDataSource
{
    private readonly Lazy<Endpoint[]> built = new(() => [.. mapped.SelectMany(source => source.Endpoints)]);

    public override IReadOnlyList<Endpoint> Endpoints => built.Value;

    public override IChangeToken GetChangeToken() => NullChangeToken.Singleton;

    /// <summary>Replaces all endpoint sources mapped so far with a single cached source.</summary>
    public static void ReplaceDataSources(IEndpointRouteBuilder app)
    {
        var all = new BuiltEndpoints([.. app.DataSources]);
        app.DataSources.Clear();
        app.DataSources.Add(all);
    }

    /// <exception cref="InvalidOperationException">An endpoint does not say who may call it, or would answer a refusal with 200.</exception>
    public static void DemandAccessRules(EndpointDataSource all)
    {
        var withoutRule = all.Endpoints.OfType<RouteEndpoint>().Where(e => e.Metadata.GetMetadata<AccessRule>() is null).Select(e => e.DisplayName).ToList();
        if (withoutRule.Count > 0)
            throw new InvalidOperationException($"Endpoints that do not say who may call them: {string.Join(", ", withoutRule)}");
        var unconverted = all
            .Endpoints.Where(e => e.Metadata.GetOrderedMetadata<IProducesResponseTypeMetadata>().Any(answer => CanRefuse(answer.Type)))
            .ToList();
        if (unconverted.Count > 0)
            throw new InvalidOperationException($"Map these endpoints on a route group, which converts their refusals: {string.Join(", ", unconverted)}");

        static bool CanRefuse(Type? type) =>
            type == typeof(Refusal) || (type is { IsGenericType: true } && type.GetGenericTypeDefinition() == typeof(Outcome<>));
    }
}
