namespace Qingjian.Host.Backup.Library;

/// <summary>The key of backups: 32 bytes, written as one line of base64. It is read when it is needed, so that a missing one fails a backup and nothing
/// else.</summary>
internal sealed class BackupKey(string displayName, Func<byte[]> read)
{
    private const int Length = 32;

    /// <summary>How messages name it.</summary>
    public string Called => displayName;

    public static string Generate() => Convert.ToBase64String(RandomNumberGenerator.GetBytes(Length));

    /// <returns>Null without a file name.</returns>
    public static BackupKey? FromFile(string? file) => string.IsNullOrEmpty(file) ? null : new(file, () => ReadFile(file));

    /// <param name="text">Null for a stored key that cannot be decrypted.</param>
    public static BackupKey FromText(string displayName, string? text) =>
        new(displayName, () =>
            Parse(text ?? throw new DataFolderException("打不开页面上保存的备份密钥。请用 --Backup:Key 指出保管的密钥文件，或者在“系统设置”里更换密钥。"))
            ?? throw new DataFolderException($"{displayName}不完整：应当是一行 44 个字符。请重新复制。")
        );

    public static byte[]? Parse(string text)
    {
        var key = new byte[Length];
        return Convert.TryFromBase64String(text, key, out var length) && length == Length ? key : null;
    }

    /// <exception cref="DataFolderException">The key is missing or malformed, or others can read its file.</exception>
    public byte[] Read() => read();

    private static byte[] ReadFile(string file)
    {
        if (!File.Exists(file))
            throw new DataFolderException($"没有找到备份密钥文件 {file}。请从保管处取回；还没有密钥时，用命令 new-backup-key 生成。");
        if (!OperatingSystem.IsWindows() && (File.GetUnixFileMode(file) & (UnixFileMode.GroupRead | UnixFileMode.OtherRead)) != 0)
            throw new DataFolderException($"备份密钥文件 {file} 可被其他用户读取。请把它交给运行清鉴的用户，并执行 chmod 600。");
        return (new FileInfo(file).Length < 4 * Length ? Parse(File.ReadAllText(file)) : null)
            ?? throw new DataFolderException($"{file} 不是备份密钥文件：里面应当是一行 44 个字符。请重新复制。");
    }
}
