using Qingjian.Insight.Analysis;

namespace Qingjian.Insight.Boards;

/// <summary>Boards are made by anybody, opened by whoever has their address, and changed by their owner alone.</summary>
internal static class ManageBoards
{
    private const int MaxPieces = 30,
        MaxBoards = 100;

    /// <param name="Version">The version that the page loaded; 0 for a new board.</param>
    internal sealed record Request(long Version, [FormField("名称", MaxLength = 40)] string Title, AnalysisPeriod Period, IReadOnlyList<BoardPiece> Pieces);

    /// <param name="OwnerName">Empty for a template.</param>
    internal sealed record View(string Id, long Version, string Title, AnalysisPeriod Period, IReadOnlyList<BoardPiece> Pieces, string OwnerName, bool Mine);

    public static void Map(RouteGroupBuilder boards)
    {
        boards.MapGet("/", List).Requires(Permission.ReadReports).WithSummary("列出看板");
        boards.MapGet("/{id}", Read).Requires(Permission.ReadReports).WithSummary("看板详情");
        boards.MapPost("/", Create).Requires(Permission.ReadReports).WithSummary("新建看板");
        boards.MapPut("/{id}", Update).Requires(Permission.ReadReports).WithSummary("修改看板");
        boards.MapDelete("/{id}", Remove).Requires(Permission.ReadReports).WithSummary("删除看板");
    }

    private static async Task<Ok<IEnumerable<View>>> List(InsightDb db, CancellationToken ct) =>
        TypedResults.Ok(
            (await QueryOwnBoards(db).OrderBy(board => board.Title).ToListAsync(ct)).Concat(BoardTemplates.All).Select(board => ToView(board, db.Caller))
        );

    private static async Task<Outcome<View>> Read(string id, InsightDb db, CancellationToken ct) =>
        await db.FindBoard(id, ct) is { } board ? ToView(board, db.Caller) : Refusal.NotFound;

    private static async Task<Outcome<View>> Create(Request request, InsightDb db, CancellationToken ct)
    {
        if (Validate(request) is { } fault)
            return fault;
        if (await QueryOwnBoards(db).CountAsync(ct) >= MaxBoards)
            return Refusal.Of("board-too-many", $"每人最多{MaxBoards}个看板，请先删除不再使用的。");
        var board = new Board
        {
            Id = NewId.Make(),
            Title = "",
            Pieces = [],
            OwnerId = db.Caller.PersonId,
            OwnerName = db.Caller.Name,
        };
        db.Add(board);
        return await Save(board, request, "make", "新建", db, ct);
    }

    private static async Task<Outcome<View>> Update(string id, Request request, InsightDb db, CancellationToken ct)
    {
        if (await db.FindBoard(id, ct) is not { } board)
            return Refusal.NotFound;
        if ((CheckOwner(board, db.Caller) ?? Validate(request)) is { } why)
            return why;
        if (board.Version != request.Version)
            return Refusal.ChangedByOther;
        return await Save(board, request, "arrange", "修改", db, ct);
    }

    // Deletes a board. Reports generated from it remain.
    private static async Task<Refusal?> Remove(string id, InsightDb db, CancellationToken ct)
    {
        if (await db.FindBoard(id, ct) is not { } board)
            return Refusal.NotFound;
        if (CheckOwner(board, db.Caller) is { } why)
            return why;
        db.Remove(board);
        db.RemoveRange(await db.Set<HomeBoard>().Where(home => home.BoardId == id).ToListAsync(ct));
        await db.Commit(new AuditRecord("board.remove", Board.Type, id, $"删除看板“{board.Title}”"), ct);
        return null;
    }

    private static async Task<View> Save(Board board, Request request, string act, string verb, InsightDb db, CancellationToken ct)
    {
        (board.Title, board.Period) = (UserInput.Line(request.Title), request.Period);
        board.Pieces = [.. request.Pieces.Select(piece => piece with { Title = UserInput.Line(piece.Title) })];
        await db.Commit(new AuditRecord($"board.{act}", Board.Type, board.Id, $"{verb}看板“{board.Title}”"), ct);
        return ToView(board, db.Caller);
    }

    private static Refusal? Validate(Request request) =>
        FormFields.Validate(request)
        ?? (
            request.Pieces.Count > MaxPieces || request.Pieces.Any(piece => piece is null)
                ? Refusal.Of("board-full", $"一个看板最多包含{MaxPieces}个板块，请移除部分板块，或另建一个看板。")
            : request.Period is AnalysisPeriod.Days || !Enum.IsDefined(request.Period)
                ? Refusal.OfField("board-period", "period", "看板的默认时段请选择本周、上月等随时间变化的时段。")
            : request.Pieces.Select(piece => piece.Validate()).FirstOrDefault(fault => fault is not null)
        );

    private static Refusal? CheckOwner(Board board, Caller caller) =>
        caller.Is(board.OwnerId) ? null : Refusal.Of("board-foreign", "只能修改自己的看板。可以先复制一份，再修改副本。");

    private static IQueryable<Board> QueryOwnBoards(InsightDb db)
    {
        var (person, former) = (db.Caller.PersonId, db.Caller.FirstPersonId);
        return db.Set<Board>().AsNoTracking().Where(board => board.OwnerId == person || board.OwnerId == former);
    }

    private static View ToView(Board board, Caller caller) =>
        new(board.Id, board.Version, board.Title, board.Period, board.Pieces, board.OwnerName, caller.Is(board.OwnerId));
}
