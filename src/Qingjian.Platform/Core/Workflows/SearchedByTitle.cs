using Qingjian.Platform.Core.Lists;

namespace Qingjian.Platform.Core.Workflows;

/// <summary>Entities whose list is computed in memory are found by their titles, by users who may read their pages.</summary>
internal static class SearchedByTitle
{
    public static Searchable Of<T>()
        where T : class, IStateful =>
        new(() =>
            new(typeof(T), OtherNumbers: false, FilterVisibleIds<T>, [], async (ids, services, ct) =>
                await QueryAll<T>(services)
                    .Where(entity => ids.Contains(entity.Id))
                    .Select(entity => new DescribedRow(entity.Id, Array.Empty<string>(), Array.Empty<ListedFact>()))
                    .ToListAsync(ct)
            )
        );

    private static IQueryable<T> QueryAll<T>(IServiceProvider services)
        where T : class, IStateful => services.GetRequiredService<Workflow<T>>().All;

    private static async Task<List<string>> FilterVisibleIds<T>(IReadOnlyList<string> ids, string? word, IServiceProvider services, CancellationToken ct)
        where T : class, IStateful =>
        word is null ? await QueryAll<T>(services).Where(entity => ids.Contains(entity.Id)).Select(entity => entity.Id).ToListAsync(ct) : [];
}
