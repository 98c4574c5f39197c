using System.Linq.Expressions;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Routing;
using Microsoft.EntityFrameworkCore;
using Qingjian.Platform.Edge;
using Qingjian.Platform.Sheets;
using Qingjian.Platform.Storage;

namespace Qingjian.Platform.Papers;

/// <summary>文号登记簿: every number of a series that was given in the caller's area, also those of cancelled papers.</summary>
internal static class ListNumbers
{
    /// <param name="Id">Id of the paper.</param>
    internal sealed record Row(string Id, string Number, string Title, DateOnly PrintedOn, string IssuedByName, string? CancelledReason);

    private static readonly Orders<Paper> Orders = new("-issuedAt")
    {
        ["issuedAt"] = p => p.IssuedAt,
        ["printedOn"] = p => p.IssuedAt,
        ["title"] = p => p.Title,
    };

    private static readonly Expression<Func<Paper, Row>> View = p => new Row(p.Id, p.Number!, p.Title, p.PrintedOn, p.IssuedByName, p.CancelledReason);

    private static readonly SheetColumns<Row> Columns = new()
    {
        ["number"] = new("文号", r => r.Number, 28),
        ["title"] = new("文书", r => r.Title, 32),
        ["printedOn"] = new("日期", r => r.PrintedOn, 14),
        ["issuedByName"] = new("制作人", r => r.IssuedByName, 12),
        ["cancelledReason"] = new("作废理由", r => r.CancelledReason, 32),
    };

    public static void Map(RouteGroupBuilder numbers)
    {
        numbers.MapGet("/", List).Requires(ReadPaper.Reads);
        numbers.MapGet("/export", Export).Requires(ReadPaper.Reads);
    }

    private static async Task<Ok<Page<Row>>> List([AsParameters] ListQuery query, string? kind, PlatformDb db, CancellationToken stop) =>
        TypedResults.Ok(await Found(query, kind, db).ToPage(query, Orders, View, stop));

    private static IQueryable<Paper> Found(ListQuery query, string? kind, PlatformDb db) =>
        db.Set<Paper>()
            .AsNoTracking()
            .Where(p => p.Number != null && db.Set<PaperNumber>().Any(n => n.PaperId == p.Id && (kind == null || n.Kind == kind)))
            .Saying(query, p => p.Number, p => p.Title)
            .In(query.Division)
            .Between(query, p => p.IssuedAt);

    private static async Task<FileStreamHttpResult> Export(
        [AsParameters] ListQuery query,
        [AsParameters] SheetRequest sheet,
        string? kind,
        PlatformDb db,
        CancellationToken stop
    )
    {
        var rows = await Found(query, kind, db).ToAll(query, Orders, View, stop);
        return await sheet.Answer(
            "文号登记簿",
            query,
            Columns,
            rows,
            new Act("document.export", "list", "paper-numbers", $"导出文号登记簿 {rows.Count} 条"),
            stop
        );
    }
}
