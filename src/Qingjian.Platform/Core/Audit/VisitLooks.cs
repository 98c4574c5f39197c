using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Core.Audit;

/// <summary>Somebody saw a planned visit on a day.</summary>
/// <param name="Name">His name.</param>
/// <param name="Post">His post then.</param>
/// <param name="At">The first time on that day.</param>
public sealed record VisitLook(string Name, string Post, DateTimeOffset At);

/// <summary>Who looked at a planned visit, on its page, in a list or in an export: one audit record for each person, visit and day.</summary>
public static class VisitLooks
{
    private const string Kind = "task.look";

    /// <summary>The looks at a task, the latest first.</summary>
    public static async Task<IReadOnlyList<VisitLook>> ListLooks(this ModuleDb db, string taskId, CancellationToken ct)
    {
        ArgumentNullException.ThrowIfNull(db);
        var rows = await db.Set<AuditRow>()
            .AsNoTracking()
            .Where(row => row.ObjectId == taskId && row.Kind == Kind)
            .OrderBy(row => row.Position)
            .ToListAsync(ct);
        // Two requests of one moment may both have been the first of the day.
        return [.. rows.DistinctBy(row => (row.PersonId, BeijingTime.DayOf(row.At))).Reverse().Select(row => new VisitLook(row.PersonName, row.Post, row.At))];
    }

    /// <summary>The record is written before the first byte of the answer, so nothing is seen without it.</summary>
    internal static async Task Record(HttpContext http, RequestDelegate next)
    {
        var context = http.RequestServices.GetRequiredService<CallerContext>();
        if (!HttpMethods.IsGet(http.Request.Method) || context.Current is not { Role: not null } reader)
        {
            await next(http);
            return;
        }
        var taskIds = context.TasksRead = [];
        http.Response.OnStarting(() => Write(http, reader, taskIds));
        await next(http);
        // Covers an answer that is streamed while its rows are still being read.
        await Write(http, reader, taskIds);
    }

    private static async Task Write(HttpContext http, Caller reader, HashSet<string> taskIds)
    {
        if (taskIds.Count == 0 || http.Response.StatusCode >= StatusCodes.Status400BadRequest)
            return;
        List<string> ids = [.. taskIds];
        taskIds.Clear();
        await using var scope = http.RequestServices.CreateAsyncScope();
        scope.ServiceProvider.GetRequiredService<CallerContext>().Current = reader;
        var db = scope.ServiceProvider.GetRequiredService<PlatformDb>();
        var withheld = db.WithheldVisits().Select(visit => visit.ObjectId);
        await Note(db, db.ComingVisits.Where(visit => ids.Contains(visit.ObjectId) && !withheld.Contains(visit.ObjectId)));
    }

    /// <summary>Records the caller's look at each of some visits, unless he has looked at it today.</summary>
    internal static async Task Note(PlatformDb db, IQueryable<ComingVisit> visits)
    {
        var (person, since) = (db.Caller.PersonId, BeijingTime.StartOf(db.Today));
        var newLooks = await visits.Select(visit => new { visit.ObjectId, visit.Number }).ToListAsync();
        if (newLooks.Count == 0)
            return;
        // Queried by the ids alone: given the day, PostgreSQL may read all of today's audit log.
        var ids = newLooks.ConvertAll(visit => visit.ObjectId);
        var looks = db.Audit.Where(row => ids.Contains(row.ObjectId) && row.Kind == Kind && row.PersonId == person).GroupBy(row => row.ObjectId);
        var seenToday = await looks.Where(same => same.Max(row => row.At) >= since).Select(same => same.Key).ToHashSetAsync();
        newLooks.RemoveAll(visit => seenToday.Contains(visit.ObjectId));
        if (newLooks.Count > 0)
            await db.CommitAll(
                newLooks.ConvertAll(visit => new AuditRecord(Kind, "task", visit.ObjectId, $"查看尚未实施的任务 {visit.Number}")),
                CancellationToken.None
            );
    }
}
