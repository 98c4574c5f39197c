using System.IO.Compression;
using Qingjian.Tests.Fixtures;

namespace Qingjian.Bench;

/// <summary>The public series on which the models are measured, as <c>NAME.csv</c> or <c>NAME.csv.gz</c>.</summary>
internal static class MeasuredSeries
{
    private const string Name = "series";

    public static string Folder => SharedData.PathOf(Name);

    /// <summary>Whether they are absent; then it says that this part is skipped.</summary>
    public static bool Skips(string part)
    {
        if (SharedData.Lack(Name) is not { } lack)
            return false;
        Console.WriteLine($"SKIPPED {part}: {lack}");
        return true;
    }

    private static string? Find(string folder, string name) =>
        Array.Find([Path.Combine(folder, $"{name}.csv"), Path.Combine(folder, $"{name}.csv.gz")], File.Exists);

    public static StreamReader Open(string folder, string name) =>
        Find(folder, name) switch
        {
            null => throw new FileNotFoundException($"{Path.Combine(folder, name)}.csv is missing."),
            var path when path.EndsWith(".gz", StringComparison.Ordinal) => new(new GZipStream(File.OpenRead(path), CompressionMode.Decompress)),
            var path => new(path),
        };
}
