namespace Qingjian.Platform.Core.Lists;

/// <summary>A row that is computed in memory, as the entity of its list. A list orders equal entities by their id; this record has none, so equal rows stay in
/// the order in which they came.</summary>
/// <param name="Row">The row that the list returns.</param>
public sealed record ComputedRow<TRow>(TRow Row);

/// <summary>Orders of lists in memory.</summary>
public static class ColumnOrders
{
    /// <summary>Makes every column sortable by its exported value.</summary>
    public static ListDefinition<T, TRow> SortedByEveryColumn<T, TRow>(this ListDefinition<T, TRow> definition)
        where T : class
    {
        ArgumentNullException.ThrowIfNull(definition);
        foreach (var (key, column) in definition.Sheet)
            definition.SortKeys[key] = entity => column.Value(definition.ApplyView(entity));
        return definition;
    }
}
