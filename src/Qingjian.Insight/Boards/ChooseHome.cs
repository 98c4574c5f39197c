namespace Qingjian.Insight.Boards;

/// <summary>设为首页.</summary>
internal static class ChooseHome
{
    /// <param name="BoardId">Empty for the overview.</param>
    internal sealed record Choice(string BoardId);

    public static void Map(RouteGroupBuilder home)
    {
        home.MapGet("/", Read).Requires(Permission.ReadReports).WithSummary("本人设为首页的看板");
        home.MapPut("/", Choose).Requires(Permission.ReadReports).WithSummary("把看板设为首页");
    }

    private static async Task<Ok<Choice>> Read(InsightDb db, CancellationToken ct)
    {
        var home = await db.FindAsync<HomeBoard>([db.Caller.PersonId], ct) ?? await db.FindAsync<HomeBoard>([db.Caller.FormerPersonId], ct);
        return TypedResults.Ok(new Choice(home?.BoardId ?? ""));
    }

    private static async Task<Refusal?> Choose(Choice choice, InsightDb db, CancellationToken ct)
    {
        if (await db.FindBoard(choice.BoardId.Length > 0 ? choice.BoardId : BoardTemplates.OverviewId, ct) is not { } board)
            return Refusal.NotFound;
        if (await db.FindAsync<HomeBoard>([db.Caller.PersonId], ct) is { } home)
            home.BoardId = choice.BoardId;
        else
            db.Add(new HomeBoard { PersonId = db.Caller.PersonId, BoardId = choice.BoardId });
        await db.Commit(new AuditRecord("board.home", Board.Type, board.Id, $"把“{board.Title}”设为首页"), ct);
        return null;
    }
}
