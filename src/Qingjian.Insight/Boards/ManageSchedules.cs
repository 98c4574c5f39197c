using Qingjian.Platform.Core.Datasets;

namespace Qingjian.Insight.Boards;

/// <summary>People subscribe for themselves to any board that they can open. The report for the period that has just ended is generated at once.</summary>
internal static class ManageSchedules
{
    internal sealed record Request(string BoardId, Rhythm Rhythm);

    /// <param name="Halted">Why the due issue cannot be made; empty while nothing prevents it.</param>
    internal sealed record View(string Id, string BoardId, string Title, Rhythm Rhythm, DateOnly DueOn, string Halted);

    public static void Map(RouteGroupBuilder schedules)
    {
        schedules.MapGet("/", List).Requires(Permission.ReadReports).WithSummary("列出定时报告的订阅");
        schedules.MapPost("/", Subscribe).Requires(Permission.ReadReports).WithSummary("订阅定时报告");
        schedules.MapDelete("/{id}", Unsubscribe).Requires(Permission.ReadReports).WithSummary("取消定时报告的订阅");
    }

    private static async Task<Ok<List<View>>> List(InsightDb db, CancellationToken ct) =>
        TypedResults.Ok((await QueryOwnSchedules(db).OrderBy(each => each.DueOn).ThenBy(each => each.Title).ToListAsync(ct)).ConvertAll(ToView));

    private static async Task<Outcome<View>> Subscribe(Request request, HttpContext http, InsightDb db, MakeIssue issue, CancellationToken ct)
    {
        if (!Enum.IsDefined(request.Rhythm) || await db.FindBoard(request.BoardId, ct) is not { } board)
            return Refusal.NotFound;
        var post = db.Caller.PostId;
        if (await QueryOwnSchedules(db).AnyAsync(each => each.PostId == post && each.BoardId == board.Id && each.Rhythm == request.Rhythm, ct))
            return Refusal.OfField("schedule-exists", "rhythm", $"该看板已经{request.Rhythm.InChinese()}生成报告，请在“定时报告”中查看。");
        var schedule = new BoardSchedule
        {
            Id = NewId.Make(),
            BoardId = board.Id,
            Title = board.Title,
            Rhythm = request.Rhythm,
            PersonId = db.Caller.PersonId,
            PostId = post,
            Site = $"{http.Request.Scheme}://{http.Request.Host}",
            DueOn = request.Rhythm.PeriodContaining(db.Today).From,
        };
        db.Add(schedule);
        return await issue.MakeDueIssue(schedule, ct) is { } why ? why : ToView(schedule);
    }

    private static async Task<Refusal?> Unsubscribe(string id, InsightDb db, CancellationToken ct)
    {
        if (await QueryOwnSchedules(db).FirstOrDefaultAsync(each => each.Id == id, ct) is not { } schedule)
            return Refusal.NotFound;
        db.Remove(schedule);
        await db.Commit(new AuditRecord("board.unschedule", Board.Type, schedule.BoardId, $"取消定时报告“{schedule.Title}”"), ct);
        return null;
    }

    private static IQueryable<BoardSchedule> QueryOwnSchedules(InsightDb db)
    {
        var (person, former) = (db.Caller.PersonId, db.Caller.FirstPersonId);
        return db.Set<BoardSchedule>().Where(each => each.PersonId == person || each.PersonId == former);
    }

    private static View ToView(BoardSchedule each) => new(each.Id, each.BoardId, each.Title, each.Rhythm, each.DueOn, each.Halted);
}
