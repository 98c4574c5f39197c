using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Files;

/// <summary>Decides who may open a stored file: see <see cref="Attachments"/>.</summary>
internal sealed class FileReaders(PlatformDb db, IEnumerable<AttachedTo> attached, IEnumerable<EnteredBy> entering, IServiceProvider scope)
{
    /// <summary>The file of an id, if the caller may open it.</summary>
    public async Task<StoredFile?> Find(string id, CancellationToken ct) =>
        await db.Files.IgnoreQueryFilters().AsNoTracking().FirstOrDefaultAsync(file => file.Id == id, ct) is { } found && await CanOpen(found, ct)
            ? found
            : null;

    public async Task<bool> CanOpen(StoredFile file, CancellationToken ct)
    {
        var (who, official) = (db.Caller, db.ScopeReader is not null);
        if (official && await db.IsSealedFrom(file.Id, who.PersonId, ct))
            return false;
        if (IsOwn(file))
            return true;
        // Another authority opens the bureau's files through the transfer that names them.
        if (who.IsOutside)
            return false;
        if (official && await IsEntered(file, ct))
            return true;
        foreach (var kind in attached.Where(kind => who.May(kind.Reader)).OrderBy(kind => kind.Searches))
            if (await kind.Names(scope, file.Id, ct))
                return true;
        return false;
    }

    // A file uploaded by an enterprise's user belongs to the enterprise, because a colleague may sign for it. The uploader can read it only while working
    // there.
    private bool IsOwn(StoredFile file) =>
        db.Caller.EnterpriseId is not null ? file.EnterpriseId is not null && db.ScopeEnterprises.Contains(file.EnterpriseId) : db.Caller.Is(file.By);

    // An evidence entry of an earlier version has only the digest, so it cannot refer to a file uploaded after the entry.
    private async Task<bool> IsEntered(StoredFile file, CancellationToken ct)
    {
        var area = db.Caller.Division;
        var types = await db
            .Evidence.Where(entry => entry.Sha256 == file.Sha256 && entry.Salt == "" && entry.ObjectType != "file" && entry.Division.StartsWith(area))
            .Where(entry => entry.FileId == file.Id || (entry.FileId == null && file.At <= entry.At))
            .Select(entry => entry.ObjectType)
            .Distinct()
            .ToListAsync(ct);
        return types.Exists(type => db.Caller.May(entering.FirstOrDefault(kind => kind.ObjectType == type)?.Reader ?? Permission.ReadCases));
    }
}
