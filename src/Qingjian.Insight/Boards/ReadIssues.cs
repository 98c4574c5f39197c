using System.Linq.Expressions;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Routing;
using Microsoft.EntityFrameworkCore;
using Qingjian.Insight.Analysis;
using Qingjian.Platform.Access;
using Qingjian.Platform.Edge;
using Qingjian.Platform.Sheets;
using Qingjian.Platform.Storage;
using Qingjian.Vocabulary;

namespace Qingjian.Insight.Boards;

/// <summary>The reports that were made for the caller, and their files.</summary>
internal static class ReadIssues
{
    internal sealed record Row(
        string Id,
        string BoardId,
        string Title,
        Rhythm Rhythm,
        DateOnly FromDay,
        DateOnly ToDay,
        DateTimeOffset MadeAt,
        IReadOnlyList<BoardIssueSection> Sections
    );

    private static readonly Expression<Func<BoardIssue, Row>> View = issue =>
        new(issue.Id, issue.BoardId, issue.Title, issue.Rhythm, issue.FromDay, issue.ToDay, issue.MadeAt, issue.Sections);

    private static readonly Orders<BoardIssue> Orders = new("-madeAt") { ["madeAt"] = issue => issue.MadeAt, ["fromDay"] = issue => issue.FromDay };
    private static readonly Tabs<BoardIssue, Rhythm> Tabs = new(issue => issue.Rhythm);

    private static readonly SheetColumns<Row> Columns = new()
    {
        ["title"] = new("报告", row => row.Title, 50),
        ["rhythm"] = new("周期", row => row.Rhythm.InChinese(), 10),
        ["fromDay"] = new("起", row => row.FromDay, 12),
        ["toDay"] = new("止", row => row.ToDay, 12),
        ["madeAt"] = new("生成时间", row => row.MadeAt, 20),
    };

    public static void Map(RouteGroupBuilder issues)
    {
        issues.MapGet("/", List).Requires(Duty.ReadReports);
        issues.MapGet("/export", Export).Requires(Duty.ReadReports);
        issues.MapGet("/{id}", Read).Requires(Duty.ReadReports);
        issues.MapGet("/{id}/file", File).Requires(Duty.ReadReports);
    }

    private static async Task<Ok<Page<Row>>> List([AsParameters] ListQuery query, InsightDb db, CancellationToken stop) =>
        TypedResults.Ok(await Found(db, query).ToPage(query, Orders, Tabs, View, stop));

    private static async Task<FileStreamHttpResult> Export(
        [AsParameters] ListQuery query,
        [AsParameters] SheetRequest sheet,
        InsightDb db,
        CancellationToken stop
    )
    {
        var rows = await Found(db, query).ToAll(query, Orders, Tabs, View, stop);
        return await sheet.Answer("定时报告", query, Columns, rows, new Act("board.export", "list", "board-issues", $"导出定时报告清单{rows.Count}条"), stop);
    }

    private static async Task<Results<Ok<Row>, ProblemHttpResult>> Read(string id, InsightDb db, CancellationToken stop) =>
        await Own(db).Where(issue => issue.Id == id).Select(View).FirstOrDefaultAsync(stop) is { } row ? TypedResults.Ok(row) : Problems.NotFound();

    private static async Task<Results<FileContentHttpResult, ProblemHttpResult>> File(
        string id,
        Word<AnalysisFormat>? format,
        InsightDb db,
        CancellationToken stop
    )
    {
        if (await Own(db).FirstOrDefaultAsync(each => each.Id == id, stop) is not { } issue)
            return Problems.NotFound();
        await db.Commit(new Act("board.export", Board.Type, issue.BoardId, $"下载{issue.Title}"), stop);
        var kind = format?.Value ?? AnalysisFormat.Docx;
        return AnalysisFile.Download(kind is AnalysisFormat.Xlsx ? issue.Xlsx : issue.Docx, issue.Title, kind);
    }

    private static IQueryable<BoardIssue> Found(InsightDb db, ListQuery query) =>
        Own(db).Saying(query, issue => issue.Title).In(query.Division).Between(query, issue => issue.MadeAt);

    private static IQueryable<BoardIssue> Own(InsightDb db)
    {
        var person = db.Caller.PersonId;
        return db.Set<BoardIssue>().AsNoTracking().Where(issue => issue.PersonId == person);
    }
}
