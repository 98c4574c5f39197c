namespace Qingjian.Platform.Lists;

/// <summary>A row that is worked out in memory, as the thing of its list. A list orders equal things by their id; this has none, so equal rows stay in the
/// order in which they came.</summary>
/// <param name="Row">What the list answers.</param>
public sealed record Computed<TRow>(TRow Row);

/// <summary>Orders of lists in memory.</summary>
public static class ColumnOrders
{
    /// <summary>Lets every column sort, by the value that the export has of it.</summary>
    public static Register<T, TRow> SortedByEveryColumn<T, TRow>(this Register<T, TRow> register)
        where T : class
    {
        ArgumentNullException.ThrowIfNull(register);
        var view = new Lazy<Func<T, TRow>>(register.View.Compile);
        foreach (var (key, column) in register.Sheet)
            register.Orders[key] = entity => column.Value(view.Value(entity));
        return register;
    }
}
