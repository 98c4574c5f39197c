using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Files;

/// <summary>Marks a stored file as one that an informant sent.</summary>
internal sealed class InformantFile
{
    /// <summary>Id of the stored file.</summary>
    public required string Id { get; init; }

    /// <summary>The name that replaces the one under which the file was sent.</summary>
    public required string Name { get; init; }

    /// <summary>The byte ranges that reveal the place and the owner.</summary>
    public IReadOnlyList<Blank> Blanks { get; init; } = [];

    /// <summary>Loads the ranges to blank out; empty for a file that is not an informant's.</summary>
    public static IReadOnlyList<Blank> LoadBlanks(PlatformDb db, string id) =>
        db.Set<InformantFile>().AsNoTracking().SingleOrDefault(file => file.Id == id)?.Blanks ?? [];
}

/// <summary>An informant's photos and films get a plain name, and are shown without the position that the camera wrote into them. The stored bytes stay as
/// they came.</summary>
public sealed class InformantFiles
{
    private readonly PlatformDb db;
    private readonly FileStore files;

    internal InformantFiles(PlatformDb db, FileStore files) => (this.db, this.files) = (db, files);

    /// <summary>Builds a neutral name, such as 举报材料1.jpg.</summary>
    /// <param name="sent">Name as sent, of which a known ending stays.</param>
    /// <param name="index">Its place among the files of the complaint, from 0.</param>
    public static string PlainName(string sent, int index) =>
        $"举报材料{index + 1}{(Path.GetExtension(sent).ToLowerInvariant() is var ending && FileKinds.Endings.Contains(ending) ? ending : "")}";

    /// <summary>Lists which of the given files are not sealed yet.</summary>
    public async Task<List<StoredFile>> ListUnsealed(IReadOnlyList<string> ids, CancellationToken ct) =>
        ids.Count == 0
            ? []
            : await db
                .Files.IgnoreQueryFilters()
                .AsNoTracking()
                .Where(file => ids.Contains(file.Id) && !db.Set<InformantFile>().Any(mark => mark.Id == file.Id))
                .ToListAsync(ct);

    /// <summary>Seals a file in one audited action. A caller that needs the original name must save it first.</summary>
    public async Task Seal(StoredFile file, int index, CancellationToken ct)
    {
        var row = await db.Files.IgnoreQueryFilters().SingleAsync(each => each.Id == file.Id, ct);
        var name = PlainName(row.Name, index);
        db.Entry(row).Property(each => each.Name).CurrentValue = name;
        db.Add(
            new InformantFile
            {
                Id = row.Id,
                Name = name,
                Blanks = FindBlanks(row),
            }
        );
        await db.Commit(new AuditRecord("file.seal", "file", row.Id, $"隐去{name}的原名和拍摄位置"), ct);
    }

    private List<Blank> FindBlanks(StoredFile file)
    {
        try
        {
            using var content = files.Open(file);
            return EmbeddedPosition.Find(content);
        }
        // The check of the stored files reports a lost file; the loss must not stop the other files from being sealed.
        catch (FileNotFoundException)
        {
            return [];
        }
    }
}
