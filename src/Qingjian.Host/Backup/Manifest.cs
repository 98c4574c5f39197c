using System.Text.Encodings.Web;
using System.Text.Json.Serialization;

namespace Qingjian.Host.Backup;

/// <summary>The description of a backup in <c>backup.json</c>. It is written last, so a folder without it is an incomplete backup.</summary>
/// <param name="Format">The format version, currently 1.</param>
/// <param name="Program">Version of the program that made the backup.</param>
/// <param name="At">The backup includes every request answered before this time.</param>
/// <param name="Kind">Database engine of the installation.</param>
/// <param name="Files">SHA-256 of each file by its path in the backup, apart from stored files, which are named by their digest. Backups of
/// earlier programs leave out the evidence log, which is signed.</param>
internal sealed record Manifest(int Format, string Program, DateTimeOffset At, StorageKind Kind, SortedDictionary<string, string> Files)
{
    public const string Name = "backup.json";

    /// <summary>Holds the SHA-256 of the manifest itself, as <c>sha256sum</c> writes it; backups of earlier programs have none.</summary>
    public const string DigestName = "backup.sha256";
    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        WriteIndented = true,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        Converters = { new JsonStringEnumConverter() },
    };

    /// <exception cref="DataFolderException">The folder has no complete backup, or the backup has a newer format.</exception>
    public static Manifest Read(string folder)
    {
        var path = Path.Combine(folder, Name);
        if (!File.Exists(path))
            throw new DataFolderException($"{folder} 不是完整的备份：缺少 {Name}。");
        if (!IsIntact(folder))
            throw new DataFolderException($"备份中的 {Name} 与 {DigestName} 不符，不能恢复。请换另一份备份。");
        var manifest = JsonSerializer.Deserialize<Manifest>(File.ReadAllBytes(path), Json)!;
        return manifest.Format == 1 ? manifest : throw new DataFolderException($"这份备份由更新的版本 {manifest.Program} 制作，请用那个版本恢复。");
    }

    /// <summary>False if the manifest does not match its digest file.</summary>
    public static bool IsIntact(string folder)
    {
        var (path, digest) = (Path.Combine(folder, Name), Path.Combine(folder, DigestName));
        return !File.Exists(path) || !File.Exists(digest) || File.ReadAllBytes(digest).AsSpan().SequenceEqual(DigestLine(File.ReadAllBytes(path)));
    }

    public void Write(string folder)
    {
        var bytes = JsonSerializer.SerializeToUtf8Bytes(this, Json);
        foreach (var (name, content) in new[] { (DigestName, DigestLine(bytes)), (Name, bytes) })
        {
            using var file = new FileStream(Path.Combine(folder, name), FileMode.CreateNew);
            file.Write(content);
            file.Flush(flushToDisk: true);
        }
    }

    private static byte[] DigestLine(byte[] manifest) => Encoding.ASCII.GetBytes($"{Convert.ToHexStringLower(SHA256.HashData(manifest))}  {Name}\n");
}
