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
internal sealed class SearchedKinds(EndpointDataSource endpoints, IEnumerable<EntityStore> lives)
{
    private readonly Lazy<List<SearchedKind>> all = new(() => Read(endpoints, lives));

    public IReadOnlyList<SearchedKind> All => all.Value;

    /// <summary>For each entity type, the main list among those that the caller may read: the list below whose route single entities are read.</summary>
    public IEnumerable<SearchedKind> For(Caller caller) => All.Where(kind => caller.May(kind.Reads)).DistinctBy(kind => kind.List.Thing);

    private static List<SearchedKind> Read(EndpointDataSource endpoints, IEnumerable<EntityStore> lives)
    {
        var reads = (
            from endpoint in endpoints.Endpoints.OfType<RouteEndpoint>()
            where endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods.Contains(HttpMethods.Get) == true
            let duty = endpoint.Metadata.GetMetadata<AccessRule>()?.Permission
            where duty is not null
            select (Path: endpoint.RoutePattern.RawText!.TrimEnd('/'), Duty: duty.Value, endpoint.Metadata)
        ).ToList();
        var known = reads.Select(read => (read.Path, read.Duty)).ToHashSet();
        List<SearchedKind> kinds =
        [
            .. from read in reads
            let list = read.Metadata.GetMetadata<Searchable>()?.Make()
            let path = read.Path.Replace("/{id}", "", StringComparison.Ordinal)
            where list is not null && !path.Contains('{', StringComparison.Ordinal) && (path == read.Path || read.Path == $"{path}/{{id}}")
            let life = lives.FirstOrDefault(life => life.EntityType == list.Thing)
            where life is not null || list.OtherNumbers
            let hasFile = known.Contains(($"{path}/{{id}}", read.Duty))
            orderby hasFile descending, read.Path.Length
            select new SearchedKind(life, path, read.Duty, list, hasFile) { ByTitle = path != read.Path },
        ];
        return kinds.FindAll(kind => !kind.ByTitle || !kinds.Exists(other => !other.ByTitle && other.List.Thing == kind.List.Thing));
    }
}
