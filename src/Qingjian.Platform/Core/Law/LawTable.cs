using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Core.Law;

/// <summary>The versions of a law table that only one part of the program reads, whether shipped or the bureau's own. The folders are read once; a broken file
/// prevents start-up.</summary>
/// <typeparam name="T">The body of the table; fields are written in snake_case.</typeparam>
public sealed class LawTable<T>
{
    private readonly List<LawVersion<T>> folderVersions = [];
    private readonly string uploadPrefix;
    private readonly OwnLaw? ownLaw;
    private volatile Versions? cachedVersions;

    /// <param name="storage">Says where the law files are stored.</param>
    /// <param name="kind">Folder of the table, e.g. <c>clue-sources</c>.</param>
    /// <param name="ownLaw">Given for a table that the bureau may upload as a sheet.</param>
    /// <exception cref="InvalidOperationException">The table is missing or cannot be read; the message says which file.</exception>
    public LawTable(StorageOptions storage, string kind, OwnLaw? ownLaw = null)
    {
        ArgumentNullException.ThrowIfNull(storage);
        (this.ownLaw, uploadPrefix) = (ownLaw, $"{OwnLaw.Folder}{kind}/");
        var folder = Directory.Exists(storage.LawFolder) ? storage.LawFolder : Path.Combine(AppContext.BaseDirectory, "law");
        var path = Path.Combine(folder, kind);
        if (!Directory.Exists(path))
            throw new InvalidOperationException($"法规数据缺少目录 {kind}（在 {folder} 下），请补齐后再启动。");
        string[] roots = storage.LocalLawFolder is { Length: > 0 } local && Directory.Exists(Path.Combine(local, kind)) ? [folder, local] : [folder];
        var trustUpdates = TrustUpdates.Read(Path.Combine(folder, "trust"));
        foreach (var root in roots)
        foreach (var file in Directory.EnumerateFiles(Path.Combine(root, kind), "*.json", SearchOption.AllDirectories).Order(StringComparer.Ordinal))
        {
            var version = ParseVersion(Path.GetRelativePath(root, file).Replace('\\', '/'), File.ReadAllBytes(file));
            folderVersions.Add(trustUpdates[version.Path].Aggregate(version, WithTrust));
        }
        if (All.Count == 0)
            throw new InvalidOperationException($"法规数据目录 {kind} 是空的（在 {folder} 下），请补齐后再启动。");
    }

    /// <summary>Every version that was not corrected, by path.</summary>
    public IReadOnlyList<LawVersion<T>> All => CurrentVersions.Standing;

    /// <summary>Every version, including those that were corrected.</summary>
    public IReadOnlyList<LawVersion<T>> Ever => CurrentVersions.Ever;

    /// <summary>The version in force on a Beijing day, or the first version for an earlier day. A version that the bureau uploaded takes precedence over any
    /// other.</summary>
    public LawVersion<T> On(DateOnly day) =>
        All.Where(version => version.From <= day).MaxBy(version => (OwnLaw.IsUploaded(version.Path), version.From)) ?? All.MinBy(version => version.From)!;

    private Versions CurrentVersions
    {
        get
        {
            var files = ownLaw?.Files;
            if (cachedVersions is { } known && ReferenceEquals(known.Of, files))
                return known;
            List<LawVersion<T>> allVersions =
            [
                .. folderVersions,
                .. (files ?? [])
                    .Where(file => file.Path.StartsWith(uploadPrefix, StringComparison.Ordinal))
                    .Select(file => ParseVersion(file.Path, file.Bytes.Span)),
            ];
            var corrected = allVersions.Select(version => version.Corrects).ToHashSet();
            return cachedVersions = new(files, allVersions, allVersions.FindAll(version => !corrected.Contains(version.Path)));
        }
    }

    private static LawVersion<T> ParseVersion(string path, ReadOnlySpan<byte> bytes)
    {
        try
        {
            var (head, body) = (JsonSerializer.Deserialize<Head>(bytes, OwnLaw.Json)!, JsonSerializer.Deserialize<T>(bytes, OwnLaw.Json)!);
            var version = new LawVersion<T>(head.InForceFrom, head.Title, head.Document, "memory", Convert.ToHexStringLower(SHA256.HashData(bytes)), body)
            {
                Path = path,
                Corrects = head.Corrects,
            };
            return WithTrust(version, head.Trust);
        }
        catch (JsonException fault)
        {
            throw new InvalidOperationException($"规则文件 {path} 无法读取：{fault.Message}", fault);
        }
    }

    private static LawVersion<T> WithTrust(LawVersion<T> version, string word) =>
        word == "setting" ? version with { Setting = true } : version with { Trust = word, Setting = false };

    private sealed record Head(DateOnly InForceFrom, string Title, string Document, string Trust, string? Corrects = null);

    private sealed record Versions(object? Of, List<LawVersion<T>> Ever, List<LawVersion<T>> Standing);
}

/// <summary>One version of a law table.</summary>
/// <param name="From">First day in force.</param>
/// <param name="Title">Chinese title.</param>
/// <param name="Document">Where it comes from.</param>
/// <param name="Trust">text, second-hand or memory, as last checked.</param>
/// <param name="Sha256">Digest of the file.</param>
/// <param name="Body">Its rows.</param>
public sealed record LawVersion<T>(DateOnly From, string Title, string Document, string Trust, string Sha256, T Body)
{
    /// <summary>Its file below the folder of law files.</summary>
    public required string Path { get; init; }

    /// <summary>The version is a setting or an example, and has no official text behind it.</summary>
    public bool Setting { get; init; }

    internal string? Corrects { get; init; }
}
