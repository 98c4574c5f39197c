using System.Linq.Expressions;
using System.Reflection;
using Microsoft.EntityFrameworkCore.Query;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Core.Http;

/// <summary>What every list takes: page from 1, at most 200 rows a page, a sort field with a leading minus for descending.</summary>
/// <param name="Q">Free text: part of a name or number.</param>
/// <param name="Page">Page number from 1.</param>
/// <param name="Size">Rows a page, 1 to 200.</param>
/// <param name="Sort">One of the list's named orders, <c>-</c> in front for descending.</param>
/// <param name="Division">Division code: only rows in it.</param>
/// <param name="State">State tab.</param>
/// <param name="From">First Beijing day, inclusive.</param>
/// <param name="To">Last Beijing day, inclusive.</param>
/// <param name="Segment">A label of sources: only rows that belong to a source with this label. Works at every endpoint that reads; see
/// <see cref="Storage.ModuleDb.Segment"/>.</param>
public sealed record ListQuery(
    string? Q = null,
    int Page = 1,
    int Size = 20,
    string? Sort = null,
    string? Division = null,
    string? State = null,
    DateOnly? From = null,
    DateOnly? To = null,
    string? Segment = null
)
{
    /// <summary>Most rows of one export.</summary>
    public const int ExportLimit = 1_000_000;

    /// <summary>The query is for an export: its single page holds every row, and values that only a web page shows need not be computed.</summary>
    public bool IsExport { get; internal init; }

    /// <summary>Ids of the enterprises whose new name matches the free text. Their older matters still carry the former name.</summary>
    internal List<string>? Renamed { get; init; }

    /// <summary>Lets the free text find what an enterprise did under its former name.</summary>
    public async Task<ListQuery> WithRenamed(IEnterpriseNames names, CancellationToken ct) =>
        Text is { } text ? this with { Renamed = [.. await names.FindRenamedTo(text, ct)] } : this;

    internal int Skip => IsExport ? 0 : (Math.Clamp(Page, 1, 1_000_000) - 1) * Take;
    internal int Take => IsExport ? ExportLimit : Math.Clamp(Size, 1, 200);

    /// <summary>The free text without invisible characters, or null.</summary>
    public string? Text => UserInput.Text(Q) is { Length: > 0 } text ? text : null;

    /// <summary>The filter in words for the head of an export, or null for all rows.</summary>
    public string? Scope
    {
        get
        {
            List<string> words = [];
            if (Text is { } text)
                words.Add($"搜索“{text}”");
            if (!string.IsNullOrEmpty(Division))
                words.Add($"行政区 {Division}");
            if (!string.IsNullOrEmpty(Segment))
                words.Add($"污染源标签“{Segment}”");
            if (From is { } from)
                words.Add($"自{from:yyyy-MM-dd}");
            if (To is { } to)
                words.Add($"至{to:yyyy-MM-dd}");
            return words.Count > 0 ? string.Join("，", words) : null;
        }
    }

    /// <summary>Like <see cref="Scope"/>, with the name of the division in place of its code.</summary>
    public string? DescribeScope(Func<string, string> nameDivision) =>
        (this with { Division = Division is null ? null : nameDivision?.Invoke(Division) }).Scope;

    /// <summary>Beginning of the first day as an instant, Beijing time.</summary>
    public DateTimeOffset? Since => From is { } day ? BeijingTime.StartOf(day) : null;

    /// <summary>End of the last day (exclusive) as an instant, Beijing time.</summary>
    public DateTimeOffset? Until => To is { } day ? BeijingTime.StartOf(day.AddDays(1)) : null;
}

/// <summary>One page of a list.</summary>
/// <param name="Items">Rows.</param>
/// <param name="Total">Rows that match, over all pages.</param>
/// <param name="Number">Page number from 1.</param>
/// <param name="Size">Rows a page.</param>
/// <param name="Counts">Rows per state, for the tabs.</param>
public sealed record Page<T>(
    IReadOnlyList<T> Items,
    int Total,
    [property: System.Text.Json.Serialization.JsonPropertyName("page")] int Number,
    int Size,
    [property: PagesOnly] IReadOnlyDictionary<string, int>? Counts = null
)
{
    /// <summary>The extra cells of each row, beyond its fields. Filled only where the query says <c>cells=true</c>.</summary>
    [PagesOnly]
    public IReadOnlyList<RowCells>? Cells { get; init; }

    /// <summary>The same page with each row converted to its view.</summary>
    public Page<TView> ConvertRows<TView>(Func<T, TView> view) => new([.. Items.Select(view)], Total, Number, Size, Counts);

    /// <summary>The same page with the given views, in the same order, in place of its rows.</summary>
    public Page<TView> ConvertRows<TView>(IReadOnlyList<TView> items) => new(items, Total, Number, Size, Counts);
}

/// <summary>What a page shows of a row beyond its fields.</summary>
/// <param name="Values">Computed cells, by the key of their column.</param>
/// <param name="Running">Keys of the columns whose deadline is running.</param>
public sealed record RowCells(IReadOnlyDictionary<string, object?> Values, IReadOnlyList<string> Running)
{
    /// <summary>The step that the row waits for; null if there is none, or the caller may not know it.</summary>
    public RowStep? Next { get; init; }
}

/// <summary>The step that a row of a list waits for.</summary>
/// <param name="Step">What is to be done, e.g. 初核.</param>
/// <param name="Type">Type of the entity on which it is done: that of the row, or of a task that the row waits for.</param>
/// <param name="Path">The page of that entity.</param>
/// <param name="DueAt">When the step is due.</param>
/// <param name="Mine">The step is in the caller's 待办, and does not usually fall to another post.</param>
/// <param name="Awaited">Who is to take a step that is not the caller's; empty where nobody can be named.</param>
/// <param name="Optional">The step is a right that may be left unused.</param>
public sealed record RowStep(string Step, string Type, string Path, DateTimeOffset? DueAt, bool Mine, IReadOnlyList<string> Awaited, bool Optional);

/// <summary>Orders by name: the only fields a list may be sorted by.</summary>
/// <param name="defaultOrder">The order of a list nobody has sorted, <c>-</c> in front for descending; the first entry when null.</param>
public sealed class SortKeyMap<T>(string? defaultOrder = null) : Dictionary<string, Expression<Func<T, object?>>>
{
    internal string? Unasked => defaultOrder;
}

/// <summary>Cuts queries into pages.</summary>
public static class Listing
{
    /// <summary>Sorts by one of <paramref name="orders"/> (first entry when the asked one is unknown), then takes the page.</summary>
    public static async Task<Page<TView>> ToPage<T, TView>(
        this IQueryable<T> rows,
        ListQuery query,
        SortKeyMap<T> orders,
        Expression<Func<T, TView>> view,
        CancellationToken ct,
        IReadOnlyDictionary<string, int>? counts = null
    ) => await rows.LoadPage(await rows.SharedCount(ct), query, orders, view, counts, ct);

    /// <summary>Returns a page of the unprojected rows, for a list that builds its views outside the database.</summary>
    public static Task<Page<T>> ToPage<T>(this IQueryable<T> rows, ListQuery query, SortKeyMap<T> orders, CancellationToken ct) =>
        rows.ToPage(query, orders, row => row, ct);

    /// <summary>Counts the rows of each tab and takes the page of the requested tab.</summary>
    public static async Task<Page<TView>> ToPage<T, TView>(
        this IQueryable<T> rows,
        ListQuery query,
        SortKeyMap<T> orders,
        Tabs<T> tabs,
        Expression<Func<T, TView>> view,
        CancellationToken ct
    )
    {
        if (query.Text is not null)
            rows = await rows.NarrowToFoundIds(ct);
        var (counts, tabRows) = (await tabs.CountRows(rows, ct), rows.WhereInTab(tabs, query.State));
        var total = tabs.FindTotal(counts, query.State) ?? await tabRows.SharedCount(ct);
        return await tabRows.LoadPage(total, query, orders, view, counts, ct);
    }

    // If a search finds few rows, the counts and the page query only these rows, by id.
    internal static async Task<IQueryable<T>> NarrowToFoundIds<T>(this IQueryable<T> rows, CancellationToken ct)
    {
        const int few = 1_000;
        if (TieBreaker<T>.TextId is not { } id)
            return rows;
        var found = await rows.Select(id).Take(few).ToListAsync(ct);
        return found.Count < few ? rows.WithoutSearchIndex().Where(id.Is(each => EF.Parameter(found).Contains(each))) : rows;
    }

    // If a search finds very many rows, a page is found fastest by reading the list in its order, without the search index.
    private static IQueryable<T> DropIndexIfMany<T>(this IQueryable<T> rows, int total, ListQuery query) =>
        query.Text is not null && total > 10_000 ? rows.WithoutSearchIndex() : rows;

    /// <summary>Loads the page of rows that have already been counted.</summary>
    internal static async Task<Page<TView>> LoadPage<T, TView>(
        this IQueryable<T> rows,
        int total,
        ListQuery query,
        SortKeyMap<T> orders,
        Expression<Func<T, TView>> view,
        IReadOnlyDictionary<string, int>? counts,
        CancellationToken ct
    )
    {
        // A cached count may not yet include what another process has just written.
        var items =
            total == 0 && SharedAnswers.Asker is null
                ? []
                : await rows.DropIndexIfMany(total, query).Sorted(query, orders).Skip(query.Skip).Take(query.Take).Select(view).ToListAsync(ct);
        return new(items, Math.Max(total, items.Count), Math.Max(1, query.Page), query.Take, counts);
    }

    /// <summary>Counts the rows of each tab and returns a page of the requested tab's unprojected rows.</summary>
    public static Task<Page<T>> ToPage<T>(this IQueryable<T> rows, ListQuery query, SortKeyMap<T> orders, Tabs<T> tabs, CancellationToken ct) =>
        rows.ToPage(query, orders, tabs, row => row, ct);

    /// <summary>A page of a list that is in memory already, found and sorted.</summary>
    public static Page<T> ToPage<T>(this IReadOnlyList<T> found, ListQuery query, IReadOnlyDictionary<string, int>? counts = null) =>
        found.ToPage(query, counts, row => row);

    /// <summary>A page of a list in memory. Only the rows of that page are converted to views.</summary>
    public static Page<TView> ToPage<T, TView>(this IReadOnlyList<T> found, ListQuery query, IReadOnlyDictionary<string, int>? counts, Func<T, TView> view) =>
        new([.. found.Skip(query.Skip).Take(query.Take).Select(view)], found.Count, Math.Max(1, query.Page), query.Take, counts);

    /// <summary>Sorts by the requested order, names by pinyin. Rows without a value come last in both directions. A list that defines no orders is left as it
    /// is.</summary>
    public static IQueryable<T> Sorted<T>(this IQueryable<T> rows, ListQuery query, SortKeyMap<T> orders)
    {
        if (orders.Count == 0)
            return rows;
        var sort = (string.IsNullOrEmpty(query.Sort) ? orders.Unasked : query.Sort) ?? "";
        var descending = sort.StartsWith('-');
        var name = sort.TrimStart('-');
        if (!orders.TryGetValue(name, out var order))
            order = orders.Values.First();
        var nullsLast = BuildNullTest(order) is { } isNull ? rows.OrderBy(isNull) : null;
        // The default order of a list stays the order of its index.
        var isChosenOrder = orders.ContainsKey(name) && name != orders.Unasked?.TrimStart('-');
        var isByNumber = name.EndsWith("number", StringComparison.OrdinalIgnoreCase);
        var keys = isChosenOrder && isByNumber ? BuildNumberKeys(order) : [];
        keys.Add(
            (isChosenOrder && !isByNumber) || name.EndsWith("name", StringComparison.OrdinalIgnoreCase) ? PinyinOrder.ApplyTo(AsNumber(order)) : AsNumber(order)
        );
        var sorted = descending ? nullsLast?.ThenByDescending(keys[0]) ?? rows.OrderByDescending(keys[0]) : nullsLast?.ThenBy(keys[0]) ?? rows.OrderBy(keys[0]);
        foreach (var key in keys.Skip(1))
            sorted = descending ? sorted.ThenByDescending(key) : sorted.ThenBy(key);
        return TieBreaker<T>.ById is { } id ? sorted.ThenBy(id) : sorted;
    }

    // Sorted as text, 〔2026〕10号 comes before 〔2026〕9号. These keys put the shorter number first within a series; numbers of other forms still sort as text.
    private static List<Expression<Func<T, object?>>> BuildNumberKeys<T>(Expression<Func<T, object?>> order)
    {
        var key = order.Body is UnaryExpression { NodeType: ExpressionType.Convert } widened ? widened.Operand : order.Body;
        if (key.Type != typeof(string))
            return [];
        var textOrEmpty = Expression.Coalesce(key, Expression.Constant(""));
#pragma warning disable CA1307, CA1310, CA1847, CA1866 // Both databases translate these overloads.
        return [BuildKey(text => text.Substring(0, text.IndexOf("〕") + 1)), BuildKey(text => text.Contains("〕") ? text.Length : 0)];
#pragma warning restore CA1307, CA1310, CA1847, CA1866

        Expression<Func<T, object?>> BuildKey(Expression<Func<string, object?>> part) =>
            Expression.Lambda<Func<T, object?>>(ReplacingExpressionVisitor.Replace(part.Parameters[0], textOrEmpty, part.Body), order.Parameters);
    }

    // A decimal is stored as text, where 10.5 sorts before 9.2, so it is converted to a number.
    private static Expression<Func<T, object?>> AsNumber<T>(Expression<Func<T, object?>> order) =>
        order.Body is UnaryExpression { NodeType: ExpressionType.Convert, Operand: var key } && (key.Type == typeof(decimal) || key.Type == typeof(decimal?))
            ? Expression.Lambda<Func<T, object?>>(Expression.Convert(Expression.Convert(key, typeof(double?)), typeof(object)), order.Parameters)
            : order;

    // SQLite sorts null first and PostgreSQL sorts it last, so nulls need a sort key of their own. A non-nullable field gets none, so that its index is still
    // used.
    private static Expression<Func<T, bool>>? BuildNullTest<T>(Expression<Func<T, object?>> order)
    {
        var key = order.Body;
        while (key is UnaryExpression { NodeType: ExpressionType.Convert } widened)
            key = widened.Operand;
        var isNullable = key is MemberExpression { Member: PropertyInfo field }
            ? new NullabilityInfoContext().Create(field).ReadState == NullabilityState.Nullable
            : Nullable.GetUnderlyingType(key.Type) is not null;
        return isNullable ? Expression.Lambda<Func<T, bool>>(Expression.Equal(key, Expression.Constant(null, key.Type)), order.Parameters) : null;
    }

    // Orders equal rows by id. Otherwise a row could appear on two pages or on none.
    internal static class TieBreaker<T>
    {
        public static readonly Expression<Func<T, object?>>? ById = BuildIdKey();

        public static readonly Expression<Func<T, string>>? TextId =
            ById?.Body is UnaryExpression { Operand: var id } && id.Type == typeof(string) ? Expression.Lambda<Func<T, string>>(id, ById.Parameters) : null;

        private static Expression<Func<T, object?>>? BuildIdKey()
        {
            if (typeof(T).GetProperty("Id") is not { } id)
                return null;
            var row = Expression.Parameter(typeof(T));
            return Expression.Lambda<Func<T, object?>>(Expression.Convert(Expression.Property(row, id), typeof(object)), row);
        }
    }

    /// <summary>The brackets that people type interchangeably, since no keyboard has those of 〔2026〕.</summary>
    internal const string Brackets = "()（）[]［］【】〔〕﹝﹞﹙﹚〖〗〘〙〈〉<>＜＞《》{}｛｝「」『』❲❳";

    /// <summary>A LIKE pattern, escaped by a backslash, for any value that contains the words of a text in their order.</summary>
    public static string Contains(string text) => ContainsAsTyped(SearchedText.Normalise(text));

    /// <summary>The LIKE pattern without <see cref="SearchedText.Normalise"/>, for values that may be stored in full width.</summary>
    public static string ContainsAsTyped(string text) =>
        $"%{string.Join('%', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries).Select(EscapePattern))}%";

    /// <summary>Escapes a text for use in a LIKE pattern. A bracket matches any kind of bracket.</summary>
    public static string EscapePattern(string text)
    {
        var escaped = text.Replace("\\", "\\\\", StringComparison.Ordinal)
            .Replace("%", "\\%", StringComparison.Ordinal)
            .Replace("_", "\\_", StringComparison.Ordinal);
        return string.Concat(escaped.Select(c => Brackets.Contains(c, StringComparison.Ordinal) ? '_' : c));
    }
}
