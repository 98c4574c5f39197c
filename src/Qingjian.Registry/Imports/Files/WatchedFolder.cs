using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Registry.Imports.Files;

/// <summary>Settings of imports (section <c>Imports</c>).</summary>
internal sealed class ImportOptions
{
    /// <summary>The parent of all bureaus' watched folders; <c>incoming</c> in the data folder when it is not set.</summary>
    public string? Folder { get; set; }
}

/// <summary>自动导入: a bureau has the files that are put into its folder on the server imported unattended, in the name of the post that asked for it.</summary>
internal sealed class WatchedFolder : IDivisionScoped, IVersioned
{
    public required string Division { get; init; }
    public required string Kind { get; init; }
    public required string PostId { get; set; }
    public required string PersonName { get; set; }
    public bool Judges { get; set; }

    /// <summary>Why nothing is imported at present; null while all is well.</summary>
    public string? Fault { get; set; }
    public DateTimeOffset At { get; set; }
    public long Version { get; set; }

    /// <param name="Path">On the server.</param>
    /// <param name="By">In whose name the files are imported; null while the folder is not watched.</param>
    /// <param name="Open">The latest batches of many files of which something is left to do.</param>
    internal sealed record View(string Path, string? By, bool Judges, string? Fault, IReadOnlyList<OpenBatch> Open);

    /// <param name="Files">How many of its files wait.</param>
    internal sealed record OpenBatch(string Id, string Name, DateTimeOffset At, int Files);

    /// <param name="Judges">What is imported is judged.</param>
    internal sealed record Request(bool Watched, bool Judges);

    // A page cannot name a folder: it would reach whatever the program may read.
    public static string PathOf(string division, ImportOptions options, MainDatabase database) =>
        Path.GetFullPath(Path.Combine(options.Folder ?? Path.Combine(database.Folder, "incoming"), division));

    /// <summary>Batches of the last week with files that need a person or were not taken.</summary>
    public static Task<List<OpenBatch>> ListOpenBatches(RegistryDb db, ImportKinds kinds, CancellationToken ct)
    {
        var (since, division, files) = (db.Now.AddDays(-7), db.Caller.DivisionCode, db.Set<ImportFile>());
        return PastImports
            .QueryVisible(db, kinds)
            .Where(b =>
                b.At > since && b.Division == division && files.Any(file => file.ImportId == b.Id && file.Number > 0 && (file.Waits || b.TakenAt == null))
            )
            .OrderByDescending(b => b.At)
            .ThenBy(b => b.Id)
            .Take(20)
            .Select(b => new OpenBatch(b.Id, b.FileName, b.At, files.Count(file => file.ImportId == b.Id && (file.Waits || b.TakenAt == null))))
            .ToListAsync(ct);
    }

    public static void Map(RouteGroupBuilder imports)
    {
        imports.MapGet("/{kind}/folder", Show).Requires(Permission.SignedIn).WithSummary("自动导入的文件夹");
        imports.MapPost("/{kind}/folder", Set).Requires(Permission.SignedIn).WithSummary("开始或者停止自动导入");
    }

    private static async Task<Outcome<View>> Show(
        string kind,
        ImportKinds kinds,
        RegistryDb db,
        IOptions<ImportOptions> options,
        MainDatabase database,
        CancellationToken ct
    )
    {
        if (kinds.FindByKey(kind) is not IExportKind)
            return Refusal.NotFound;
        if (!kinds.FindAllowed(kind)!.Value.Try(out _, out var why))
            return why.WithStatus(403);
        var division = db.Caller.DivisionCode;
        var folder = await db.Set<WatchedFolder>().AsNoTracking().SingleOrDefaultAsync(each => each.Division == division && each.Kind == kind, ct);
        return new View(
            PathOf(division, options.Value, database),
            folder?.PersonName,
            folder?.Judges ?? true,
            folder?.Fault,
            await ListOpenBatches(db, kinds, ct)
        );
    }

    private static async Task<Outcome<View>> Set(
        string kind,
        Request request,
        ImportKinds kinds,
        RegistryDb db,
        IOptions<ImportOptions> options,
        MainDatabase database,
        CancellationToken ct
    )
    {
        if (kinds.FindByKey(kind) is not IExportKind export)
            return Refusal.NotFound;
        if (!kinds.FindAllowed(kind)!.Value.Try(out _, out var why))
            return why.WithStatus(403);
        var (division, caller) = (db.Caller.DivisionCode, db.Caller);
        var folder = await db.Set<WatchedFolder>().SingleOrDefaultAsync(each => each.Division == division && each.Kind == kind, ct);
        if (request.Watched)
        {
            folder ??= db.Add(
                new WatchedFolder
                {
                    Division = division,
                    Kind = kind,
                    PostId = "",
                    PersonName = "",
                }
            ).Entity;
            (folder.PostId, folder.PersonName, folder.Judges, folder.At) = (caller.PostId, caller.Name, request.Judges, db.Now);
            folder.Fault = WatchFolders.Prepare(PathOf(division, options.Value, database));
        }
        else if (folder is not null)
            db.Remove(folder);
        var title = request.Watched ? $"自动导入{export.Name}，{(request.Judges ? "导入后判定" : "不判定")}" : $"停止自动导入{export.Name}";
        await db.Commit(new AuditRecord("import.watch", "import", $"{kind} {division}", title), ct);
        return await Show(kind, kinds, db, options, database, ct);
    }
}
