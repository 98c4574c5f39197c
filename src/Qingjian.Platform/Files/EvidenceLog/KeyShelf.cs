using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Platform.Files.EvidenceLog;

/// <summary>Where the <see cref="LogKeys"/> are stored: short texts by name.</summary>
internal interface IKeyShelf
{
    IEnumerable<string> Names { get; }

    string Read(string name);

    void Add(string name, string text);
}

/// <summary>Files in <c>keys/evidence</c>, the secret ones readable by their owner alone.</summary>
internal sealed class FolderShelf(string dataFolder) : IKeyShelf
{
    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;
    private readonly string _folder = PathIn(dataFolder);

    public IEnumerable<string> Names => Directory.CreateDirectory(_folder).EnumerateFiles().Select(static file => file.Name);

    public static string PathIn(string dataFolder) => Path.Combine(dataFolder, "keys", "evidence");

    /// <exception cref="UnauthorizedAccessException">Others may read a key file.</exception>
    public string Read(string name)
    {
        var path = Path.Combine(_folder, name);
        if (IsSecret(name) && !OperatingSystem.IsWindows() && (File.GetUnixFileMode(path) & ~OwnerOnly) != 0)
            throw new UnauthorizedAccessException($"存证密钥 {path} 可被其他用户读取。请执行 chmod 600 后再启动。");
        return File.ReadAllText(path);
    }

    public void Add(string name, string text)
    {
        var options = new FileStreamOptions { Mode = IsSecret(name) ? FileMode.CreateNew : FileMode.Create, Access = FileAccess.Write };
        if (IsSecret(name) && !OperatingSystem.IsWindows())
            options.UnixCreateMode = OwnerOnly;
        using var file = new FileStream(Path.Combine(_folder, name), options);
        file.Write(Encoding.ASCII.GetBytes(text));
        file.Flush(flushToDisk: true);
    }

    private static bool IsSecret(string name) => name.EndsWith(".pem", StringComparison.Ordinal);
}

/// <summary>The keys in the database of a cluster, as they were when this object was created.</summary>
internal sealed class SharedShelf(SharedKeys keys) : IKeyShelf
{
    public const string Prefix = "evidence/";
    private readonly Dictionary<string, string> _texts = keys.LoadByPrefix(Prefix);

    public IEnumerable<string> Names => _texts.Keys;

    public string Read(string name) => _texts[name];

    public void Add(string name, string text)
    {
        // If the creation of a key was interrupted, the day already stored for it is kept.
        if (_texts.TryAdd(name, text))
            keys.Add(Prefix + name, text);
    }
}
