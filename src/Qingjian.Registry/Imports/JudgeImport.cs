using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Registry.Imports;

/// <summary>判定导入的数据: requests the verdicts on an import that was stored without them, and reports their progress.</summary>
internal static class JudgeImport
{
    public static void Map(RouteGroupBuilder imports)
    {
        imports.MapGet("/batches/{id}/judging", Show).Requires(Permission.SignedIn).WithSummary("导入的监测数据判定到哪里");
        imports.MapPost("/batches/{id}/judge", Handle).Requires(Permission.SignedIn).WithSummary("判定一次导入的监测数据");
        imports.MapGet("/{kind}/suspects", ListSuspects).Requires(Permission.SignedIn).WithSummary("以前的版本可能存错的监测数据");
    }

    private static async Task<Outcome<ImportJudging>> Show(string id, RegistryDb db, ImportKinds kinds, CancellationToken ct) =>
        await FindKind(id, db, kinds, ct) is { } kind ? await kind.GetJudgingProgress(id, ct) : Refusal.NotFound;

    private static async Task<Outcome<ImportJudging>> Handle(string id, RegistryDb db, ImportKinds kinds, CancellationToken ct)
    {
        if (await FindKind(id, db, kinds, ct) is not { } kind)
            return Refusal.NotFound;
        if (!kinds.FindAllowed(kind.Key)!.Value.Try(out _, out var why))
            return why.WithStatus(403);
        if (!await kind.HasRowsToUndo(id, ct))
            return Refusal.Of("import-untraced", "本次导入已经撤销，或是以前的版本导入的。请重新导入原表，导入时选择判定。");
        await kind.Judge(id, ct);
        return await kind.GetJudgingProgress(id, ct);
    }

    private static async Task<Outcome<IReadOnlyList<SuspectRows>>> ListSuspects(string kind, RegistryDb db, ImportKinds kinds, CancellationToken ct)
    {
        if (kinds.FindByKey(kind) is not IExportKind export)
            return Refusal.NotFound;
        if (!kinds.FindAllowed(kind)!.Value.Try(out _, out var why))
            return why.WithStatus(403);
        var chosen = await db.Headings.AsNoTracking().Where(heading => heading.Kind == kind).ToListAsync(ct);
        return await export.ListSuspects([.. chosen.Select(each => (each.Heading, each.Column))], ct);
    }

    private static async Task<IExportKind?> FindKind(string id, RegistryDb db, ImportKinds kinds, CancellationToken ct) =>
        await PastImports.QueryVisible(db, kinds).SingleOrDefaultAsync(b => b.Id == id, ct) is { } batch ? kinds.FindByKey(batch.Kind) as IExportKind : null;
}
