using System.Linq.Expressions;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Qingjian.Platform.Access;
using Qingjian.Platform.Edge;
using Qingjian.Platform.Sheets;
using Qingjian.Platform.Storage;
using Qingjian.Vocabulary;

namespace Qingjian.Staff.Practice.Runs;

/// <summary>实训成绩: everybody's own; those of the area for whoever trains it or keeps its files.</summary>
internal static class ListRuns
{
    internal sealed record Row(
        string Id,
        string SceneId,
        string Title,
        string PersonId,
        string Name,
        string Unit,
        string? BaseName,
        int Attempt,
        bool Counts,
        DateTimeOffset BegunAt,
        int? Score,
        int? Seconds,
        SceneRunState State
    );

    internal sealed record Filter(string? Person = null, string? Base = null, string? Scene = null);

    public static readonly Expression<Func<SceneRun, Row>> View = r => new Row(
        r.Id,
        r.SceneId,
        r.Title,
        r.PersonId,
        r.Name,
        r.Unit,
        r.BaseName,
        r.Attempt,
        r.Counts,
        r.BegunAt,
        r.Score,
        r.Seconds,
        r.State
    );

    public static readonly Func<SceneRun, Row> Of = View.Compile();

    public static readonly Expression<Func<SceneRun, bool>> Counted = r => r.Counts && r.State == SceneRunState.Finished;

    private static readonly Orders<SceneRun> Orders = new("-begunAt")
    {
        ["begunAt"] = r => r.BegunAt,
        ["name"] = r => r.Name,
        ["score"] = r => r.Score ?? -1,
        ["seconds"] = r => r.Seconds ?? -1,
    };
    private static readonly Tabs<SceneRun, SceneRunState> Tabs = new(r => r.State) { ["counted"] = Counted };

    private static readonly SheetColumns<Row> Columns = new()
    {
        ["name"] = new("学员", row => row.Name, 12),
        ["unit"] = new("单位", row => row.Unit),
        ["title"] = new("场景", row => row.Title, 24),
        ["baseName"] = new("基地", row => row.BaseName, 30),
        ["score"] = new("得分", row => row.Score, 8),
        ["seconds"] = new("用时（秒）", row => row.Seconds, 12),
        ["attempt"] = new("次数", row => $"第{row.Attempt}次{(row.Counts ? "" : "，练习")}", 14),
        ["state"] = new("状态", row => row.State.InChinese(), 10),
        ["begunAt"] = new("开始时间", row => row.BegunAt, 20),
    };

    public static async Task<Ok<Page<Row>>> Handle([AsParameters] ListQuery query, [AsParameters] Filter filter, StaffDb db, CancellationToken stop) =>
        TypedResults.Ok(await Found(query, filter, db).ToPage(query, Orders, Tabs, View, stop));

    public static async Task<FileStreamHttpResult> Export(
        [AsParameters] ListQuery query,
        [AsParameters] Filter filter,
        [AsParameters] SheetRequest sheet,
        StaffDb db,
        CancellationToken stop
    )
    {
        var rows = await Found(query, filter, db).ToAll(query, Orders, Tabs, View, stop);
        return await sheet.Answer("实训成绩", query, Columns, rows, new Act("scene-run.export", "scene-run", "list", $"导出实训成绩 {rows.Count} 条"), stop);
    }

    public static IQueryable<SceneRun> Found(ListQuery query, Filter filter, StaffDb db) =>
        (db.Caller.May(Duty.RunTraining) || db.Caller.May(Duty.KeepStaffFiles) ? db.Set<SceneRun>() : ShowRun.Own(db))
            .Saying(query, r => r.Name, r => r.Unit, r => r.Title, r => r.BaseName)
            .In(query.Division)
            .Between(query, r => r.BegunAt)
            .Being(r => r.PersonId, filter.Person)
            .Being(r => r.BaseId, filter.Base)
            .Being(r => r.SceneId, filter.Scene);
}
