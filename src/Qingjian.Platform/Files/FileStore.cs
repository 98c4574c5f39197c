using Qingjian.Evidence.Log;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Files;

/// <summary>A stored file: the original bytes under their SHA-256, never changed. The name as sent is only data.</summary>
[TamperEvident("file", nameof(Id))]
public sealed class StoredFile : IDivisionScoped, IOfEnterprise
{
    /// <summary>Random id used in addresses.</summary>
    [UnderSeal]
    public required string Id { get; init; }

    /// <summary>Lower-case hexadecimal SHA-256 of the bytes.</summary>
    public required string Sha256 { get; init; }

    /// <summary>Lower-case hexadecimal SM3 of the bytes; null for a file that was stored without.</summary>
    public string? Sm3 { get; init; }

    /// <summary>Name as sent, cut to 200 characters.</summary>
    public required string Name { get; init; }

    /// <summary>Media type decided by content.</summary>
    public required string Type { get; init; }

    /// <summary>Bytes.</summary>
    public long Size { get; init; }

    /// <inheritdoc />
    public required string Division { get; init; }

    /// <inheritdoc />
    public string? EnterpriseId { get; init; }

    /// <summary>Who sent it.</summary>
    public required string By { get; init; }

    /// <summary>Server time of arrival.</summary>
    public DateTimeOffset At { get; init; }
}

/// <summary>Stores files by content. Types are detected from the content, using the list in <see cref="FileKinds"/>.</summary>
public sealed class FileStore
{
    /// <summary>Kind of the action that stores a file, and how its entry in the audit log begins.</summary>
    internal const string StoreAction = "file.store",
        StoreLinePrefix = "上传文件 ";

    private readonly PlatformDb db;
    private readonly IServiceProvider scope;
    private readonly MainDatabase database;
    private readonly string folder;

    internal FileStore(PlatformDb db, MainDatabase database, IServiceProvider scope)
    {
        (this.db, this.database, this.scope) = (db, database, scope);
        folder = Path.Combine(database.Folder, "files");
        Directory.CreateDirectory(folder);
    }

    /// <summary>Stores the bytes durably and records the file in one audited act. Refuses unknown kinds and anything over <paramref name="max"/>
    /// bytes.</summary>
    /// <param name="content">The bytes, read once.</param>
    /// <param name="name">Name as sent.</param>
    /// <param name="division">Division of the object it belongs to.</param>
    /// <param name="enterpriseId">Enterprise whose users may see it; null for the office only.</param>
    /// <param name="max">Size limit in bytes.</param>
    /// <param name="ct">Cancels.</param>
    public Task<Outcome<StoredFile>> Save(Stream content, string name, string division, string? enterpriseId, long max, CancellationToken ct) =>
        Save(content, name, division, enterpriseId, max, static _ => null, ct);

    /// <summary>Stores a file where only some kinds are accepted: <paramref name="checkType"/> is called with the media type of the content, and nothing is
    /// stored if it refuses.</summary>
    public Task<Outcome<StoredFile>> Save(
        Stream content,
        string name,
        string division,
        string? enterpriseId,
        long max,
        Func<string, Refusal?> checkType,
        CancellationToken ct
    ) =>
        StoreChecked(
            content,
            name,
            division,
            enterpriseId,
            max,
            file =>
                file.Size == 0 ? Refusal.Of("file-empty", "文件是空的，请重新选择。")
                : file.Type == FileKinds.Unknown ? Refusal.Of("file-kind", DescribeUnknownKind(name))
                : checkType(file.Type),
            ct
        );

    /// <summary>Stores what an officer brings, for the office only, up to <see cref="FileKinds.MaxBytesInParts"/> bytes. No kind is refused: an unknown one is
    /// kept as <see cref="FileKinds.Unknown"/>. Bytes with another digest are refused as <c>file-digest</c>, and nothing is recorded.</summary>
    /// <param name="content">The bytes, read once.</param>
    /// <param name="name">Name as sent.</param>
    /// <param name="division">Division of the object it belongs to.</param>
    /// <param name="sha256">Hexadecimal SHA-256 that the sender calculated; null if the sender could not.</param>
    /// <param name="ct">Cancels.</param>
    public Task<Outcome<StoredFile>> SaveEvidence(Stream content, string name, string division, string? sha256, CancellationToken ct) =>
        StoreChecked(
            content,
            name,
            division,
            enterpriseId: null,
            FileKinds.MaxBytesInParts,
            file =>
                sha256 is null || file.Sha256.Equals(sha256, StringComparison.OrdinalIgnoreCase)
                    ? null
                    : Refusal.Of("file-digest", "收到的文件与发出时的校验值不一致，未保存。请重新上传。"),
            ct
        );

    /// <summary>Opens a file as a viewer would: a picture is decoded, and a video or audio container is parsed to its end. A document has
    /// <see cref="MediaFacts.None"/>. Refuses with <c>file-cut</c>, <c>file-no-index</c>, <c>file-hollow</c>, <c>file-damaged</c>, <c>file-empty</c>,
    /// <c>file-kind</c> or <c>picture-too-large</c>.</summary>
    public Outcome<MediaFacts> Examine(StoredFile file)
    {
        using var content = Open(file);
        return Examination.Examine(content, file.Type);
    }

    /// <summary>Files by id that the caller may attach to something, or that an entity he has read refers to: those that he may open
    /// (<see cref="Attachments"/>) and, for the system user and those who work on cases, what a colleague uploaded in their area.</summary>
    public async Task<IReadOnlyList<StoredFile>> Find(IReadOnlyCollection<string> ids, CancellationToken ct)
    {
        var byArea = db.Caller.Role is null || db.Caller.EnterpriseId is not null || db.Caller.May(Permission.ReadCases);
        var found = byArea ? await db.Files.AsNoTracking().Where(f => ids.Contains(f.Id)).ToListAsync(ct) : [];
        List<string> others = [.. ids.Except(found.Select(file => file.Id))];
        if (others.Count == 0)
            return found;
        var readers = scope.GetRequiredService<FileReaders>();
        foreach (var file in await FindNamed(others, ct))
            if (await readers.CanOpen(file, ct))
                found.Add(file);
        return found;
    }

    /// <summary>Refuses the field <c>fileIds</c> unless the caller may see every file that it names.</summary>
    public async Task<Refusal?> CheckFileIds(IReadOnlyList<string>? ids, CancellationToken ct) =>
        ids is null || (await Find(ids, ct)).Count == ids.Distinct().Count() ? null : Refusal.OfField("no-file", "fileIds", "未找到上传的文件，请重新上传。");

    /// <summary>Files that the caller may see through an entity that refers to them, wherever they were uploaded; oldest first.</summary>
    public async Task<IReadOnlyList<StoredFile>> FindNamed(IReadOnlyCollection<string> ids, CancellationToken ct) =>
        await db.Files.IgnoreQueryFilters().AsNoTracking().Where(f => ids.Contains(f.Id)).OrderBy(f => f.At).ToListAsync(ct);

    /// <summary>Files that actions on the given objects entered into the evidence log, each with the ids of its object and its first entry, wherever they
    /// were uploaded. The caller has checked the objects.</summary>
    public async Task<IReadOnlyList<(string ObjectId, StoredFile File, string EntryId)>> ListEnteredFiles(
        IReadOnlyCollection<(string Type, string Id)> objects,
        CancellationToken ct
    )
    {
        var (types, ids) = (objects.Select(each => each.Type).Distinct().ToList(), objects.Select(each => each.Id).ToList());
        var found = await (
            from entry in db.Evidence
            where types.Contains(entry.ObjectType) && ids.Contains(entry.ObjectId) && entry.Salt == ""
            join file in db.Files on entry.Sha256 equals file.Sha256
            // The same bytes may have been uploaded by others too, under names of their own.
            orderby entry.Position, file.Id != entry.FileId, file.By != entry.Actor, file.At
            select new
            {
                entry.ObjectId,
                entry.Id,
                file,
            }
        )
            .IgnoreQueryFilters()
            .AsNoTracking()
            .ToListAsync(ct);
        return [.. found.DistinctBy(each => each.file.Sha256).Select(each => (each.ObjectId, each.file, each.Id))];
    }

    /// <summary>Ids of all uploads that were <see cref="AuditRecord.AttachFile">handed in</see> to the given objects. An entry of an earlier version has only
    /// the digest: among identical files it refers to the last that the same person had uploaded by then, otherwise to the last that anybody had.</summary>
    public async Task<IReadOnlyList<string>> ListHandedInIds(IReadOnlyCollection<(string Type, string Id)> objects, CancellationToken ct)
    {
        var (types, ids) = (objects.Select(each => each.Type).Distinct().ToList(), objects.Select(each => each.Id).ToList());
        var found = await (
            from entry in db.Evidence
            where types.Contains(entry.ObjectType) && ids.Contains(entry.ObjectId) && entry.Salt == ""
            join file in db.Files on entry.Sha256 equals file.Sha256
            where file.Id == entry.FileId || (entry.FileId == null && file.At <= entry.At)
            orderby file.By != entry.Actor, file.At descending
            select new { Entry = entry.Id, File = file.Id }
        )
            .IgnoreQueryFilters()
            .ToListAsync(ct);
        return [.. found.DistinctBy(each => each.Entry).Select(each => each.File)];
    }

    /// <summary>Opens the original bytes.</summary>
    public Stream Open(StoredFile file) => Open(file.Sha256) ?? throw new FileNotFoundException($"The content {file.Sha256} is missing.");

    /// <summary>Opens the bytes for display: an informant's photo or video comes without its position.</summary>
    public Stream OpenForDisplay(StoredFile file) => BlankedStream.Wrap(Open(file), InformantFile.LoadBlanks(db, file.Id));

    /// <summary>Whether the content with this digest is in the store and still matches the digest.</summary>
    public async Task<bool> IsIntact(string sha256, CancellationToken ct)
    {
        await using var content = Open(sha256);
        return content is not null && Convert.ToHexStringLower(await SHA256.HashDataAsync(content, ct)) == sha256;
    }

    /// <summary>Returns a file that the caller may see through an entity that refers to it, wherever it was uploaded; the route has checked the
    /// entity.</summary>
    public async Task<Outcome<FileStreamHttpResult>> ShowNamed(string id, HttpContext http, CancellationToken ct) =>
        await FindNamed([id], ct) is [var found] ? Show(found, http) : Refusal.NotFound;

    // Whatever a file holds, it runs no code under the installation's origin.
    internal FileStreamHttpResult Show(StoredFile file, HttpContext http)
    {
        http.Response.Headers.ContentSecurityPolicy = "default-src 'none'; frame-ancestors 'none'; sandbox";
        return TypedResults.File(
            OpenForDisplay(file),
            file.Type,
            FileKinds.IsInlineImage(file.Type) ? null : SentName.Sanitise(file.Name),
            entityTag: new($"\"{file.Sha256}\""),
            enableRangeProcessing: true
        );
    }

    private async Task<Outcome<StoredFile>> StoreChecked(
        Stream content,
        string name,
        string division,
        string? enterpriseId,
        long max,
        Func<StoredFile, Refusal?> checkFile,
        CancellationToken ct
    )
    {
        var part = Path.Combine(folder, $".{NewId.Make()}.part");
        try
        {
            if (await WrittenFile.Write(content, part, max, ct) is not { } written)
                return Refusal.Of("file-too-large", $"文件超过 {max / 1024 / 1024} MB 上限，请压缩或分开上传。");
            var stored = new StoredFile
            {
                Id = NewId.Make(),
                Sha256 = written.Sha256,
                Sm3 = written.Sm3,
                Name = SentName.Sanitise(name),
                Type = FileKinds.DetectType(written.Head, name) ?? FileKinds.Unknown,
                Size = written.Size,
                Division = division,
                EnterpriseId = enterpriseId,
                By = db.Caller.PersonId,
                At = db.Now,
            };
            if (checkFile(stored) is { } why)
                return why;
            await Put(part, stored.Sha256, ct);
            db.Files.Add(stored);
            await db.Commit(
                new AuditRecord(StoreAction, "file", stored.Id, StoreLinePrefix + stored.Name).AddEvidence(
                    "evidence.add",
                    stored.Sha256,
                    stored.Size,
                    stored.Sm3
                ),
                ct
            );
            // The same content may just have been removed with the last file that had it.
            if (File.Exists(part))
                await Put(part, stored.Sha256, CancellationToken.None);
            return stored;
        }
        finally
        {
            File.Delete(part);
        }
    }

    private async Task Put(string part, string sha256, CancellationToken ct)
    {
        if (SharedStore is { } shared)
            await shared.Put(sha256, part, ct);
        else
            MoveIntoStore(part, PathOf(database, sha256));
    }

    private void MoveIntoStore(string part, string path)
    {
        if (File.Exists(path))
            return;
        var shelf = Directory.CreateDirectory(Path.GetDirectoryName(path)!).FullName;
        if (!OperatingSystem.IsWindows())
            File.SetUnixFileMode(part, UnixFileMode.UserRead);
        // Somebody may upload the same bytes at the same moment.
        File.Move(part, path, overwrite: true);
        Durable.SyncFolder(shelf);
        Durable.SyncFolder(folder);
    }

    private static string DescribeUnknownKind(string name) =>
        Path.GetExtension(name).ToLowerInvariant() is var ending && FileKinds.Endings.Contains(ending)
            ? $"文件的内容不是 {ending[1..]} 格式，可能仅修改了扩展名。请用原来的程序打开后另存，再上传。"
            : $"不支持的文件类型。可上传：{string.Join("、", FileKinds.Endings.Select(each => each[1..]))}。";

    private SharedContents? SharedStore => database.Shared ? scope.GetRequiredService<SharedContents>() : null;

    private Stream? Open(string digest) =>
        SharedStore is { } shared ? shared.Open(digest)
        : PathOf(database, digest) is var path && File.Exists(path) ? new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.Read, 1 << 16)
        : null;

    internal static string PathOf(MainDatabase database, string digest) => Path.Combine(database.Folder, "files", digest[..2], digest);
}
