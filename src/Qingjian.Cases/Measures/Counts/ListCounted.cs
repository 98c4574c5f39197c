using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Routing;
using Qingjian.Platform.Access;
using Qingjian.Platform.Edge;
using Qingjian.Platform.Sheets;
using Qingjian.Platform.Storage;
using Qingjian.Registry.Contract;
using Qingjian.Vocabulary;

namespace Qingjian.Cases.Measures.Counts;

/// <summary>The rows behind a figure of the counts of measures.</summary>
internal static class ListCounted
{
    /// <param name="Kind">Key of the kind; the first kind when it is none.</param>
    /// <param name="Area">Only this county, or this city without its counties.</param>
    internal sealed record Filter(string? Kind = null, string? Area = null);

    internal sealed record Row(string Id, string Kind, string Title, string CaseId, string CaseNumber, string Division, string Area, DateTimeOffset At);

    private static readonly Orders<CountedRow> Order = new("-at") { ["at"] = row => row.At, ["title"] = row => row.Title };

    private static readonly SheetColumns<Row> Columns = new()
    {
        ["title"] = new("当事人或者案由", row => row.Title, 42),
        ["kind"] = new("措施", row => row.Kind, 16),
        ["caseNumber"] = new("案件", row => row.CaseNumber, 24),
        ["area"] = new("区域", row => row.Area, 20),
        ["at"] = new("日期", row => BeijingTime.DayOf(row.At), 12),
    };

    public static void Map(RouteGroupBuilder measures)
    {
        measures.MapGet("/counted", List).Requires(Duty.ReadCases);
        measures.MapGet("/counted/export", Export).Requires(Duty.ReadCases);
    }

    private static async Task<Ok<Page<Row>>> List(
        [AsParameters] ListQuery query,
        [AsParameters] Filter filter,
        MattersDb db,
        CountedKinds kinds,
        IDivisions divisions,
        CancellationToken stop
    )
    {
        var (kind, rows) = Found(query, filter, db, kinds);
        return TypedResults.Ok((await rows.ToPage(query, Order, stop)).As(row => View(row, kind, divisions)));
    }

    private static async Task<FileStreamHttpResult> Export(
        [AsParameters] ListQuery query,
        [AsParameters] Filter filter,
        [AsParameters] SheetRequest sheet,
        MattersDb db,
        CountedKinds kinds,
        IDivisions divisions,
        CancellationToken stop
    )
    {
        var (kind, rows) = Found(query, filter, db, kinds);
        var all = await rows.ToAll(query, Order, stop);
        return await sheet.Answer(
            kind.Title,
            query,
            Columns,
            all.Select(row => View(row, kind, divisions)),
            new Act("case.export", "case", "list", $"导出{kind.Title} {all.Count} 件"),
            stop
        );
    }

    private static (CountedKind Kind, IQueryable<CountedRow> Rows) Found(ListQuery query, Filter filter, MattersDb db, CountedKinds kinds)
    {
        var (kind, area) = (kinds.All.FirstOrDefault(each => each.Key == filter.Kind) ?? kinds.All[0], filter.Area);
        var rows = kind.Within(db, query).Saying(query, row => row.Title, row => row.CaseNumber);
        return (kind, string.IsNullOrEmpty(area) ? rows : rows.Where(row => row.Division.StartsWith(area)));
    }

    private static Row View(CountedRow row, CountedKind kind, IDivisions divisions) =>
        new(row.Id, kind.Title, row.Title, row.CaseId, row.CaseNumber, row.Division, divisions.NameOf(row.Division), row.At!.Value);
}
