using System.Collections.Concurrent;
using System.Linq.Expressions;
using Qingjian.Platform.Core.Http;

namespace Qingjian.Platform.Core.Lists;

// Reads a page of the list.
public sealed partial class ListDefinition<T, TRow>
{
    private readonly ConcurrentDictionary<LambdaExpression, Delegate> compiled = [];
    private Expression<Func<T, string?>>[]? searched;

    private bool ShowsMany => ToRows is not null && typeof(Task).IsAssignableFrom(ToRows.Method.ReturnType);

    private async Task<Outcome<Page<TRow>>> ReadPage(Delegate from, Tabs<T> declared, ListCall call)
    {
        var (found, tabs, query) = await Find(from, declared, call);
        var ct = call.Stop;
        switch (found)
        {
            case Refusal why:
                return why;
            case Page<T> cut:
                return cut.As(await Shown(cut.Items, call));
            case IQueryable<T> rows when ToRows is null:
                return await (
                    tabs.IsEmpty
                        ? Narrowed(rows, query).ToPage(query, OrdersOf(query), View, ct)
                        : Narrowed(rows, query).ToPage(query, OrdersOf(query), tabs, View, ct)
                );
            case IQueryable<T> rows:
                var entities = await (
                    tabs.IsEmpty ? Narrowed(rows, query).ToPage(query, OrdersOf(query), ct) : Narrowed(rows, query).ToPage(query, OrdersOf(query), tabs, ct)
                );
                return entities.As(await Shown(entities.Items, call));
            default:
                var all = Narrowed((IEnumerable<T>)found!, query);
                var page = Under(all, tabs, query).ToPage(query, tabs.IsEmpty ? null : tabs.CountsOf(all));
                return page.As(await Shown(page.Items, call));
        }
    }

    private static async Task<(object? Found, Tabs<T> Tabs, ListQuery Query)> Find(Delegate from, Tabs<T> declared, ListCall call)
    {
        if (ListFilters.HasEnterprise<T>())
            await call.FindRenamed();
        var found = ListCall.Opened(await call.Call(from));
        return found is Tabbed<T> own ? (own.Rows, own.Tabs, call.Query with { State = own.Under ?? call.Query.State }) : (found, declared, call.Query);
    }

    // A list without a default order keeps the order of its source until the user sorts it.
    private Orders<T> OrdersOf(ListQuery query) => Unasked is null && !orders.Value.ContainsKey(query.Sort?.TrimStart('-') ?? "") ? [] : orders.Value;

    /// <summary>Applies the declared search, county and days: for a total or another endpoint that must find the same entities as the list.</summary>
    public IQueryable<T> Narrowed(IQueryable<T> rows, ListQuery query)
    {
        if (!FiltersItself)
            rows = rows.WhereContains(query, searched ??= Searched);
        if (!FiltersItself && !string.IsNullOrEmpty(query.Division) && Area is { } area)
            rows = rows.InDivision(query.Division, area);
        return At is null ? rows : rows.Between(query, At);
    }

    private List<T> Narrowed(IEnumerable<T> entities, ListQuery query)
    {
        if (!FiltersItself && query.Text is not null && (searched ??= Searched).Select(Compiled).ToList() is [_, ..] texts)
            entities = entities.Where(entity => query.Matches([.. texts.Select(text => text(entity))]));
        if (!FiltersItself && !string.IsNullOrEmpty(query.Division) && Area is { } area)
            entities = entities.AsQueryable().InDivision(query.Division, area);
        return [.. At is null ? entities : entities.AsQueryable().Between(query, At)];
    }

    private List<T> Under(List<T> entities, Tabs<T> tabs, ListQuery query)
    {
        var under = tabs.Of(query.State) is { } condition ? entities.FindAll(condition.CompileFor(entities.Count).Invoke) : entities;
        return OrdersOf(query) is { Count: > 0 } known ? [.. under.AsQueryable().Sorted(query, known)] : under;
    }

    private async Task<IReadOnlyList<TRow>> Shown(IReadOnlyList<T> entities, ListCall call) =>
        ShowsMany ? [.. (IEnumerable<TRow>)(await call.Call(ToRows!, entities.ToList()))!] : [.. entities.Select(Each(call))];

    private Func<T, TRow> Each(ListCall call)
    {
        if (ToRows is null)
            return Compiled(View);
        var show = call.Bind(ToRows, typeof(T));
        return entity => (TRow)show(entity)!;
    }

    private Func<T, TValue> Compiled<TValue>(Expression<Func<T, TValue>> field) => (Func<T, TValue>)compiled.GetOrAdd(field, static each => each.Compile());
}

/// <summary>The result of a list's source whose tabs depend on the request, e.g. on the current time.</summary>
/// <param name="Rows">The rows of all tabs.</param>
/// <param name="Tabs">The tabs that replace the declared ones.</param>
/// <param name="Under">The tab to show, where a filter overrules that of the query.</param>
public sealed record Tabbed<T>(IQueryable<T> Rows, Tabs<T> Tabs, string? Under = null);
