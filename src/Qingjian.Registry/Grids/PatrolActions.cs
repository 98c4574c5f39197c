using Qingjian.Registry.Sources;

namespace Qingjian.Registry.Grids;

/// <summary>巡查: the rounds through a grid.</summary>
internal static class PatrolActions
{
    internal sealed record Walk(
        [FormField("巡查时间")] DateTimeOffset At,
        [FormField("用时（分钟）")] int Minutes,
        [FormField("巡查情况", MaxLength = 1000, Hint = "巡查地点和巡查情况；发现的问题登记后逐个上报")] string Seen,
        int Problems = 0,
        [FormField("照片", Optional = true)] IReadOnlyList<string>? FileIds = null
    );

    internal sealed record Ending(
        [FormField("巡查情况", MaxLength = 1000, Hint = "巡查地点和巡查情况；发现的问题已经上报的无需重复")] string Seen,
        [FormField("照片", Optional = true)] IReadOnlyList<string>? FileIds = null
    );

    /// <param name="Minutes">0 while the round is under way.</param>
    /// <param name="Problems">Counted by hand; those reported from the round are clues (<c>/api/clues?patrolId=</c>).</param>
    internal sealed record PatrolRow(string Id, string By, DateTimeOffset At, int Minutes, string Seen, int Problems, IReadOnlyList<string> Files);

    internal sealed record Round(string GridId, string GridName, PatrolRow Patrol, bool Mine);

    public static void Map(RouteGroupBuilder grids)
    {
        grids.MapGet("/{id}/patrols", ListPatrols).Requires(Permission.ReadOwnReports).WithSummary("列出网格的巡查记录");
        grids.MapPost("/{id}/patrols", Enter).Requires(Permission.RegisterClues).WithSummary("登记一次网格巡查");
        grids.MapPost("/{id}/patrols/start", Start).Requires(Permission.RegisterClues).WithSummary("开始网格巡查");
        grids.MapGet("/patrols/{id}", Read).Requires(Permission.ReadOwnReports).WithSummary("一次网格巡查的详情");
        grids.MapPost("/patrols/{id}/end", End).Requires(Permission.RegisterClues).WithSummary("结束网格巡查");
    }

    /// <summary>The rounds that the caller has started and not ended.</summary>
    public static IQueryable<Patrol> QueryOwnUnderWay(RegistryDb db) =>
        db.Patrols.Where(p => p.Minutes == 0 && new[] { db.Caller.PersonId, db.Caller.FirstPersonId }.Contains(p.ById));

    private static async Task<Outcome<List<PatrolRow>>> ListPatrols(string id, RegistryDb db, CancellationToken ct) =>
        await db.Grids.AnyAsync(g => g.Id == id, ct)
            ? await db
                .Patrols.AsNoTracking()
                .Where(p => p.GridId == id)
                .OrderByDescending(p => p.At)
                .Take(100)
                .Select(p => new PatrolRow(p.Id, p.By, p.At, p.Minutes, p.Seen, p.Problems, p.Files))
                .ToListAsync(ct)
            : Refusal.NotFound;

    [Signals("grids")]
    private static async Task<Outcome<Saved>> Enter(string id, Walk walk, RegistryDb db, FileStore files, CancellationToken ct)
    {
        if (await db.Grids.AsNoTracking().SingleOrDefaultAsync(g => g.Id == id, ct) is not { } grid)
            return Refusal.NotFound;
        if (FormFields.Validate(walk) is { } fault)
            return fault;
        if (walk.At > db.Now)
            return Refusal.OfField("patrol-time", "at", "巡查时间不能晚于当前时间。");
        if (walk.Minutes is < 1 or > Patrol.MaxMinutes)
            return Refusal.OfField("patrol-minutes", "minutes", $"用时应为1至{Patrol.MaxMinutes}分钟。");
        if (walk.Problems < 0)
            return Refusal.OfField("patrol-problems", "problems", "问题个数不能为负数。");
        if (await CheckPhotos(walk.FileIds, files, ct) is { } photoRefusal)
            return photoRefusal;
        var patrol = new Patrol
        {
            Id = NewId.Make(),
            GridId = id,
            Division = grid.Division,
            By = db.Caller.Name,
            At = walk.At,
            Minutes = walk.Minutes,
            Seen = walk.Seen.Trim(),
            Problems = walk.Problems,
            Files = walk.FileIds ?? [],
        };
        db.Add(patrol);
        await db.Commit(new AuditRecord("grid.patrol", "grid", id, $"巡查{grid.Name}"), ct);
        return new Saved(patrol.Id, 1, []);
    }

    /// <summary>开始巡查: now, by whoever asks.</summary>
    [Signals("grids")]
    private static async Task<Outcome<Saved>> Start(string id, RegistryDb db, CancellationToken ct)
    {
        if (await db.Grids.AsNoTracking().SingleOrDefaultAsync(g => g.Id == id, ct) is not { } grid)
            return Refusal.NotFound;
        if (await QueryOwnUnderWay(db).AnyAsync(p => p.GridId == id, ct))
            return Refusal.Of("patrol-under-way", $"您正在巡查{grid.Name}，请先结束该次巡查。");
        var patrol = new Patrol
        {
            Id = NewId.Make(),
            GridId = id,
            Division = grid.Division,
            By = db.Caller.Name,
            ById = db.Caller.PersonId,
            At = db.Now,
            Seen = "",
        };
        db.Add(patrol);
        await db.Commit(new AuditRecord("grid.patrol-start", "grid", id, $"开始巡查{grid.Name}"), ct);
        return new Saved(patrol.Id, 1, []);
    }

    private static async Task<Outcome<Round>> Read([ById<RegistryDb>] Patrol p, RegistryDb db, CancellationToken ct)
    {
        var grid = await db.Grids.Where(g => g.Id == p.GridId).Select(g => g.Name).SingleAsync(ct);
        return new Round(p.GridId, grid, new(p.Id, p.By, p.At, p.Minutes, p.Seen, p.Problems, p.Files), db.Caller.Is(p.ById));
    }

    /// <summary>结束巡查: the duration is the time since the round began.</summary>
    [Signals("grids")]
    private static async Task<Outcome<Saved>> End([ById<RegistryDb>] Patrol patrol, Ending ending, RegistryDb db, FileStore files, CancellationToken ct)
    {
        if (patrol.Minutes > 0)
            return Refusal.Of("patrol-over", "本次巡查已经结束。");
        if (!db.Caller.Is(patrol.ById))
            return Refusal.Of("patrol-other", $"本次巡查由{patrol.By}开始，请由本人结束。");
        if (FormFields.Validate(ending) is { } fault)
            return fault;
        if (await CheckPhotos(ending.FileIds, files, ct) is { } photoRefusal)
            return photoRefusal;
        patrol.Minutes = Math.Clamp((int)Math.Round((db.Now - patrol.At).TotalMinutes), 1, Patrol.MaxMinutes);
        (patrol.Seen, patrol.Files) = (ending.Seen.Trim(), ending.FileIds ?? []);
        var grid = await db.Grids.Where(g => g.Id == patrol.GridId).Select(g => g.Name).SingleAsync(ct);
        await db.Commit(new AuditRecord("grid.patrol", "grid", patrol.GridId, $"巡查{grid}，用时{patrol.Minutes}分钟"), ct);
        return new Saved(patrol.Id, 1, []);
    }

    private static async Task<Refusal?> CheckPhotos(IReadOnlyList<string>? photos, FileStore files, CancellationToken ct) =>
        photos is { Count: > 0 } && (await files.Find(photos, ct)).Count < photos.Distinct().Count()
            ? Refusal.OfField("file-unknown", "fileIds", "部分照片未上传完成，请重新上传。")
            : null;
}
