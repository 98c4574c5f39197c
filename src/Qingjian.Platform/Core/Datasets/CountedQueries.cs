namespace Qingjian.Platform.Datasets;

/// <summary>How a dataset reads its rows.</summary>
public static class CountedQueries
{
    /// <summary>Reads up to one row more than <see cref="IDataset.Most"/>, each as it is counted.</summary>
    public static async Task<IReadOnlyList<CountedRow>> ToCounted<T>(this IQueryable<T> rows, Func<T, CountedRow> counted, CancellationToken stop) =>
        await rows.AsAsyncEnumerable().Take(IDataset.Most + 1).Select(counted).ToListAsync(stop);
}
