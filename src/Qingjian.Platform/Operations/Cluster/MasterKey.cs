using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Operations.Cluster;

/// <summary>The only secret of a cluster that is stored outside its database: the file that <c>Storage:MasterKey</c> names, the same on every machine. Any
/// problem with it is thrown as an <see cref="OptionsValidationException"/> with a readable message.</summary>
public sealed class MasterKey(IOptions<StorageOptions> options)
{
    private const int Length = 32,
        NonceLength = 12,
        TagLength = 16;
    private const UnixFileMode OwnerAlone = UnixFileMode.UserRead | UnixFileMode.UserWrite;
    private readonly Lazy<byte[]> key = new(() => Read(options.Value.MasterKey));

    /// <summary>Whether the setting names a file.</summary>
    public bool IsSet => options.Value.MasterKey is { Length: > 0 };

    /// <summary>Writes a new key file that only its owner can access.</summary>
    /// <exception cref="DataFolderException">The file is there already, or its folder is not.</exception>
    public static void Create(string path)
    {
        if (Path.Exists(path))
            throw new DataFolderException($"{path} 已经存在，不会被覆盖：用它加密的数据只能用它打开。请更换文件名。");
        if (Path.GetDirectoryName(Path.GetFullPath(path)) is var folder && !Directory.Exists(folder))
            throw new DataFolderException($"目录 {folder} 不存在。请先创建该目录。");
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
            options.UnixCreateMode = OwnerAlone;
        using var file = new FileStream(path, options);
        file.Write(Encoding.ASCII.GetBytes(Convert.ToBase64String(RandomNumberGenerator.GetBytes(Length)) + "\n"));
        file.Flush(flushToDisk: true);
    }

    /// <summary>32 bytes that are the same in every program of the installation, and that reveal nothing about the key or another purpose.</summary>
    public byte[] Derive(string purpose) => HKDF.DeriveKey(HashAlgorithmName.SHA256, key.Value, Length, info: Encoding.UTF8.GetBytes($"qingjian {purpose}"));

    /// <summary>Encrypts a secret with AES-GCM; it can be decrypted only under the same name.</summary>
    internal string Wrap(string name, string secret)
    {
        var plain = Encoding.UTF8.GetBytes(secret);
        var (nonce, tag, ciphertext) = (RandomNumberGenerator.GetBytes(NonceLength), new byte[TagLength], new byte[plain.Length]);
        using var cipher = CreateCipher();
        cipher.Encrypt(nonce, plain, ciphertext, tag, Encoding.UTF8.GetBytes(name));
        return Convert.ToBase64String([.. nonce, .. tag, .. ciphertext]);
    }

    internal string Unwrap(string name, string wrapped)
    {
        using var cipher = CreateCipher();
        try
        {
            var bytes = Convert.FromBase64String(wrapped).AsSpan();
            var ciphertext = bytes[(NonceLength + TagLength)..];
            var plain = new byte[ciphertext.Length];
            cipher.Decrypt(bytes[..NonceLength], ciphertext, bytes.Slice(NonceLength, TagLength), plain, Encoding.UTF8.GetBytes(name));
            return Encoding.UTF8.GetString(plain);
        }
        catch (Exception fault) when (fault is CryptographicException or FormatException or ArgumentOutOfRangeException)
        {
            throw ToConfigError($"主密钥 {options.Value.MasterKey} 无法打开数据库中的密钥。请从该集群的其他机器复制主密钥文件，请勿另行生成");
        }
    }

    /// <summary>Reads the file now.</summary>
    internal void EnsureLoaded() => _ = key.Value;

    private AesGcm CreateCipher() => new(Derive("keys"), TagLength);

    private static byte[] Read(string? path)
    {
        if (string.IsNullOrEmpty(path))
            throw ToConfigError("集群需要主密钥文件 Storage:MasterKey。新的集群请用命令 new-key 生成一个，再复制到每台机器；已有的集群请从其他机器复制");
        if (!File.Exists(path))
            throw ToConfigError($"未找到主密钥文件 {path}（Storage:MasterKey）。请从该集群的其他机器复制；新的集群请用命令 new-key 生成");
        if (!OperatingSystem.IsWindows() && (File.GetUnixFileMode(path) & ~(OwnerAlone | UnixFileMode.UserExecute)) != 0)
            throw ToConfigError($"主密钥文件 {path} 可被其他用户读取。请将其交给运行清鉴的用户，并执行 chmod 600");
        var bytes = new byte[Length];
        return new FileInfo(path).Length < 4 * Length && Convert.TryFromBase64String(File.ReadAllText(path), bytes, out var length) && length == Length
            ? bytes
            : throw ToConfigError($"{path} 不是主密钥文件：内容应为一行 44 个字符。请重新复制");
    }

    private static OptionsValidationException ToConfigError(string sentence) => new("Storage", typeof(StorageOptions), [sentence]);
}
