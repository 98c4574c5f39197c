using System.Linq.Expressions;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files.Sheets;

namespace Qingjian.Platform.Core.Lists;

/// <summary>
/// The declaration of a list. From it come the endpoint with its search, filters, tabs and orders, the export, and the columns of the page. Columns are given
/// by their keys, in the order of the export.
/// </summary>
/// <typeparam name="T">What is listed: a stored entity, or what is computed in memory.</typeparam>
/// <typeparam name="TRow">What the endpoint returns for each entity. A field with the same name as one of the entity's holds just that field's
/// value.</typeparam>
public sealed partial class ListDefinition<T, TRow>
    where T : class
{
    private const string LatestOrder = "latest";
    private static readonly ParameterExpression EntityParameter = Expression.Parameter(typeof(T));

    private readonly ListColumns<TRow> columns = [];
    private readonly Lazy<Expression<Func<T, TRow>>> view;
    private readonly Lazy<SortKeyMap<T>> orders;
    private readonly Lazy<List<MemberExpression>> sharedFields = new(FindSharedFields);

    /// <summary>The list of an entity type with a state machine, with a tab for each state.</summary>
    /// <param name="title">Title of the export, e.g. 规则草案.</param>
    /// <param name="reads">Permission needed to view the list.</param>
    /// <param name="at">The instant to which the date filter applies; the latest comes first.</param>
    /// <param name="view">Makes the row within the query. Without it or <see cref="ToRows"/>, each field is copied from the entity's field of the same
    /// name.</param>
    public ListDefinition(string title, Permission reads, Expression<Func<T, DateTimeOffset?>>? at, Expression<Func<T, TRow>>? view = null)
    {
        (Title, Reads, At) = (title, reads, at);
        this.view = new(() => view ?? BuildDefaultView());
        orders = new(BuildOrders);
    }

    /// <summary>Any other list.</summary>
    /// <param name="title">Title of the export.</param>
    /// <param name="reads">Permission needed to view the list.</param>
    /// <param name="exported">Kind, object type and object id under which the audit log records an export.</param>
    /// <param name="from">See <see cref="Source"/>.</param>
    /// <param name="view">Makes the row within the query. Without it or <see cref="ToRows"/>, each field is copied from the entity's field of the same
    /// name.</param>
    public ListDefinition(string title, Permission reads, (string Kind, string Type, string Id) exported, Delegate from, Expression<Func<T, TRow>>? view = null)
        : this(title, reads, at: null, view) => (ExportAudit, Source) = (exported, from);

    /// <summary>Finds the entities. The delegate's parameters are supplied by their types: <see cref="ListQuery"/>, the filter, the cancellation token,
    /// services. It returns an <see cref="IQueryable{T}"/>, a <see cref="TabbedQuery{T}"/>, entities in memory, or a <see cref="Page{T}"/> that it has cut itself;
    /// also as a task, or as an <see cref="Vocabulary.Outcome{T}"/> that may refuse. A source that takes the query is narrowed further only by what is declared
    /// here. A source that does not is searched in every text that entity and row share, and narrowed by their county.</summary>
    public Delegate? Source { get; init; }

    /// <summary>Makes rows outside the database: a method from one entity to its row, or from a list of entities to a task of their rows. Its further
    /// parameters are supplied like those of <see cref="Source"/>.</summary>
    public Delegate? ToRows { get; init; }

    /// <summary>For a large table with wide rows: the only fields that an export reads, as <c>c => new { c.Id, c.Title }</c>. <see cref="ToRows"/> then gets
    /// entities whose other fields are unset.</summary>
    public Expression<Func<T, object>>? ExportProjection { get; init; }

    /// <summary>A method that returns the <see cref="ExportHead"/>, where that depends on the request. Its parameters are supplied like those of
    /// <see cref="Source"/>.</summary>
    public Delegate? BuildExportHead { get; init; }

    /// <summary>The texts that a search looks in, besides the numbers.</summary>
    public IReadOnlyList<Expression<Func<T, string?>>>? SearchTexts { get; init; }

    /// <summary>The numbers and codes by which people search for one entity.</summary>
    public IReadOnlyList<Expression<Func<T, string?>>> SearchNumbers { get; init; } = [];

    /// <summary>The division that an entity belongs to.</summary>
    public Expression<Func<T, string>>? DivisionOf { get; init; }

    /// <summary><see cref="Source"/> searches and filters by county in a way that cannot be declared, e.g. in other tables too. <see cref="SearchNumbers"/> and
    /// <see cref="DivisionOf"/> then say what it covers, and are not applied a second time.</summary>
    public bool SourceAppliesFilters { get; init; }

    /// <summary>The instant to which the date filter applies.</summary>
    public Expression<Func<T, DateTimeOffset?>>? At { get; init; }

    /// <summary>The tabs above the list.</summary>
    public Tabs<T>? Tabs { get; init; }

    /// <summary>What rows can be sorted by, besides the fields that entity and row share.</summary>
    public SortKeyMap<T> SortKeys { get; } = [];

    /// <summary>Only <see cref="SortKeys"/> can be sorted by. Set for a large table, where an order needs an index, and for entities in memory that are already
    /// sorted.</summary>
    public bool OnlyDeclaredSortKeys { get; init; }

    /// <summary>The default order, with <c>-</c> in front for descending. Without it the latest come first, or entities stay in the order in which
    /// <see cref="Source"/> gives them.</summary>
    public string? Sort { get; init; }

    /// <summary>Topic of the live signals upon which the page reloads the list; by default the topic of the entity's state machine.</summary>
    public string? Topic { get; init; }

    /// <summary>Rows can be ticked for an action of the page's own. Rows of entities with a state machine can be ticked anyway.</summary>
    public bool IsSelectable { get; init; }

    /// <summary>The entity type with a state machine whose ids the rows carry, where that is not the listed type.</summary>
    public Type? RowsOf { get; init; }

    /// <summary>Converts an entity to its row; usable within a query.</summary>
    /// <exception cref="ArgumentException">There is no view, and the entity lacks a field of the row.</exception>
    public Expression<Func<T, TRow>> View => view.Value;

    /// <summary>The columns as an export writes them.</summary>
    public SheetColumns<TRow> Sheet => columns.ToSheetColumns();

    internal string Title { get; }
    internal Permission Reads { get; }
    private (string Kind, string Type, string Id) ExportAudit { get; }

    /// <summary>A column.</summary>
    /// <param name="key">Its name for the page and in an export's <c>columns</c>.</param>
    public ListColumn<TRow> this[string key]
    {
        get => columns[key];
        init => columns[key] = value;
    }

    /// <summary>Converts a loaded entity to its row by <see cref="View"/>, which is compiled at the first call.</summary>
    public TRow ApplyView(T entity) => GetCompiled(View)(entity);

    /// <summary>Whether a deadline of the row is running; null for a list that shows none.</summary>
    public bool? HasRunningDeadline(TRow row) =>
        columns.Values.Any(column => column.IsRunning is not null) ? columns.Values.Any(column => column.IsRunning?.Invoke(row) == true) : null;

    private IEnumerable<string> NumberFields => SearchNumbers.Select(number => number.Body).OfType<MemberExpression>().Select(each => each.Member.Name);

    private bool SourceTakesQuery => Source?.Method.GetParameters().Any(parameter => parameter.ParameterType == typeof(ListQuery)) == true;

    private Expression<Func<T, string?>>[] SearchFields =>
        [
            .. SearchNumbers,
            .. SearchTexts
                ?? (SourceTakesQuery ? [] : sharedFields.Value)
                    .Where(each => each.Type == typeof(string) && !each.Member.Name.EndsWith("Id", StringComparison.Ordinal) && !IsCounty(each))
                    .ExceptBy(NumberFields, each => each.Member.Name)
                    .Select(each => Expression.Lambda<Func<T, string?>>(each, EntityParameter)),
        ];

    // What belongs to the whole installation shows no area and is not filtered by one.
    private Expression<Func<T, string>>? CountyField =>
        DivisionOf
        ?? (!SourceTakesQuery && sharedFields.Value.Find(IsCounty) is { } county ? Expression.Lambda<Func<T, string>>(county, EntityParameter) : null);

    private string? DefaultOrder => Sort ?? (At is null ? null : "-" + LatestOrder);

    private static bool IsCounty(MemberExpression field) => field.Member.Name == nameof(IDivisionScoped.Division);

    private static List<MemberExpression> FindSharedFields() =>
        [
            .. from rowField in typeof(TRow).GetProperties()
            let field = typeof(T).GetProperty(rowField.Name)
            where field is not null && field.PropertyType == rowField.PropertyType
            select Expression.Property(EntityParameter, field),
        ];

    private static Expression<Func<T, TRow>> BuildDefaultView()
    {
        if (typeof(T) == typeof(TRow))
            return Expression.Lambda<Func<T, TRow>>(EntityParameter, EntityParameter);
        var row = typeof(TRow).GetConstructors().Single();
        var fields = row.GetParameters()
            .Select(rowField =>
                typeof(T).GetProperty(rowField.Name!) is { } field && rowField.ParameterType.IsAssignableFrom(field.PropertyType)
                    ? Expression.Property(EntityParameter, field)
                    : throw new ArgumentException($"{typeof(T).Name} has no {rowField.Name} of the row's type. Give the list a view that makes the row.")
            );
        return Expression.Lambda<Func<T, TRow>>(Expression.New(row, fields), EntityParameter);
    }

    // An unknown sort name falls back to the first order, so the default order is put first.
    private SortKeyMap<T> BuildOrders()
    {
        Dictionary<string, Expression<Func<T, object?>>> all = [];
        if (At is not null)
            all[LatestOrder] = Expression.Lambda<Func<T, object?>>(Expression.Convert(At.Body, typeof(object)), At.Parameters);
        foreach (var field in OnlyDeclaredSortKeys ? [] : sharedFields.Value.Where(each => each.Type.IsValueType || each.Type == typeof(string)))
            all[JsonNamingPolicy.CamelCase.ConvertName(field.Member.Name)] = Expression.Lambda<Func<T, object?>>(
                Expression.Convert(field, typeof(object)),
                EntityParameter
            );
        foreach (var (name, order) in SortKeys)
            all[name] = order;
        var (sortOrders, defaultName) = (new SortKeyMap<T>(DefaultOrder), DefaultOrder?.TrimStart('-'));
        if (defaultName is not null)
            sortOrders[defaultName] = all.GetValueOrDefault(defaultName)
                ?? throw new InvalidOperationException($"The list {Title} has no order {defaultName}.");
        foreach (var (name, order) in all)
            sortOrders[name] = order;
        return sortOrders;
    }
}
