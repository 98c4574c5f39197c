using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Registry.Imports;

/// <summary>判定导入的数据: requests the verdicts on an import that was stored without them, and reports their progress.</summary>
internal static class JudgeImport
{
    public static void Map(RouteGroupBuilder imports)
    {
        imports.MapGet("/batches/{id}/judging", Show).Requires(Permission.SignedIn).WithSummary("导入的监测数据判定到哪里");
        imports.MapPost("/batches/{id}/judge", Handle).Requires(Permission.SignedIn).WithSummary("判定一次导入的监测数据");
        imports.MapGet("/{kind}/suspects", Suspects).Requires(Permission.SignedIn).WithSummary("以前的版本可能存错的监测数据");
    }

    private static async Task<Outcome<ImportJudging>> Show(string id, RegistryDb db, ImportKinds kinds, CancellationToken ct) =>
        await KindOf(id, db, kinds, ct) is { } kind ? await kind.Judging(id, ct) : Refusal.NotFound;

    private static async Task<Outcome<ImportJudging>> Handle(string id, RegistryDb db, ImportKinds kinds, CancellationToken ct)
    {
        if (await KindOf(id, db, kinds, ct) is not { } kind)
            return Refusal.NotFound;
        if (!kinds.Allowed(kind.Key)!.Value.Try(out _, out var why))
            return why.WithStatus(403);
        if (!await kind.Holds(id, ct))
            return Refusal.Of("import-untraced", "这次导入已经撤销，或者是以前的版本导入的。请重新导入原表，导入时选择判定。");
        await kind.Judge(id, ct);
        return await kind.Judging(id, ct);
    }

    private static async Task<Outcome<IReadOnlyList<SuspectRows>>> Suspects(
        string kind,
        RegistryDb db,
        ImportKinds kinds,
        CancellationToken ct
    )
    {
        if (kinds.Named(kind) is not IExportKind export)
            return Refusal.NotFound;
        if (!kinds.Allowed(kind)!.Value.Try(out _, out var why))
            return why.WithStatus(403);
        var chosen = await db.Headings.AsNoTracking().Where(heading => heading.Kind == kind).ToListAsync(ct);
        return await export.Suspects([.. chosen.Select(each => (each.Heading, each.Column))], ct);
    }

    private static async Task<IExportKind?> KindOf(string id, RegistryDb db, ImportKinds kinds, CancellationToken ct) =>
        await PastImports.OfColleagues(db, kinds).SingleOrDefaultAsync(b => b.Id == id, ct) is { } batch ? kinds.Named(batch.Kind) as IExportKind : null;
}
