using System.Linq.Expressions;
using System.Text.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Routing;
using Qingjian.Platform.Access;
using Qingjian.Platform.Edge;
using Qingjian.Platform.Sheets;
using Qingjian.Platform.Storage;

namespace Qingjian.Platform.Lives;

/// <summary>
/// How things of one kind are listed. One record says what a row holds; from it come the list with its search, orders and tabs, and the export. That has the
/// fields which bear <see cref="ShowsAttribute"/>, and the columns given here. Free text is looked for in every text that row and thing share, and every such
/// field sorts; with a field for the area, the list filters by area too.
/// </summary>
/// <typeparam name="T">The thing.</typeparam>
/// <typeparam name="TRow">What a row shows; a field named as one of the thing's holds just that.</typeparam>
public sealed class Register<T, TRow> : SheetColumns<TRow>
    where T : class, ILiving
{
    private static readonly ParameterExpression Thing = Expression.Parameter(typeof(T));
    private static readonly List<MemberExpression> Shared =
    [
        .. from shown in typeof(TRow).GetProperties()
        let field = typeof(T).GetProperty(shown.Name)
        where field is not null && field.PropertyType == shown.PropertyType
        select Expression.Property(Thing, field),
    ];
    private static readonly Expression<Func<T, string?>>[] Texts =
    [
        .. Shared
            .Where(field =>
                field.Type == typeof(string) && !field.Member.Name.EndsWith("Id", StringComparison.Ordinal) && field.Member.Name != nameof(IScoped.Division)
            )
            .Select(field => Expression.Lambda<Func<T, string?>>(field, Thing)),
    ];

    private static readonly IReadOnlyList<ShownField> Shown = ShownField.Of(typeof(TRow));

    private readonly string title;
    private readonly Expression<Func<T, DateTimeOffset?>> at;

    /// <param name="title">Title of the export, e.g. 规则草案.</param>
    /// <param name="reads">Duty of whoever may look.</param>
    /// <param name="at">Instant that the days of the filter are about; the latest stands first.</param>
    /// <param name="view">Makes the row. Without it each field is the thing's of the same name.</param>
    /// <exception cref="ArgumentException">There is no view, and the thing lacks a field of the row.</exception>
    public Register(string title, Duty reads, Expression<Func<T, DateTimeOffset?>> at, Expression<Func<T, TRow>>? view = null)
    {
        ArgumentNullException.ThrowIfNull(at);
        (this.title, this.at, Reads, Orders, View) = (title, at, reads, OrdersBy(at), view ?? ByNames());
        foreach (var field in Shown)
            this[field.Key] = new(field.Shows.Label, row => field.CellOf(row!), field.Width);
    }

    /// <summary>What rows can be sorted by, beside the fields that row and thing share.</summary>
    public Orders<T> Orders { get; }

    internal Duty Reads { get; }

    /// <summary>Makes the row, in a query too.</summary>
    public Expression<Func<T, TRow>> View { get; }

    internal void Map<TState>(RouteGroupBuilder group, Life<T> life)
        where TState : struct, Enum
    {
        var tabs = new Tabs<T, TState>(Expression.Lambda<Func<T, TState>>(Expression.Property(Thing, nameof(ILiving<>.State)), Thing));
        group
            .MapGet("/", async Task<Ok<Page<TRow>>> ([AsParameters] ListQuery query, Desk<T> desk, CancellationToken stop) =>
                TypedResults.Ok(await Found(desk, query).ToPage(query, Orders, tabs, View, stop))
            )
            .Requires(Reads)
            .WithSummary($"列出{title}")
            .WithMetadata(new ShownList(life.Topic, Shown, Orders.ContainsKey));
        group
            .MapGet(
                "/export",
                async Task<FileStreamHttpResult> ([AsParameters] ListQuery query, [AsParameters] SheetRequest sheet, Desk<T> desk, CancellationToken stop) =>
                {
                    var rows = await Found(desk, query).ToAll(query, Orders, tabs, View, stop);
                    return await sheet.Answer(
                        title,
                        query,
                        this,
                        rows,
                        new Act($"{life.Trail}.export", life.Type, "list", $"导出{title} {rows.Count} 条"),
                        stop
                    );
                }
            )
            .Requires(Reads);
    }

    // What belongs to the whole house shows no area and is not filtered by one.
    private IQueryable<T> Found(Desk<T> desk, ListQuery query) =>
        desk.All.Saying(query, Texts).In(Shared.Exists(field => field.Member.Name == nameof(IScoped.Division)) ? query.Division : null).Between(query, at);

    private static Expression<Func<T, TRow>> ByNames()
    {
        var row = typeof(TRow).GetConstructors().Single();
        var fields = row.GetParameters()
            .Select(shown =>
                typeof(T).GetProperty(shown.Name!) is { } field && shown.ParameterType.IsAssignableFrom(field.PropertyType)
                    ? Expression.Property(Thing, field)
                    : throw new ArgumentException($"{typeof(T).Name} has no {shown.Name} of the row's type. Give the register a view that makes the row.")
            );
        return Expression.Lambda<Func<T, TRow>>(Expression.New(row, fields), Thing);
    }

    private static Orders<T> OrdersBy(Expression<Func<T, DateTimeOffset?>> at)
    {
        const string latest = "latest";
        var orders = new Orders<T>("-" + latest) { [latest] = Expression.Lambda<Func<T, object?>>(Expression.Convert(at.Body, typeof(object)), at.Parameters) };
        foreach (var field in Shared)
            orders[JsonNamingPolicy.CamelCase.ConvertName(field.Member.Name)] = Expression.Lambda<Func<T, object?>>(
                Expression.Convert(field, typeof(object)),
                Thing
            );
        return orders;
    }
}
