using Qingjian.Evidence.Entries;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files.EvidenceLog;

namespace Qingjian.Platform.Files.PublicUpload;

/// <summary>The files that anonymous users uploaded: the only files that are ever removed. The evidence log records each upload and each removal.</summary>
public sealed class PublicUploads
{
    // A backup copies log and rows first and contents last, so a content outlasts its row by longer than any backup takes.
    private static readonly TimeSpan ContentGracePeriod = TimeSpan.FromDays(2);

    private readonly IServiceProvider scope;
    private readonly MainDatabase database;
    private readonly PlatformDb db;

    internal PublicUploads(IServiceProvider scope) =>
        (this.scope, database, db) = (scope, scope.GetRequiredService<MainDatabase>(), scope.GetRequiredService<PlatformDb>());

    /// <summary>Bytes that were noted in this scope.</summary>
    internal long Noted { get; private set; }

    /// <summary>Notes that a stranger's file was stored. Call it in the scope of his request, whose budget pays for it.</summary>
    public Task Note(StoredFile file, CancellationToken ct)
    {
        Noted += file.Size;
        return database.Execute("INSERT INTO platform_stranger_file (id, sha256, unwanted) VALUES (@p0, @p1, 0)", ct, file.Id, file.Sha256);
    }

    /// <summary>Lists which of the given files may be removed: an anonymous user sent them, and they have not been entered as evidence.</summary>
    public async Task<List<string>> ListRemovable(IEnumerable<string> ids, CancellationToken ct)
    {
        var found = new List<string>();
        foreach (var id in ids)
            if (await database.Any("SELECT 1 FROM platform_stranger_file WHERE id = @p0", ct, id) && !await IsEvidence(id, ct))
                found.Add(id);
        return found;
    }

    /// <summary>Marks files for removal by the next <see cref="Sweep"/>, unless something refers to them by then.</summary>
    public async Task MarkForRemoval(IEnumerable<string> ids, CancellationToken ct)
    {
        foreach (var id in ids)
            await database.Execute("UPDATE platform_stranger_file SET unwanted = 1 WHERE id = @p0", ct, id);
    }

    /// <summary>Removes abandoned uploads; call it in a scope of the system user. It may be interrupted anywhere, and continues the next time.</summary>
    public async Task Sweep(CancellationToken ct)
    {
        const string unwantedSql = "SELECT id, sha256 FROM platform_stranger_file WHERE unwanted = 1";
        foreach (var (id, sha256) in await database.Rows(unwantedSql, row => (row.GetString(0), row.GetString(1)), ct))
        {
            if (await db.Files.SingleOrDefaultAsync(each => each.Id == id, ct) is { } file)
            {
                if (await IsEvidence(id, ct) || await IsReferenced(id, ct))
                {
                    await database.Execute("UPDATE platform_stranger_file SET unwanted = 0 WHERE id = @p0", ct, id);
                    continue;
                }
                db.Remove(file);
                await db.Commit(
                    new AuditRecord("file.remove", "file", id, $"删除公众上传的文件 {file.Name}").AddEvidence(EntryTypes.CaseStep, sha256, file.Size),
                    ct
                );
            }
            // Until the log records the removal, a check would report the content as missing.
            if (!await WasRemovedLongAgo(id, ct))
                continue;
            await DropContent(sha256, ct);
            await database.Execute("DELETE FROM platform_stranger_file WHERE id = @p0", ct, id);
        }
    }

    private Task<bool> IsEvidence(string id, CancellationToken ct) =>
        db.Evidence.AnyAsync(
            entry =>
                entry.Salt == ""
                && entry.ObjectType != "file"
                && (entry.FileId == id || entry.FileId == null)
                && db.Files.Where(file => file.Id == id).Select(file => file.Sha256).Contains(entry.Sha256),
            ct
        );

    private async Task<bool> IsReferenced(string id, CancellationToken ct)
    {
        foreach (var kind in scope.GetServices<AttachedTo>())
            if (await kind.Names(scope, id, ct))
                return true;
        return false;
    }

    private async Task<bool> WasRemovedLongAgo(string id, CancellationToken ct)
    {
        var sequencer = scope.GetRequiredService<Sequencer>();
        await sequencer.CatchUp(ct);
        var removal = db.Evidence.Where(entry => entry.ObjectType == "file" && entry.ObjectId == id && entry.Type == EntryTypes.CaseStep && entry.Salt == "");
        return await removal.MaxAsync(entry => entry.LogIndex, ct) is { } index
            && await sequencer.SignUpTo(index, ct) is not null
            && await removal.MaxAsync(entry => entry.At, ct) + ContentGracePeriod <= db.Now;
    }

    private async Task DropContent(string sha256, CancellationToken ct)
    {
        if (database.Shared)
        {
            await scope.GetRequiredService<SharedContents>().Drop(sha256, ct);
            return;
        }
        // Somebody may upload the same bytes just now. Either his row is seen here, or he finds them gone and stores them again.
        var path = FileStore.PathOf(database, sha256);
        var aside = $"{path}.removed";
        if (File.Exists(path) && !await db.Files.AnyAsync(file => file.Sha256 == sha256, ct))
            File.Move(path, aside, overwrite: true);
        if (File.Exists(aside) && await db.Files.AnyAsync(file => file.Sha256 == sha256, CancellationToken.None))
            File.Move(aside, path, overwrite: true);
        else if (File.Exists(aside))
            File.Delete(aside);
    }
}
