using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Routing;
using Microsoft.EntityFrameworkCore;
using Qingjian.Platform.Access;
using Qingjian.Platform.Edge;
using Qingjian.Platform.Sheets;
using Qingjian.Platform.Storage;
using Qingjian.Registry.Contract;

namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>涉企检查频次: each visited enterprise with its visits of a year, the most visited first.</summary>
internal static class ListVisits
{
    /// <param name="Made">Visits that count.</param>
    /// <param name="Cap">Most in a year.</param>
    /// <param name="ByClue">Visits that followed a clue or a problem and do not count.</param>
    /// <param name="LastOn">Day of the last visit.</param>
    /// <param name="NextOn">Day of the next one, from today.</param>
    internal sealed record Row(string EnterpriseId, string EnterpriseName, string Division, int Made, int Cap, int ByClue, DateOnly? LastOn, DateOnly? NextOn);

    private static readonly SheetColumns<Row> Columns = new()
    {
        ["enterpriseName"] = new("企业", row => row.EnterpriseName, 34),
        ["made"] = new("已派检查（次）", row => row.Made, 12),
        ["cap"] = new("年度上限（次）", row => row.Cap, 14),
        ["byClue"] = new("不计入的线索核查（次）", row => row.ByClue, 20),
        ["lastOn"] = new("最近检查", row => row.LastOn, 12),
        ["nextOn"] = new("计划检查", row => row.NextOn, 12),
    };

    public static void Map(RouteGroupBuilder visits)
    {
        visits.MapGet("/", List).Requires(Duty.ReadClues);
        visits.MapGet("/export", Export).Requires(Duty.ReadClues);
    }

    private static async Task<Ok<Page<Row>>> List(
        [AsParameters] ListQuery query,
        int? year,
        MattersDb db,
        VisitBudget budget,
        ISources sources,
        CancellationToken stop
    ) => TypedResults.Ok((await Rows(query, year, db, budget, sources, stop)).ToPage(query));

    private static async Task<FileStreamHttpResult> Export(
        [AsParameters] ListQuery query,
        int? year,
        [AsParameters] SheetRequest sheet,
        MattersDb db,
        VisitBudget budget,
        ISources sources,
        CancellationToken stop
    )
    {
        var rows = await Rows(query, year, db, budget, sources, stop);
        return await sheet.Answer("涉企检查频次", query, Columns, rows, new Act("visit.export", "visit", "list", $"导出涉企检查频次 {rows.Count} 条"), stop);
    }

    private static async Task<IReadOnlyList<Row>> Rows(ListQuery query, int? year, MattersDb db, VisitBudget budget, ISources sources, CancellationToken stop)
    {
        var today = db.Today;
        var visits = await VisitBudget
            .In(db.Tasks, Math.Clamp(year ?? today.Year, 2000, 2100))
            .Where(task => task.EnterpriseId != null)
            .Saying(query, task => task.Target)
            .In(query.Division)
            .Select(task => new
            {
                task.EnterpriseId,
                task.Target,
                task.Division,
                Follows = task.ClueId != null || task.ProblemId != null,
                task.VisitOn,
            })
            .ToListAsync(stop);
        var keyUnits = await sources.KeyUnits(stop);
        return
        [
            .. visits
                .GroupBy(visit => visit.EnterpriseId!)
                .Select(of => new Row(
                    of.Key,
                    of.First().Target,
                    of.First().Division,
                    of.Count(visit => !visit.Follows),
                    budget.CapOf(keyUnits.Contains(of.Key), today),
                    of.Count(visit => visit.Follows),
                    of.Where(visit => visit.VisitOn < today).Max(visit => visit.VisitOn),
                    of.Where(visit => visit.VisitOn >= today).Min(visit => visit.VisitOn)
                ))
                .OrderByDescending(row => row.Made)
                .ThenBy(row => row.EnterpriseName, StringComparer.Ordinal),
        ];
    }
}
