using Qingjian.Platform.Lists;

namespace Qingjian.Platform.Lives;

/// <summary>Things whose list is worked out in memory are found by their titles, by those who may read their pages.</summary>
internal static class SearchedByTitle
{
    public static Searchable Of<T>()
        where T : class, ILiving =>
        new(() =>
            new(typeof(T), OtherNumbers: false, Find<T>, async (ids, services, stop) =>
                await All<T>(services)
                    .Where(thing => ids.Contains(thing.Id))
                    .Select(thing => new DescribedRow(thing.Id, Array.Empty<string>(), Array.Empty<ListedFact>()))
                    .ToListAsync(stop)
            )
        );

    private static IQueryable<T> All<T>(IServiceProvider services)
        where T : class, ILiving => services.GetRequiredService<Desk<T>>().All;

    private static async Task<FoundIds> Find<T>(Sought sought)
        where T : class, ILiving
    {
        if (sought.Named is not { } named)
            return new([], [], 0);
        var rows = sought.Words.Select(named).Aggregate(All<T>(sought.Services), (some, fitting) => some.Where(thing => fitting.Contains(thing.Id)));
        var ids = await rows.OrderByDescending(thing => thing.Id).Select(thing => thing.Id).Take(sought.Most).ToListAsync(sought.Stop);
        return new(ids, [], ids.Count < sought.Most ? ids.Count : await rows.CountAsync(sought.Stop));
    }
}
