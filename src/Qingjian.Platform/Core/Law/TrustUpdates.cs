using System.Collections.Concurrent;

namespace Qingjian.Platform.Core.Law;

/// <summary>The trust levels that later reviews gave to published law files.</summary>
internal static class TrustUpdates
{
    private static readonly ConcurrentDictionary<string, ILookup<string, string>> ByFolder = new(StringComparer.Ordinal);

    /// <summary>The levels by the path of the file, oldest first. A folder is read once for all tables.</summary>
    public static ILookup<string, string> Read(string folder) => ByFolder.GetOrAdd(folder, ReadFiles);

    private static ILookup<string, string> ReadFiles(string folder) =>
        (
            from file in Directory.Exists(folder) ? Directory.GetFiles(folder, "*.json") : []
            orderby file
            from finding in JsonSerializer.Deserialize<Review>(File.ReadAllBytes(file), OwnLaw.Json)!.Restated
            where finding.Trust is not null
            from path in finding.Paths
            select (path, finding.Trust)
        ).ToLookup(each => each.path, each => each.Trust!, StringComparer.Ordinal);

    private sealed record Review(IReadOnlyList<Finding> Restated);

    private sealed record Finding(IReadOnlyList<string> Paths, string? Trust = null);
}
