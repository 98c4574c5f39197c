using System.Reflection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files.Sheets;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Platform.Core.Lists;

// Maps the endpoints of the list, and describes it to the pages.
public sealed partial class ListDefinition<T, TRow>
{
    private static readonly PropertyInfo? RowId = typeof(TRow).GetProperty("Id");

    /// <summary>Maps <c>GET path</c> and <c>GET path/export</c>.</summary>
    /// <typeparam name="TFilter">A record of the list's own query parameters, and of those in its route.</typeparam>
    /// <returns>The endpoint of the list.</returns>
    public RouteHandlerBuilder Map<TFilter>(RouteGroupBuilder group, string path = "/")
        where TFilter : notnull =>
        Map<TFilter>(group, path, Source ?? throw new InvalidOperationException($"The list {Title} needs a Source."), Tabs ?? [], Topic, ExportAudit);

    /// <summary>Maps the list and its export, for a list without filters of its own.</summary>
    public RouteHandlerBuilder Map(RouteGroupBuilder group, string path = "/") => Map<NoFilter>(group, path);

    internal RouteHandlerBuilder Map<TFilter>(
        RouteGroupBuilder group,
        string path,
        Delegate from,
        Tabs<T> tabs,
        string? topic,
        (string, string, string) exported
    )
        where TFilter : notnull
    {
        var (kind, type, id) = exported;
        group
            .MapGet(
                $"{path.TrimEnd('/')}/export",
                async Task<Outcome<FileStreamHttpResult>> (
                    [AsParameters] ListQuery query,
                    [AsParameters] TFilter filter,
                    [AsParameters] SheetRequest sheet,
                    string? only,
                    bool? waitsForMe,
                    HttpContext http
                ) =>
                {
                    var call = new ListCall(query with { IsExport = true }, filter, http.RequestServices, http.RequestAborted)
                    {
                        OnlyWaiting = waitsForMe == true,
                    };
                    var ticked = string.IsNullOrEmpty(only) || RowId is null ? null : only.Split(',');
                    sheet.Progress.Title = Title;
                    if (!(await ReadAll(from, tabs, ticked, call)).Try(out var all, out var why))
                        return why;
                    all = KeepTicked(all, ticked);
                    sheet.Progress.Total = all.Count;
                    var head = BuildExportHead is null ? new(Title, query.Scope) : (ExportHead)(await call.Call(BuildExportHead))!;
                    var audit = new AuditRecord(kind, type, head.ObjectId ?? id, $"导出{head.Title} {all.Count} 条");
                    return await sheet.Answer(head.Title, head.Scope, Sheet, all.Rows, audit, call.Cancellation);
                }
            )
            .Requires(Reads);
        return group
            .MapGet(
                path,
                async Task<Outcome<Page<TRow>>> (
                    [AsParameters] ListQuery query,
                    [AsParameters] TFilter filter,
                    bool? cells,
                    bool? waitsForMe,
                    CallerContext caller,
                    HttpContext http
                ) =>
                {
                    var call = new ListCall(query, filter, http.RequestServices, http.RequestAborted)
                    {
                        OnlyWaiting = waitsForMe == true,
                        CountsUnfinished = cells == true,
                    };
                    if (!(await ColumnCipher.ReadForList(() => ReadPage(from, tabs, call))).Try(out var page, out var why))
                        return why;
                    return page with
                    {
                        Items = [.. page.Items.Select(caller.ShowToCaller)],
                        Cells = cells == true ? await BuildCells(page.Items, from, call) : page.Cells,
                    };
                }
            )
            .Requires(Reads)
            .WithSummary($"列出{Title}")
            .WithMetadata(new Searchable(() => ToSearchedList(typeof(TFilter), from, tabs)))
            .WithMetadata(
                new DeclaredList(
                    services => DescribeList(typeof(TFilter), tabs, topic) with { Many = FindBulkPermissions(services), Steps = HasSteps(from, services) },
                    () => new(typeof(TRow), [.. NumberFields], CountyField is not null)
                )
            );
    }

    private List<Permission>? FindBulkPermissions(IServiceProvider services)
    {
        var rowActions = services.GetServices<RowActions>().FirstOrDefault(each => each.Thing == (RowsOf ?? typeof(T)));
        return RowId is not null && rowActions?.Duties.Distinct().ToList() is [_, ..] permissions ? permissions : null;
    }

    private ShownList DescribeList(Type filter, Tabs<T> tabs, string? topic)
    {
        // The build writes the API description, so an inconsistent declaration fails the build.
        _ = BuildExportSelector();
        if (ToRows is null)
            _ = View;
        else if (
            ToRows.Method.ReturnType is var returnType
            && !(ConvertsInBatches ? typeof(IEnumerable<TRow>).IsAssignableFrom(returnType.GenericTypeArguments[0]) : returnType == typeof(TRow))
        )
            throw new InvalidOperationException($"ToRows of the list {Title} makes no {typeof(TRow).Name}.");
        return new(
            topic,
            DefaultOrder,
            columns.DescribeColumns(orders.Value.ContainsKey),
            [.. tabs.ListShownTabs()],
            [
                .. filter
                    .GetConstructors()
                    .SelectMany(each => each.GetParameters())
                    .Where(each => each.IsDefined(typeof(OfferedAttribute)))
                    .Select(ToShownFilter),
            ],
            IsSelectable
        );
    }

    private static ShownFilter ToShownFilter(ParameterInfo field) =>
        new(
            JsonNamingPolicy.CamelCase.ConvertName(field.Name!),
            field.GetCustomAttribute<OfferedAttribute>()!.Label,
            (Nullable.GetUnderlyingType(field.ParameterType) ?? field.ParameterType).GenericTypeArguments is [var enumType]
                ? EnumLabels.ListLabels(enumType).ToDictionary(each => JsonNamingPolicy.CamelCase.ConvertName(each.Key), each => each.Value.Word)
                : null
        );
}

/// <summary>The filter of a list that has none of its own.</summary>
internal sealed record NoFilter;

/// <summary>The heading of an export.</summary>
/// <param name="Title">Also the name of the file.</param>
/// <param name="Scope">Which rows, in words; null for all.</param>
/// <param name="ObjectId">The id under which the audit log records the export, where that is not the declared id.</param>
public sealed record ExportHead(string Title, string? Scope, string? ObjectId = null);
