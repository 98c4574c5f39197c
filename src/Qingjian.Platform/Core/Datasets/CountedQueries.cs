using System.Linq.Expressions;
using System.Reflection;

namespace Qingjian.Platform.Core.Datasets;

/// <summary>How a dataset reads its rows.</summary>
public static class CountedQueries
{
    private static readonly MethodInfo GroupRowsMethod = typeof(CountedQueries).GetMethod(nameof(GroupRows), BindingFlags.NonPublic | BindingFlags.Static)!;

    /// <summary>Reads up to one row more than <see cref="IDataset.MaxRows"/>, converting each to a counted row.</summary>
    public static async Task<IReadOnlyList<CountedRow>> ToCounted<T>(this IQueryable<T> rows, Func<T, CountedRow> toRow, CancellationToken ct) =>
        await rows.AsAsyncEnumerable().Take(IDataset.MaxRows + 1).Select(toRow).ToListAsync(ct);

    /// <summary>Has the database count the rows that agree in the columns behind some fields, and answers one row for each such group. The other fields of
    /// that row are unset.</summary>
    /// <param name="rows">The columns of a row, each as a property of its own.</param>
    /// <param name="fields">The fields that the query needs.</param>
    /// <param name="toRow">Makes a row with <c>new</c>. Where it takes only the day of an instant, the database groups by that day.</param>
    /// <param name="ct">Cancels.</param>
    public static Task<IReadOnlyList<CountedRow>> ToCounted<T, TRow>(
        this IQueryable<T> rows,
        RowFields fields,
        Expression<Func<T, TRow>> toRow,
        CancellationToken ct
    )
        where TRow : CountedRow
    {
        if (fields.IsAll)
            return rows.ToCounted<T>(toRow.Compile(), ct);
        var groups = new RowGroups(toRow, fields);
        return (Task<IReadOnlyList<CountedRow>>)
            GroupRowsMethod.MakeGenericMethod(typeof(T), groups.Key.ReturnType).Invoke(null, [rows, groups.Key, groups.Row, ct])!;
    }

    /// <summary>The Beijing day of an instant that may be missing.</summary>
    public static DateOnly? DayOf(DateTimeOffset? instant) => instant is { } known ? BeijingTime.DayOf(known) : null;

    private static Task<IReadOnlyList<CountedRow>> GroupRows<T, TKey>(
        IQueryable<T> rows,
        Expression<Func<T, TKey>> key,
        Expression<Func<TKey, int, CountedRow>> row,
        CancellationToken ct
    )
    {
        var make = row.Compile();
        return rows.GroupBy(key).Select(same => new { same.Key, Times = same.Count() }).ToCounted(group => make(group.Key, group.Times), ct);
    }
}
