using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Workflows;

namespace Qingjian.Platform.Core.Bulk;

/// <summary>Finds the route of an action among the endpoints of the program.</summary>
internal sealed class ActionRoutes(EndpointDataSource endpoints)
{
    private readonly Lazy<ILookup<object, RouteEndpoint>> routes = new(() =>
        (
            from endpoint in endpoints.Endpoints.OfType<RouteEndpoint>()
            let act = endpoint.Metadata.GetMetadata<RouteOfRow>()
            where act is not null && endpoint.RoutePattern.Parameters.Count == 1
            select (act.Row, endpoint)
        ).ToLookup(each => each.Row, each => each.endpoint)
    );

    /// <summary>The route pattern with <c>{id}</c> at which this caller takes the action; null where the action has no such route.</summary>
    public string? FindRoute(object row, Caller caller) =>
        routes
            .Value[row]
            .OrderByDescending(endpoint => endpoint.Metadata.GetMetadata<AccessRule>()?.Permission is { } permission && caller.May(permission))
            .FirstOrDefault()
            ?.RoutePattern.RawText;
}
