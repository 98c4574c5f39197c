using System.Collections;
using System.Linq.Expressions;
using Microsoft.EntityFrameworkCore.Query;

namespace Qingjian.Platform.Core.Http;

/// <summary>
/// Every row of a list in the asked order, for an export. The rows are counted at once and read while they are written, so memory does not grow with them.
/// Above <see cref="ListQuery.ExportLimit"/> the request is refused (422).
/// </summary>
public static class WholeLists
{
    private const int BatchSize = 500;

    /// <summary>All rows of a query that is already sorted. While they are enumerated, the context cannot run another query.</summary>
    public static async Task<IReadOnlyCollection<T>> ToAll<T>(this IQueryable<T> sorted, CancellationToken ct) =>
        new CountedRows<T>(EnsureWithinLimit(await sorted.CountAsync(ct)), sorted.AsAsyncEnumerable(), ct);

    /// <summary>All rows, projected by the database.</summary>
    public static Task<IReadOnlyCollection<TView>> ToAll<T, TView>(
        this IQueryable<T> rows,
        ListQuery query,
        SortKeyMap<T> orders,
        Expression<Func<T, TView>> view,
        CancellationToken ct
    ) => rows.Sorted(query, orders).Select(view).ToAll(ct);

    /// <summary>All rows of the requested tab, projected by the database.</summary>
    public static Task<IReadOnlyCollection<TView>> ToAll<T, TView>(
        this IQueryable<T> rows,
        ListQuery query,
        SortKeyMap<T> orders,
        Tabs<T> tabs,
        Expression<Func<T, TView>> view,
        CancellationToken ct
    ) => rows.WhereInTab(tabs, query.State).ToAll(query, orders, view, ct);

    /// <summary>For rows with a text id whose views need further queries. <paramref name="buildViews"/> is given a few hundred rows at a time.</summary>
    public static Task<IReadOnlyCollection<TView>> ToAllInBatches<T, TView>(
        this IQueryable<T> rows,
        ListQuery query,
        SortKeyMap<T> orders,
        Tabs<T> tabs,
        Func<IReadOnlyList<T>, Task<List<TView>>> buildViews,
        CancellationToken ct
    ) => rows.WhereInTab(tabs, query.State).ToAllInBatches(query, orders, row => row, buildViews, ct);

    /// <summary>Builds the views in batches, reading only a <paramref name="projection"/> of each row.</summary>
    internal static async Task<IReadOnlyCollection<TView>> ToAllInBatches<T, TView>(
        this IQueryable<T> rows,
        ListQuery query,
        SortKeyMap<T> orders,
        Expression<Func<T, T>> projection,
        Func<IReadOnlyList<T>, Task<List<TView>>> buildViews,
        CancellationToken ct
    )
    {
        var id = Listing.TieBreaker<T>.TextId ?? throw new InvalidOperationException($"{typeof(T).Name} has no text as id.");
        var ids = await rows.Sorted(query, orders).Select(id).Take(ListQuery.ExportLimit + 1).ToListAsync(ct);
        if (ids.Count > ListQuery.ExportLimit)
            throw TooManyRows(await rows.CountAsync(ct));
        var table = WithoutConditions(rows.Expression) is { } bare ? rows.Provider.CreateQuery<T>(bare) : rows;
        return new CountedRows<TView>(ids.Count, BuildViews(), ct);

        async IAsyncEnumerable<TView> BuildViews()
        {
            var idOf = id.Compile();
            foreach (var batchIds in ids.Chunk(BatchSize))
            {
                var found = (await table.Where(id.Is(each => EF.Parameter(batchIds).Contains(each))).Select(projection).ToListAsync(ct)).ToDictionary(idOf);
                foreach (var row in await buildViews([.. batchIds.Where(found.ContainsKey).Select(each => found[each])]))
                    yield return row;
            }
        }
    }

    /// <summary>The rows of a page that was cut for a <see cref="ListQuery.IsExport"/> query.</summary>
    internal static IReadOnlyList<T> ToAll<T>(this Page<T> exportPage) => EnsureWithinLimit(exportPage.Total) > 0 ? exportPage.Items : [];

    // Strips the conditions, which have already found the ids. If they were repeated with each batch, the database could prefer their index to the key and read
    // all rows every time. The filters of what the caller may see stay. Returns null for a query that is more than one table with conditions.
    private static Expression? WithoutConditions(Expression query) =>
        query switch
        {
            EntityQueryRootExpression root when root.EntityType.FindPrimaryKey()?.Properties is [{ Name: "Id" }] => root,
            MethodCallExpression { Method.Name: nameof(Queryable.Where) } where => WithoutConditions(where.Arguments[0]),
            MethodCallExpression { Method.Name: nameof(EntityFrameworkQueryableExtensions.AsNoTracking) } call
                when WithoutConditions(call.Arguments[0]) is { } bare => call.Update(null, [bare]),
            _ => null,
        };

    private static int EnsureWithinLimit(int count) => count <= ListQuery.ExportLimit ? count : throw TooManyRows(count);

    private static RefusedException TooManyRows(int count) =>
        new(Refusal.Of("too-many-rows", $"符合条件的有 {count} 条，一次最多导出 {ListQuery.ExportLimit} 条。请按日期或行政区分批导出。"));

    private sealed class CountedRows<T>(int count, IAsyncEnumerable<T> rows, CancellationToken ct) : IReadOnlyCollection<T>
    {
        public int Count => count;

        public IEnumerator<T> GetEnumerator() => ReadAhead.Of(rows, ct).GetEnumerator();

        IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
    }
}
