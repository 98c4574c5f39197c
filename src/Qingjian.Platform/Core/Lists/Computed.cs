namespace Qingjian.Platform.Core.Lists;

/// <summary>A row that is worked out in memory, as the thing of its list. A list orders equal things by their id; this has none, so equal rows stay in the
/// order in which they came.</summary>
/// <param name="Row">What the list answers.</param>
public sealed record Computed<TRow>(TRow Row);

/// <summary>Orders of lists in memory.</summary>
public static class ColumnOrders
{
    /// <summary>Lets every column sort, by the value that the export has of it.</summary>
    public static ListDefinition<T, TRow> SortedByEveryColumn<T, TRow>(this ListDefinition<T, TRow> definition)
        where T : class
    {
        ArgumentNullException.ThrowIfNull(definition);
        var view = new Lazy<Func<T, TRow>>(definition.View.Compile);
        foreach (var (key, column) in definition.Sheet)
            definition.Orders[key] = entity => column.Value(view.Value(entity));
        return definition;
    }
}
