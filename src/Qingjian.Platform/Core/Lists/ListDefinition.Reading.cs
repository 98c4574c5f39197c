using System.Collections.Concurrent;
using System.Linq.Expressions;
using Qingjian.Platform.Core.Http;

namespace Qingjian.Platform.Core.Lists;

// Reads a page of the list.
public sealed partial class ListDefinition<T, TRow>
{
    private readonly ConcurrentDictionary<LambdaExpression, Delegate> compiledFields = [];
    private Expression<Func<T, string?>>[]? searchFields;

    private bool ConvertsInBatches => ToRows is not null && typeof(Task).IsAssignableFrom(ToRows.Method.ReturnType);

    private async Task<Outcome<Page<TRow>>> ReadPage(Delegate from, Tabs<T> declaredTabs, ListCall call)
    {
        var (found, tabs, query) = await CallSource(from, declaredTabs, call);
        var (unfinished, ct) = (await FindUnfinished(found, from, call), call.Cancellation);
        tabs = unfinished?.AddTab(tabs) ?? tabs;
        var byDeadline = call.IsByDeadline ? unfinished : null;
        switch (found)
        {
            case Refusal why:
                return why;
            case Page<T> ownPage:
                return ownPage.ConvertRows(await BuildRows(ownPage.Items, call));
            case IQueryable<T> rows when ToRows is null:
                return await TakePage(ApplyFilters(rows, query), View, GetRowId);
            case IQueryable<T> rows:
                var entities = await TakePage(ApplyFilters(rows, query), entity => entity, entity => GetCompiled(Listing.TieBreaker<T>.TextId!)(entity));
                return entities.ConvertRows(await BuildRows(entities.Items, call));
            default:
                var all = ApplyFilters((IEnumerable<T>)found!, query);
                var sorted = ApplyTabAndSort(all, tabs, query);
                var page = (byDeadline?.SortByDeadline(sorted) ?? sorted).ToPage(query, tabs.IsEmpty ? null : tabs.CountInMemory(all));
                return page.ConvertRows(await BuildRows(page.Items, call));
        }

        Task<Page<TView>> TakePage<TView>(IQueryable<T> rows, Expression<Func<T, TView>> select, Func<TView, string> idOf) =>
            byDeadline is not null ? byDeadline.ToPageByDeadline(rows, query, GetOrders(query), tabs, select, idOf, ct)
            : tabs.IsEmpty ? rows.ToPage(query, GetOrders(query), select, ct)
            : rows.ToPage(query, GetOrders(query), tabs, select, ct);
    }

    private static async Task<(object? Found, Tabs<T> Tabs, ListQuery Query)> CallSource(Delegate from, Tabs<T> declaredTabs, ListCall call)
    {
        if (ListFilters.HasEnterprise<T>())
            await call.AddRenamedIds();
        var found = ListCall.UnwrapOutcome(await call.Call(from));
        return found is TabbedQuery<T> tabbed
            ? (await KeepWaiting(tabbed.Rows, from, call), tabbed.Tabs, call.Query with { State = tabbed.Under ?? call.Query.State })
            : (await KeepWaiting(found, from, call), declaredTabs, call.Query);
    }

    // A list without a default order keeps the order of its source until the user sorts it.
    private SortKeyMap<T> GetOrders(ListQuery query) => DefaultOrder is null && !orders.Value.ContainsKey(query.Sort?.TrimStart('-') ?? "") ? [] : orders.Value;

    /// <summary>Applies the declared search, county and days: for a total or another endpoint that must find the same entities as the list.</summary>
    public IQueryable<T> ApplyFilters(IQueryable<T> rows, ListQuery query)
    {
        if (!SourceAppliesFilters)
            rows = rows.WhereContains(query, searchFields ??= SearchFields);
        if (!SourceAppliesFilters && !string.IsNullOrEmpty(query.Division) && CountyField is { } area)
            rows = rows.InDivision(query.Division, area);
        return At is null ? rows : rows.Between(query, At);
    }

    private List<T> ApplyFilters(IEnumerable<T> entities, ListQuery query)
    {
        if (!SourceAppliesFilters && query.Text is not null && (searchFields ??= SearchFields).Select(GetCompiled).ToList() is [_, ..] texts)
            entities = entities.Where(entity => query.Matches([.. texts.Select(text => text(entity))]));
        if (!SourceAppliesFilters && !string.IsNullOrEmpty(query.Division) && CountyField is { } area)
            entities = entities.AsQueryable().InDivision(query.Division, area);
        return [.. At is null ? entities : entities.AsQueryable().Between(query, At)];
    }

    private List<T> ApplyTabAndSort(List<T> entities, Tabs<T> tabs, ListQuery query)
    {
        var tabRows = tabs.FindCondition(query.State) is { } condition ? entities.FindAll(condition.CompileFor(entities.Count).Invoke) : entities;
        return GetOrders(query) is { Count: > 0 } sortOrders ? [.. tabRows.AsQueryable().Sorted(query, sortOrders)] : tabRows;
    }

    private async Task<IReadOnlyList<TRow>> BuildRows(IReadOnlyList<T> entities, ListCall call) =>
        ConvertsInBatches ? [.. (IEnumerable<TRow>)(await call.Call(ToRows!, entities.ToList()))!] : [.. entities.Select(GetRowConverter(call))];

    private Func<T, TRow> GetRowConverter(ListCall call)
    {
        if (ToRows is null)
            return GetCompiled(View);
        var convert = call.Bind(ToRows, typeof(T));
        return entity => (TRow)convert(entity)!;
    }

    private Func<T, TValue> GetCompiled<TValue>(Expression<Func<T, TValue>> field) =>
        (Func<T, TValue>)compiledFields.GetOrAdd(field, static each => each.Compile());
}

/// <summary>The result of a list's source whose tabs depend on the request, e.g. on the current time.</summary>
/// <param name="Rows">The rows of all tabs.</param>
/// <param name="Tabs">The tabs that replace the declared ones.</param>
/// <param name="Under">The tab to show, where a filter overrules that of the query.</param>
public sealed record TabbedQuery<T>(IQueryable<T> Rows, Tabs<T> Tabs, string? Under = null);
