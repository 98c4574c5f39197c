using System.Text.Json.Serialization;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Lists;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.Papers.Issuing;

namespace Qingjian.Platform.Core.Search;

/// <summary>Knows which matters arose from one another, such as the clue, the task and the case of a complaint.</summary>
public interface IRelatedMatters
{
    /// <summary>Ids of the matters related to the given one. The search shows only those that the caller's lists show.</summary>
    Task<IReadOnlyList<string>> FindRelatedIds(string id, CancellationToken ct);
}

/// <param name="Hits">First the matters whose number ends as typed, then the open ones, the latest first.</param>
/// <param name="Total">How many there are.</param>
/// <param name="Related">The matters related to the single matter whose number was typed.</param>
/// <param name="Kinds">How many of each kind, the commonest first.</param>
/// <param name="Sources">The sources that most of the hits are about.</param>
internal sealed record FoundMatters(
    IReadOnlyList<MatterHit> Hits,
    int Total,
    IReadOnlyList<MatterHit> Related,
    IReadOnlyList<KindFound> Kinds,
    IReadOnlyList<ConcernedSource> Sources
)
{
    /// <summary>A word is so common that counting stopped: there are more than the counts say.</summary>
    public bool More { get; init; }
}

internal sealed record ConcernedSource(string Id, string Name, int Count);

internal sealed record KindFound(string Kind, int Count);

/// <param name="Id">Id of the entity or the paper.</param>
/// <param name="Kind">Chinese word for its kind.</param>
/// <param name="Title">Number and target.</param>
/// <param name="Numbers">The matter's own numbers, and those of other matters that it carries.</param>
/// <param name="State">Chinese word for its state.</param>
/// <param name="Path">Its page in the console.</param>
/// <param name="Facts">The cells that the matter's list shows for it.</param>
internal sealed record MatterHit(
    string Id,
    string Kind,
    string Title,
    IReadOnlyList<string> Numbers,
    string State,
    string Path,
    IReadOnlyList<ListedFact> Facts
)
{
    /// <summary>What is wrong, if the entity states it.</summary>
    public string? Matter { get; init; }

    /// <summary>One of its numbers ends as was typed.</summary>
    public bool ByNumber { get; init; }

    /// <summary>When the step that waits is due.</summary>
    public DateTimeOffset? DueAt { get; init; }

    /// <summary>The source that it is about.</summary>
    [JsonIgnore]
    public string? EnterpriseId { get; init; }

    /// <summary>The route that returns the entity's history and next actions; null where there is none.</summary>
    public string? FilePath { get; init; }

    /// <summary>The entity that a paper belongs to.</summary>
    [JsonIgnore]
    public string? OwnerId { get; init; }
}

/// <summary>The global search over matters.</summary>
public static class SearchModule
{
    private const int DefaultHits = 12,
        MaxHits = 100;

    internal static IServiceCollection AddMatterSearch(this IServiceCollection services) =>
        services
            .AddSingleton(new SearchedTable(typeof(Paper), "issued_at", scope => scope.GetRequiredService<PlatformDb>()))
            .AddKeyedScoped<IDataMigration, FillSearchIndex>(DataMigration.SearchIndex)
            .AddSingleton<SearchedKinds>()
            .AddScoped<Candidates>()
            .AddScoped<IIndexedIds, Candidates>()
            .AddScoped<MatterSearch>();

    internal static void MapMatterSearch(this IEndpointRouteBuilder app) =>
        app.MapGroup("/api")
            .MapGet("/search/matters", (string? q, int? most, MatterSearch search, CancellationToken ct) =>
                search.Find(q, Math.Clamp(most ?? DefaultHits, 1, MaxHits), ct)
            )
            .Requires(Permission.SignedIn)
            .WithTags("search")
            .WithSummary("按编号、编号的结尾或关键词搜索各类事项和文书");
}
