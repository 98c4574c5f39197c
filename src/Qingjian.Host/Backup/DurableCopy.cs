namespace Qingjian.Host.Backup;

/// <summary>Copies files, flushing them to disk and preserving their permissions.</summary>
internal static class DurableCopy
{
    /// <returns>SHA-256 of the bytes, lower-case hexadecimal.</returns>
    public static string Run(string from, string to)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(to)!);
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
            options.UnixCreateMode = File.GetUnixFileMode(from);
        using var source = File.OpenRead(from);
        using var target = new FileStream(to, options);
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        var buffer = new byte[1 << 20];
        int read;
        while ((read = source.Read(buffer)) > 0)
        {
            hash.AppendData(buffer, 0, read);
            target.Write(buffer, 0, read);
        }
        target.Flush(flushToDisk: true);
        return Convert.ToHexStringLower(hash.GetHashAndReset());
    }

    /// <summary>Flushes to disk a file that another program wrote.</summary>
    /// <returns>SHA-256 of the bytes.</returns>
    public static string FlushAndDigest(string path)
    {
        using (var file = File.OpenHandle(path, FileMode.Open, FileAccess.ReadWrite))
            RandomAccess.FlushToDisk(file);
        return DigestOf(path);
    }

    /// <summary>SHA-256 of the bytes, lower-case hexadecimal.</summary>
    public static string DigestOf(string path)
    {
        using var file = File.OpenRead(path);
        return Convert.ToHexStringLower(SHA256.HashData(file));
    }
}
