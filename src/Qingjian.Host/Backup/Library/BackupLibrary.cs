using System.Text.Json.Serialization;
using Qingjian.Evidence.Log;
using Qingjian.Platform.Files.EvidenceLog.Checks;

namespace Qingjian.Host.Backup.Library;

/// <summary>Backups that share what did not change between them. <c>library</c> names format and key; a file in <c>points</c>, written last, names the
/// pieces of a <see cref="RestorePoint"/>.</summary>
internal sealed partial class BackupLibrary : IDisposable
{
    private const string HeadFileName = "library",
        PointsFolder = "points",
        PlainHead = "qingjian backups 1 plain\n";
    private const int FaultsListed = 100;
    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web) { Converters = { new JsonStringEnumConverter() } };
    private readonly string folder;
    private readonly Envelope envelope;
    private readonly FileStream? lockFile;

    private BackupLibrary(string folder, Envelope envelope, FileStream? lockFile) =>
        (this.folder, this.envelope, this.lockFile, Pieces) = (folder, envelope, lockFile, new PieceStore(folder, envelope));

    public PieceStore Pieces { get; }

    public bool Encrypted => envelope.Fingerprint is not null;

    /// <summary>Names of its points, oldest first. They are numbered, so a wrong clock does not change their order.</summary>
    public List<string> Points => PointsOf(folder);

    /// <summary>Whether a path is that of a library, or of a point in one.</summary>
    public static bool IsAt(string path) =>
        PointAt(path) is not null || File.Exists(Path.Combine(path, HeadFileName)) || Directory.Exists(Path.Combine(path, PointsFolder));

    /// <summary>Of the scheduled libraries in a backup folder, the one with the latest point; null where a path is no such folder.</summary>
    public static string? NewestIn(string path) =>
        (Directory.Exists(path) ? Directory.GetDirectories(path, "auto*") : [])
            .Where(IsAt)
            .MaxBy(library => PointsOf(library).LastOrDefault()?[8..], StringComparer.Ordinal);

    /// <summary>The name of the point stored at a path; null for anything else.</summary>
    public static string? PointAt(string path) => File.Exists(path) && Path.GetFileName(path) is var name && PointName().IsMatch(name) ? name : null;

    /// <summary>The fingerprint of the key that encrypts a library, or the library of a point; null for any other folder.</summary>
    public static string? FingerprintAt(string path) =>
        Path.Combine(FolderOf(path), HeadFileName) is var file
        && File.Exists(file)
        && KnownHead().Match(File.ReadAllText(file)).Groups[2] is { Success: true } key
            ? key.Value
            : null;

    /// <summary>Opens a library, or the one of a point, for reading.</summary>
    /// <exception cref="DataFolderException">The folder is not a library of this format, or the key is missing or wrong.</exception>
    public static BackupLibrary Open(string path, BackupKey? key)
    {
        var folder = FolderOf(path);
        var head = ReadHead(folder);
        if (head != PlainHead && key is null)
            throw new DataFolderException("这份备份是加密的。请用 --Backup:Key 指出制作它时的密钥文件。");
        var envelope = Envelope.Of(head == PlainHead ? null : key);
        return head == BuildHead(envelope)
            ? new(folder, envelope, lockFile: null)
            : throw new DataFolderException($"“{key?.Called}”不是这份备份的密钥。请换用制作它时的密钥文件，指纹是 {head.Split(' ')[^1].Trim()}。");
    }

    /// <summary>Opens a library for writing, and begins one in a new folder.</summary>
    /// <exception cref="DataFolderException">Somebody else writes it, or it has another key.</exception>
    public static BackupLibrary OpenForWriting(string folder, BackupKey? key)
    {
        var envelope = Envelope.Of(key);
        if (!IsAt(folder))
        {
            Disk.CreatePrivateFolder(folder);
            Durable.Replace(Path.Combine(folder, HeadFileName), Encoding.ASCII.GetBytes(BuildHead(envelope)));
        }
        if (ReadHead(folder) != BuildHead(envelope))
            throw new DataFolderException($"{folder} 里的备份与现在的密钥不符。如已更换密钥或刚开始加密，请把这个目录改名留存，备份会从头开始。");
        var lockFile = Disk.TryLockFile(Path.Combine(folder, "lock"))
            ?? throw new DataFolderException($"另一个程序正在写 {folder}。请让每个系统使用自己的备份目录。");
        return new(folder, envelope, lockFile);
    }

    public string PathOf(string point) => Path.Combine(folder, PointsFolder, point);

    /// <exception cref="DamagedBackupException">The point, or a piece of its file list, is damaged.</exception>
    public RestorePoint Read(string name)
    {
        using var text = new MemoryStream();
        Pieces.Join(PiecesOfList(name), text, CancellationToken.None);
        return JsonSerializer.Deserialize<RestorePoint>(text.ToArray(), Json)!;
    }

    /// <summary>The newest restore point that can be read, for an installation that is about to add one; null for none.</summary>
    /// <exception cref="DataFolderException">The library belongs to another installation. An empty installation that starts after the loss of a disk must not
    /// displace what is to be restored.</exception>
    public RestorePoint? FindLastPoint(string? installation)
    {
        var last = Enumerable.Reverse(Points).Select(TryRead).FirstOrDefault(point => point is not null);
        return last?.House is null || last.House == installation
            ? last
            : throw new DataFolderException($"{folder} 里是另一个系统的备份。要用它恢复，请执行 qingjian restore；要另起一套备份，请把这个目录改名留存。");
    }

    /// <summary>Adds a point whose pieces are already stored.</summary>
    /// <returns>Its name.</returns>
    public string Add(RestorePoint point, CancellationToken ct)
    {
        // The list is cut like a file: most of it is the same from one point to the next.
        var (list, _) = Pieces.Put(new MemoryStream(JsonSerializer.SerializeToUtf8Bytes(point, Json)), ct);
        var number = Points is [.., var last] ? int.Parse(last.AsSpan(0, 7), CultureInfo.InvariantCulture) + 1 : 1;
        var name = string.Create(CultureInfo.InvariantCulture, $"{number:D7}-{BeijingTime.ClockOf(point.At):yyyy-MM-dd-HHmmss}");
        Directory.CreateDirectory(PathOf(""));
        Durable.SyncFolder(Path.Combine(folder, PieceStore.Folder));
        Durable.SyncFolder(folder);
        Durable.Replace(PathOf(name), envelope.Wrap(name, JsonSerializer.SerializeToUtf8Bytes(list, Json), new MemoryStream()));
        return name;
    }

    /// <summary>Reads every byte of some points.</summary>
    /// <param name="setAsideDamaged">Sets damaged pieces aside; otherwise every later point would depend on them too.</param>
    public IntegrityReport Check(IEnumerable<string> points, bool setAsideDamaged, CancellationToken ct)
    {
        var (seen, files, faults) = (new HashSet<string>(), new HashSet<string>(), new List<IntegrityFault>());
        foreach (var name in points)
        {
            IReadOnlyList<PointFile> listed = [];
            TryVerify(name, () => listed = Read(name).Files);
            foreach (var file in listed)
            {
                files.Add(file.Name);
                foreach (var id in file.Pieces.Where(seen.Add))
                    TryVerify(file.Name, () => Pieces.Join([id], Stream.Null, ct));
            }
        }
        return new IntegrityReport(0, files.Count, 0, faults.Count, [.. faults.Take(FaultsListed)]);

        void TryVerify(string subject, Action read)
        {
            try
            {
                read();
            }
            catch (DamagedBackupException damaged)
            {
                faults.Add(new IntegrityFault(damaged.Place, subject, damaged.What));
                if (setAsideDamaged)
                    Pieces.SetAside(damaged.Place);
            }
        }
    }

    /// <summary>Deletes the points that <see cref="PointRetention"/> does not retain, then the pieces that only they needed.</summary>
    /// <exception cref="DamagedBackupException">A retained point cannot be read, so its pieces are unknown; nothing is deleted.</exception>
    public void ThinOut(CancellationToken ct) =>
        KeepOnly(PointRetention.SelectRetained(Points, name => DateOnly.ParseExact(name.AsSpan(8, 10), "yyyy-MM-dd", CultureInfo.InvariantCulture)), ct);

    /// <summary>Deletes every second point, again and again while room is short. The newest always stays.</summary>
    /// <exception cref="DamagedBackupException">A point cannot be read, so its pieces are unknown; nothing is deleted.</exception>
    public void MakeRoom(Func<bool> isShort, CancellationToken ct)
    {
        while (Points is { Count: > 1 } points && isShort())
            KeepOnly([.. Enumerable.Reverse(points).Where((_, age) => age % 2 == 0)], ct);
    }

    /// <summary>Deletes the pieces that no point needs: those of failed attempts, and of points that somebody deleted to make room.</summary>
    /// <exception cref="DamagedBackupException">A point cannot be read, so its pieces are unknown; nothing is deleted.</exception>
    public void Sweep(CancellationToken ct) => Pieces.DeleteAllBut(PiecesNeededBy(Points, ct));

    public void Dispose() => lockFile?.Dispose();

    private static List<string> PointsOf(string library) =>
        Path.Combine(library, PointsFolder) is var points && Directory.Exists(points)
            ?
            [
                .. Directory
                    .EnumerateFiles(points)
                    .Select(path => Path.GetFileName(path))
                    .Where(name => PointName().IsMatch(name))
                    .Order(StringComparer.Ordinal),
            ]
            : [];

    private static string FolderOf(string path) => PointAt(path) is null ? path : Path.GetFullPath(Path.Combine(path, "..", ".."));

    private void KeepOnly(HashSet<string> kept, CancellationToken ct)
    {
        var points = Points;
        if (kept.Count == points.Count)
            return;
        var needed = PiecesNeededBy(kept, ct);
        foreach (var name in points.Except(kept))
            File.Delete(PathOf(name));
        Durable.SyncFolder(PathOf(""));
        Pieces.DeleteAllBut(needed);
    }

    private RestorePoint? TryRead(string name)
    {
        try
        {
            return Read(name);
        }
        catch (DamagedBackupException)
        {
            return null;
        }
    }

    private HashSet<string> PiecesNeededBy(IEnumerable<string> points, CancellationToken ct)
    {
        var needed = new HashSet<string>();
        foreach (var name in points)
        {
            ct.ThrowIfCancellationRequested();
            try
            {
                needed.UnionWith(Read(name).Files.SelectMany(file => file.Pieces).Concat(PiecesOfList(name)));
            }
            catch (DamagedBackupException damaged)
            {
                throw new DamagedBackupException(damaged.Place, $"{damaged.What}，恢复点 {name} 读不出来；补上它或者删去这个恢复点之前，不再清理旧备份");
            }
        }
        return needed;
    }

    private List<string> PiecesOfList(string name)
    {
        using var list = envelope.Unwrap(name, File.ReadAllBytes(PathOf(name)))
            ?? throw new DamagedBackupException(Path.Combine(PointsFolder, name), "已损坏或被改动");
        return JsonSerializer.Deserialize<List<string>>(list, Json)!;
    }

    private static string BuildHead(Envelope envelope) => envelope.Fingerprint is { } key ? $"qingjian backups 1 aes-256-gcm {key}\n" : PlainHead;

    private static string ReadHead(string folder) =>
        Path.Combine(folder, HeadFileName) is var path && File.Exists(path) && File.ReadAllText(path) is var head && KnownHead().IsMatch(head)
            ? head
            : throw new DataFolderException($"{path} 缺失、已损坏，或者由更新的版本写成。请从第二存放处复制这个文件，或者换用新的版本。");

    [GeneratedRegex(@"^qingjian backups 1 (plain|aes-256-gcm ([0-9a-f]{16}))\n\z")]
    private static partial Regex KnownHead();

    [GeneratedRegex(@"^[0-9]{7}-[0-9]{4}-[0-9]{2}-[0-9]{2}-[0-9]{6}\z")]
    private static partial Regex PointName();
}
