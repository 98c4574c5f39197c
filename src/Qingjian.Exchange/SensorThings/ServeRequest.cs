using Qingjian.Exchange.SensorThings.Model;
using Qingjian.Exchange.SensorThings.Queries;
using Qingjian.Exchange.SensorThings.Responses;
using Qingjian.Exchange.Series;

namespace Qingjian.Exchange.SensorThings;

/// <summary>OGC SensorThings API 1.1, part 1 (OGC 18-088), for reading.</summary>
internal static class ServeRequest
{
    public const string Root = "/api/sta/v1.1";

    private static readonly string[] ConformanceClasses = ["datamodel", "resource-path/resource-path-to-entities", "request-data", "data-array/data-array"];

    public static async Task<IResult> Handle(
        string? path,
        HttpRequest request,
        Places places,
        SeriesReader reader,
        IOptions<SensorThingsOptions> limits,
        TimeProvider clock,
        CancellationToken ct
    )
    {
        try
        {
            if (!HttpMethods.IsGet(request.Method) && !HttpMethods.IsHead(request.Method))
                throw UnansweredException.Unsupported("写入，数据只能读取");
            var root = $"{request.Scheme}://{request.Host}{request.PathBase}{Root}";
            var segments = Tokens.Split(path ?? "", '/').FindAll(segment => segment.Length > 0);
            if (segments.Count == 0)
                return Json(ServiceRoot(root));
            var options = request.Query.SelectMany(option => option.Value.Select(text => (Name: option.Key, Text: text ?? ""))).ToList();
            var placeId = FindSinglePlaceId(segments[0], $"{path} {string.Join(' ', options)}");
            var network = new Network([.. await places.ListOutlets(placeId, ct), .. await places.ListSites(placeId, ct)]);
            using var effort = new RequestBudget(limits.Value, ct);
            var finder = new Finder(network, new ObservationScan(reader, effort), effort);
            var resource = await Resource.Resolve(segments, network, finder);
            var query = new Query(resource.Set, resource.One is null, options, clock.GetUtcNow().ToOffset(BeijingTime.Offset));
            return await Answer(resource, query, $"{root}{new PathString($"/{path}")}", new Presenter(root, network, finder, effort));
        }
        catch (UnansweredException refused)
        {
            return refused.Why.WithStatus(refused.Status).ToProblem();
        }
    }

    private static object ServiceRoot(string root) =>
        new
        {
            serverSettings = new { conformance = ConformanceClasses.Select(name => $"http://www.opengis.net/spec/iot_sensing/1.1/req/{name}") },
            value = SensingEntities.Sets.Select(set => new { name = set.Name, url = $"{root}/{set.Name}" }),
        };

    // An id begins with that of its place, and only the streams of an observed property lead from one place to others.
    private static string? FindSinglePlaceId(string first, string asked)
    {
        var reachesOtherPlaces = asked.Split("ObservedPropert", 2) is [_, var behind] && behind.Contains("Datastreams", StringComparison.Ordinal);
        return Resource.FirstSet(first) != SensingEntities.ObservedProperties && !reachesOtherPlaces && Tokens.SplitBrackets(first).Within is { } id
            ? Tokens.Unquote(id).Split('.')[0]
            : null;
    }

    private static async Task<IResult> Answer(Resource resource, Query query, string address, Presenter presenter)
    {
        if (resource.Rest.Count > 0 && (query.Select is not null || query.Expand.Count > 0 || query.AsArray))
            throw UnansweredException.BadRequest("属性和 $ref 不能与 $select、$expand、$resultFormat 同用");
        return resource switch
        {
            { One: null, Rest: [] or ["$ref"] } => Json(await presenter.PresentCollection(address, resource.Among, query, references: resource.Rest.Count > 0)),
            { One: null } => throw UnansweredException.BadRequest($"{resource.Set.Name} 是集合，要先在括号中写明是哪一个"),
            { One: { } entity, Rest: [] } => Json(await presenter.PresentEntity(entity, query)),
            { One: { } entity, Rest: ["$ref"] } => Json(presenter.PresentReference(resource.Set, entity)),
            { Rest: [_, .., "$value"] } => resource.ValueAt(resource.Rest[..^1]) switch
            {
                null => TypedResults.NoContent(),
                var value => TypedResults.Text(value as string ?? JsonSerializer.Serialize(value, StoredJson.Options), "text/plain; charset=utf-8"),
            },
            _ => resource.ValueAt(resource.Rest) is { } value ? Json(new Dictionary<string, object> { [resource.Rest[^1]] = value }) : TypedResults.NoContent(),
        };
    }

    private static JsonHttpResult<object> Json(object answer) => TypedResults.Json(answer, StoredJson.Options);
}
