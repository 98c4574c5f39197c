using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Platform.Core.Overview;

namespace Qingjian.Matters;

/// <summary>The later steps on the way from an order to a case: clue and inspection.</summary>
internal sealed class MatterStages(MattersDb db) : IStageSource
{
    public async Task<IReadOnlyList<Stage>> Read(string? division, StageSpan span, CancellationToken ct)
    {
        var (since, from) = (BeijingTime.StartOf(span.Before), BeijingTime.StartOf(span.From));
        var clues = await db
            .Clues.AsNoTracking()
            .InDivision(division)
            .Where(c => c.RegisteredAt >= since)
            .Select(c => new
            {
                c.ThreadId,
                c.FoundAt,
                c.RegisteredAt,
            })
            .Shared(ct);
        var visits = await db
            .Inspections.AsNoTracking()
            .InDivision(division)
            .Where(i => i.StartedAt >= since)
            .Select(i => new { i.ThreadId, i.StartedAt })
            .Shared(ct);

        var registeredAtByThread = clues.GroupBy(clue => clue.ThreadId).ToDictionary(group => group.Key, group => group.Min(clue => clue.RegisteredAt));
        var waiting = await db.Clues.AsNoTracking().InDivision(division).CountAsync(c => c.State == ClueState.Registered, ct);
        var drafts = await db.Inspections.AsNoTracking().InDivision(division).Where(i => i.State == InspectionState.Draft).SharedCount(ct);

        return
        [
            new(
                30,
                CountFigure(
                    "登记线索",
                    clues.Count(c => c.RegisteredAt >= from),
                    "条",
                    $"近{span.Length}天登记的线索，督办核实转来的和其他来源的均计入",
                    "/clues"
                ),
                [WaitingFigure("待初核", waiting, "条", "已登记、尚未初核的线索", "/clues?state=registered")],
                StageSpan.Median(clues.Where(c => c.RegisteredAt >= from).Select(c => c.RegisteredAt - c.FoundAt)),
                StageSpan.Median(clues.Where(c => c.RegisteredAt < from).Select(c => c.RegisteredAt - c.FoundAt)),
                Permission.ReadClues
            ),
            new(
                40,
                // 现场检查 is the name of the count of InspectionSet, which has imported visits too. Those have no record.
                CountFigure(
                    "检查笔录",
                    visits.Count(i => i.StartedAt >= from),
                    "份",
                    $"近{span.Length}天开始制作的现场检查笔录，不含历史导入的检查",
                    "/inspections"
                ),
                [WaitingFigure("检查中", drafts, "次", "已开始、笔录尚未封存的现场检查", "/inspections?state=draft")],
                StageSpan.Median(TimesToVisit(thisTime: true)),
                StageSpan.Median(TimesToVisit(thisTime: false)),
                Permission.ReadClues
            ),
        ];

        IEnumerable<TimeSpan> TimesToVisit(bool thisTime) =>
            visits
                .Where(visit => visit.StartedAt >= from == thisTime && registeredAtByThread.ContainsKey(visit.ThreadId))
                .Select(visit => visit.StartedAt - registeredAtByThread[visit.ThreadId]);

        Figure CountFigure(string title, int value, string unit, string definition, string path) =>
            new(title, value, unit, definition, $"{path}?{span.ToQueryString(division)}");

        Figure WaitingFigure(string title, int value, string unit, string definition, string path) =>
            new(title, value, unit, definition, path + StageSpan.FormatDivisionQuery('&', division));
    }
}
