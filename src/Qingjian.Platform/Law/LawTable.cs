using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Serialization;
using Qingjian.Platform.Storage;

namespace Qingjian.Platform.Law;

/// <summary>The versions of a law table that one room alone reads, shipped or the bureau's own. Read once; a broken file stops the start.</summary>
/// <typeparam name="T">Its body; fields are written in snake_case.</typeparam>
public sealed class LawTable<T>
{
    private static readonly JsonSerializerOptions Reading = new(JsonSerializerDefaults.Web)
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.SnakeCaseLower) },
    };
    private readonly List<LawVersion<T>> versions = [];

    /// <param name="house">Says where the law files lie.</param>
    /// <param name="kind">Folder of the table, e.g. <c>clue-sources</c>.</param>
    /// <exception cref="InvalidOperationException">The table is missing or cannot be read; the message says which file.</exception>
    public LawTable(HouseOptions house, string kind)
    {
        ArgumentNullException.ThrowIfNull(house);
        var folder = Directory.Exists(house.LawFolder) ? house.LawFolder : Path.Combine(AppContext.BaseDirectory, "law");
        var path = Path.Combine(folder, kind);
        if (!Directory.Exists(path))
            throw new InvalidOperationException($"法规数据缺少目录 {kind}（在 {folder} 下），请补齐后再启动。");
        var corrected = new HashSet<string>();
        string[] roots = house.LocalLawFolder is { Length: > 0 } local && Directory.Exists(Path.Combine(local, kind)) ? [folder, local] : [folder];
        foreach (var root in roots)
        foreach (var file in Directory.EnumerateFiles(Path.Combine(root, kind), "*.json", SearchOption.AllDirectories).Order(StringComparer.Ordinal))
            try
            {
                var bytes = File.ReadAllBytes(file);
                var head = JsonSerializer.Deserialize<Head>(bytes, Reading)!;
                var body = JsonSerializer.Deserialize<T>(bytes, Reading)!;
                if (head.Corrects is { } wrong)
                    corrected.Add(wrong);
                versions.Add(
                    new(head.InForceFrom, head.Title, head.Document, head.Trust, Convert.ToHexStringLower(SHA256.HashData(bytes)), body)
                    {
                        Path = Path.GetRelativePath(root, file).Replace('\\', '/'),
                    }
                );
            }
            catch (JsonException fault)
            {
                throw new InvalidOperationException($"规则文件 {Path.GetRelativePath(root, file)} 读不懂：{fault.Message}", fault);
            }
        versions.RemoveAll(version => corrected.Contains(version.Path));
        if (versions.Count == 0)
            throw new InvalidOperationException($"法规数据目录 {kind} 是空的（在 {folder} 下），请补齐后再启动。");
    }

    /// <summary>Every version that was not corrected, by path.</summary>
    public IReadOnlyList<LawVersion<T>> All => versions;

    /// <summary>The version in force on a Beijing day; before the first one, the first.</summary>
    public LawVersion<T> On(DateOnly day) =>
        versions.Where(version => version.From <= day).MaxBy(version => version.From) ?? versions.MinBy(version => version.From)!;

    private sealed record Head(DateOnly InForceFrom, string Title, string Document, string Trust, string? Corrects = null);
}

/// <summary>One version of a law table.</summary>
/// <param name="From">First day in force.</param>
/// <param name="Title">Chinese title.</param>
/// <param name="Document">Where it comes from.</param>
/// <param name="Trust">text, second-hand or memory.</param>
/// <param name="Sha256">Digest of the file.</param>
/// <param name="Body">Its rows.</param>
public sealed record LawVersion<T>(DateOnly From, string Title, string Document, string Trust, string Sha256, T Body)
{
    /// <summary>Its file below the folder of law files.</summary>
    public required string Path { get; init; }
}
