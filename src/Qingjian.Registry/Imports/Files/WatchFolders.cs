using Qingjian.Platform.Messaging.Inbox;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Registry.Imports.Files;

/// <summary>Imports the contents of each watched folder as one batch. A file is removed from the folder once it is in the file store, so an interrupted run
/// loses none; files that were stored but not yet read appear as a waiting batch.</summary>
[Job("自动导入文件夹里的表格")]
internal sealed class WatchFolders(
    RegistryDb db,
    IPostHolders holders,
    IServiceScopeFactory scopes,
    IOptions<ImportOptions> options,
    MainDatabase database,
    SeenFiles seen
) : IRecurringJob
{
    public static readonly TimeSpan Every = TimeSpan.FromMinutes(1);

    // Links are skipped, because a link could lead anywhere on the server.
    private static readonly EnumerationOptions ScanOptions = new()
    {
        RecurseSubdirectories = true,
        MaxRecursionDepth = 3,
        AttributesToSkip = FileAttributes.ReparsePoint | FileAttributes.Hidden | FileAttributes.System,
    };

    /// <summary>Makes the folder where it is missing, open to the same accounts as its parent.</summary>
    /// <returns>Why it cannot be used, or null.</returns>
    public static string? Prepare(string path)
    {
        try
        {
            var isNew = !Directory.Exists(path);
            var folder = Directory.CreateDirectory(path);
            if (isNew && !OperatingSystem.IsWindows())
                folder.UnixFileMode = folder.Parent!.UnixFileMode & ~(UnixFileMode.SetUser | UnixFileMode.SetGroup | UnixFileMode.StickyBit);
            return folder.LinkTarget is null ? null : $"{path} 是一个链接，请系统管理员将其换成文件夹。";
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            return $"文件夹 {path} 无法创建，请系统管理员将其交给运行清鉴的用户。";
        }
    }

    public async Task Run(CancellationToken ct)
    {
        foreach (var folder in await db.Set<WatchedFolder>().ToListAsync(ct))
        {
            var path = WatchedFolder.PathOf(folder.Division, options.Value, database);
            var fault = Prepare(path) ?? await Import(folder, path, ct);
            if (fault == folder.Fault)
                continue;
            (folder.Fault, folder.At) = (fault, db.Now);
            await db.Commit(new AuditRecord("import.watch", "import", $"{folder.Kind} {folder.Division}", fault ?? "自动导入恢复正常"), ct);
        }
    }

    private async Task<string?> Import(WatchedFolder folder, string path, CancellationToken ct)
    {
        var postEndedFault = $"{folder.PersonName}已不在有导入权限的岗位，自动导入已停止。请由现负责人重新开启。";
        if (await holders.FindCaller(folder.PostId, ct) is not { } caller)
            return postEndedFault;
        await using var scope = scopes.CreateAsyncScope();
        var services = scope.ServiceProvider;
        services.GetRequiredService<CallerContext>().Current = caller;
        if (
            services.GetRequiredService<ImportKinds>().FindAllowed(folder.Kind) is not { } allowed
            || !allowed.Try(out var found, out _)
            || found is not IExportKind kind
        )
            return postEndedFault;
        var entries = new DirectoryInfo(path).EnumerateFileSystemInfos("*", ScanOptions).Where(entry => !SheetFiles.IsJunkFile(entry.Name)).ToList();
        // A name that is not UTF-8 is listed with replacement characters, and cannot be opened.
        var garbled = entries.Count(entry => entry.Name.Contains('\uFFFD', StringComparison.Ordinal) && !Path.Exists(entry.FullName));
        var fault = garbled == 0 ? null : $"有{garbled}个文件或子文件夹的名称是乱码，未导入。请改用字母和数字命名，或请系统管理员将上传工具的编码设为 UTF-8。";
        var files = seen.SelectUnchanged(path, [.. entries.OfType<FileInfo>().Where(file => file.Exists && file.Length > 0)])
            .OrderBy(file => file.LastWriteTimeUtc)
            .ThenBy(file => file.FullName, StringComparer.Ordinal)
            .Take(SheetFiles.MaxFiles);
        var (callerDb, fileReader) = (services.GetRequiredService<RegistryDb>(), services.GetRequiredService<ReadFiles>());
        ImportBatch? batch = null;
        foreach (var file in files)
            try
            {
                await using (var content = file.Open(FileMode.Open, FileAccess.Read, FileShare.None))
                {
                    // A file that cannot be removed afterwards would be imported at every run, so its folder is tried first.
                    File.Create(Path.Combine(file.DirectoryName!, $".{NewId.Make()}"), 1, FileOptions.DeleteOnClose).Dispose();
                    batch ??= await ManyFiles.Begin(kind, $"自动导入 {BeijingTime.ClockOf(db.Now):yyyy-MM-dd HH:mm}", callerDb, ct);
                    if (await fileReader.Add(batch.Id, content, Path.GetRelativePath(path, file.FullName), FileStep.Take, ct) is not null)
                        break;
                }
                file.Delete();
            }
            catch (Exception failed) when (failed is IOException or UnauthorizedAccessException)
            {
                fault = $"“{SentName.Sanitise(file.Name)}”无法读取或移动，请系统管理员授权运行清鉴的用户读写文件夹 {path}，并读取其中的文件。";
            }
        if (batch is not null)
            await fileReader.Run(batch.Id, kind, folder.Judges, ct);
        return fault;
    }
}

/// <summary>A line for each batch of files that waits for an answer, and for a watched folder that has stopped, in the inbox of whoever may
/// import them.</summary>
internal sealed class WaitingFilesInbox(RegistryDb db, IServiceProvider services) : IInboxSource
{
    private const string Kind = "导入监测数据",
        Page = "/readings/import";

    public IReadOnlyList<string> Kinds { get; } = [Kind];

    public async Task<InboxSlice> Read(InboxBox box, int max, CancellationToken ct)
    {
        var division = db.Caller.DivisionCode;
        if (
            box != InboxBox.Todo
            || !db.Caller.May(Permission.EditSources)
            || await db.Set<WatchedFolder>().AsNoTracking().FirstOrDefaultAsync(each => each.Division == division, ct) is not { } folder
        )
            return InboxSlice.Empty;
        var items = (await WatchedFolder.ListOpenBatches(db, services.GetRequiredService<ImportKinds>(), ct)).ConvertAll(batch => new InboxItem(
            Kind,
            batch.Id,
            batch.Name,
            "核对",
            "自动监测",
            batch.At,
            DueAt: null,
            "等您核对",
            $"{Page}?batch={batch.Id}"
        )
        {
            Matter = $"{batch.Files}个文件未导入完毕",
        });
        if (folder.Fault is { } fault)
            items.Insert(0, new(Kind, division, "自动导入", "查看", "自动监测", folder.At, DueAt: null, "有故障", Page) { Matter = fault });
        return new([.. items.Take(max)], items.Count);
    }
}
