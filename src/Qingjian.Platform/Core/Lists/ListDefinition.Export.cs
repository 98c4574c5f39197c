using System.Linq.Expressions;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Core.Lists;

// Reads all rows of the list, or the ticked ones, for its export.
public sealed partial class ListDefinition<T, TRow>
{
    private async Task<Outcome<ExportRows>> ReadAll(Delegate from, Tabs<T> declaredTabs, string[]? ticked, ListCall call)
    {
        var (found, tabs, query) = await CallSource(from, declaredTabs, call);
        var unfinished = query.State == UnfinishedRows.Tab ? await FindUnfinished(found, from, call) : null;
        if (!(await ReadRows(found, unfinished?.AddTab(tabs) ?? tabs, query, ticked, call)).Try(out var all, out var why))
            return why;
        // Only the unfinished rows are few enough to be sorted in memory. Other exports keep the default order.
        return unfinished is null || !call.IsByDeadline ? all : new ExportRows([.. all.Rows.OrderBy(row => unfinished.GetDeadline(GetRowId(row)))]);
    }

    private async Task<Outcome<ExportRows>> ReadRows(object? found, Tabs<T> tabs, ListQuery query, string[]? ticked, ListCall call)
    {
        var ct = call.Cancellation;
        if (ticked is not null && found is IQueryable<T> all && RowsOf is null && Listing.TieBreaker<T>.TextId is { } id)
            found = all.Where(id.Is(each => EF.Parameter(ticked).Contains(each)));
        switch (found)
        {
            case Refusal why:
                return why;
            case Page<T> ownPage:
                return new ExportRows(await BuildRows(ownPage.ToAll(), call));
            case IQueryable<T> rows when ToRows is null:
                return new ExportRows(await ApplyFilters(rows, query).ToAll(query, GetOrders(query), tabs, View, ct));
            case IQueryable<T> rows when ConvertsInBatches && Listing.TieBreaker<T>.TextId is not null:
                var tabRows = ApplyFilters(rows, query).WhereInTab(tabs, query.State);
                return new ExportRows(
                    await tabRows.ToAllInBatches(query, GetOrders(query), BuildExportSelector(), async batch => (await BuildRows(batch, call)).ToList(), ct)
                );
            case IQueryable<T> rows:
                var entities = await ApplyFilters(rows, query).ToAll(query, GetOrders(query), tabs, BuildExportSelector(), ct);
                return ConvertsInBatches
                    ? new ExportRows(await BuildRows([.. entities], call))
                    : new ExportRows(entities.Select(GetRowConverter(call)), entities.Count);
            default:
                return new ExportRows(await BuildRows(ApplyTabAndSort(ApplyFilters((IEnumerable<T>)found!, query), tabs, query), call));
        }
    }

    private Expression<Func<T, T>> BuildExportSelector()
    {
        if (ExportProjection is null)
            return entity => entity;
        // Viewing a planned visit is recorded only when the whole entity is read.
        if (ExportProjection.Body is not NewExpression { Members: { } names } fields || typeof(IRevealsTask).IsAssignableFrom(typeof(T)))
            throw new InvalidOperationException($"ExportReads of the list {Title} must make an anonymous object, of an entity that names no task.");
        var bindings = names.Zip(fields.Arguments, (name, value) => Expression.Bind(typeof(T).GetProperty(name.Name)!, value));
        return Expression.Lambda<Func<T, T>>(Expression.MemberInit(Expression.New(typeof(T)), bindings), ExportProjection.Parameters);
    }

    // Keeps only the ticked rows, even for a list that the database could not filter by them.
    private static ExportRows KeepTicked(ExportRows all, string[]? ticked) =>
        ticked?.ToHashSet() is { } ids ? new(all.Rows.Where(row => ids.Contains($"{RowId!.GetValue(row)}")).ToList()) : all;

    private sealed record ExportRows(IEnumerable<TRow> Rows, int Count)
    {
        public ExportRows(IReadOnlyCollection<TRow> rows)
            : this(rows, rows.Count) { }
    }
}
