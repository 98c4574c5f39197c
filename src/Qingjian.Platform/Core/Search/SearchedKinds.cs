using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Lists;
using Qingjian.Platform.Core.Workflows;

namespace Qingjian.Platform.Core.Search;

/// <summary>A list that the global search queries.</summary>
/// <param name="Life">The store of the list's entities; null for a list that only holds additional numbers.</param>
/// <param name="Path">Its route.</param>
/// <param name="Reads">Permission needed to read the list.</param>
/// <param name="List">How the list is queried.</param>
/// <param name="HasFile">The same permission allows reading a single entity below that route.</param>
internal sealed record SearchedKind(EntityStore? Life, string Path, Permission Reads, SearchedList List, bool HasFile)
{
    /// <summary>The entity type has no list that could be queried (<see cref="SearchedByTitle"/>).</summary>
    public bool ByTitle { get; init; }
}

/// <summary>The lists of entities with a state machine, as found in the routes.</summary>
internal sealed class SearchedKinds(EndpointDataSource endpoints, IEnumerable<EntityStore> stores)
{
    private readonly Lazy<List<SearchedKind>> all = new(() => ReadFromRoutes(endpoints, stores));

    public IReadOnlyList<SearchedKind> All => all.Value;

    /// <summary>For each entity type, the main list among those that the caller may read: the list below whose route single entities are read.</summary>
    public IEnumerable<SearchedKind> ListReadable(Caller caller) => All.Where(kind => caller.May(kind.Reads)).DistinctBy(kind => kind.List.Thing);

    private static List<SearchedKind> ReadFromRoutes(EndpointDataSource endpoints, IEnumerable<EntityStore> stores)
    {
        var getRoutes = (
            from endpoint in endpoints.Endpoints.OfType<RouteEndpoint>()
            where endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods.Contains(HttpMethods.Get) == true
            let duty = endpoint.Metadata.GetMetadata<AccessRule>()?.Permission
            where duty is not null
            select (Path: endpoint.RoutePattern.RawText!.TrimEnd('/'), Duty: duty.Value, endpoint.Metadata)
        ).ToList();
        var knownRoutes = getRoutes.Select(route => (route.Path, route.Duty)).ToHashSet();
        List<SearchedKind> kinds =
        [
            .. from route in getRoutes
            let list = route.Metadata.GetMetadata<Searchable>()?.Make()
            let path = route.Path.Replace("/{id}", "", StringComparison.Ordinal)
            where list is not null && !path.Contains('{', StringComparison.Ordinal) && (path == route.Path || route.Path == $"{path}/{{id}}")
            let store = stores.FirstOrDefault(store => store.EntityType == list.Thing)
            where store is not null || list.OtherNumbers
            let hasFile = knownRoutes.Contains(($"{path}/{{id}}", route.Duty))
            orderby hasFile descending, route.Path.Length
            select new SearchedKind(store, path, route.Duty, list, hasFile) { ByTitle = path != route.Path },
        ];
        return kinds.FindAll(kind => !kind.ByTitle || !kinds.Exists(other => !other.ByTitle && other.List.Thing == kind.List.Thing));
    }
}
