namespace Qingjian.Insight.Boards;

/// <summary>Makes the next issue of each due schedule, as its owner. Missed periods are caught up one per run.</summary>
[Job("生成定时报告")]
internal sealed class MakeDueIssues(InsightDb db, IPostHolders holders, IServiceScopeFactory scopes, ILogger<MakeDueIssues> log) : IRecurringJob
{
    public static readonly TimeSpan Every = TimeSpan.FromMinutes(10);

    public async Task Run(CancellationToken ct)
    {
        var today = db.Today;
        foreach (var schedule in await db.Set<BoardSchedule>().AsNoTracking().Where(each => each.DueOn <= today).ToListAsync(ct))
            try
            {
                await MakeAsOwner(schedule, ct);
            }
            catch (DbUpdateConcurrencyException)
            { /* another process made it, or its owner ended it */
            }
            catch (Exception fault) when (fault is not OperationCanceledException)
            {
                log.LogError(fault, "The report of schedule {Schedule} failed; it is tried again.", schedule.Id);
            }
    }

    private async Task MakeAsOwner(BoardSchedule schedule, CancellationToken ct)
    {
        await using var scope = scopes.AsSystem();
        var scopedDb = scope.ServiceProvider.GetRequiredService<InsightDb>();
        scopedDb.Attach(schedule);
        Refusal? why = Refusal.Of("schedule-post", "设定时所在的岗位已经结束，或账号已停用。请取消该项定时，在当前岗位上重新设定。");
        if (await holders.FindCaller(schedule.PostId, ct) is { } owner && owner.May(Permission.ReadReports))
        {
            scope.ServiceProvider.GetRequiredService<CallerContext>().Current = owner;
            why = await scope.ServiceProvider.GetRequiredService<MakeIssue>().MakeDueIssue(schedule, ct);
        }
        if (why is null || why.Message == schedule.Halted)
            return;
        schedule.Halted = why.Message;
        await scopedDb.Commit(new AuditRecord("board.halt", Board.Type, schedule.BoardId, $"定时报告“{schedule.Title}”未能生成") { Reason = why.Message }, ct);
    }
}
