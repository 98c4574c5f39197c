using System.Diagnostics;
using System.Security.Cryptography;
using System.Text;
using Qingjian.Vocabulary;

namespace Qingjian.Bench.Whole;

/// <summary>Files of a few bytes, each on the disk and in the main database: their number is what is measured.</summary>
internal static class PastFiles
{
    public static async Task Grow(Copies copies, string folder, int count)
    {
        var (watch, now) = (Stopwatch.StartNew(), BeijingTime.StartOf(Place.Today).ToUnixTimeMilliseconds());
        for (var shelf = 0; shelf < 256; shelf++)
            Directory.CreateDirectory(Path.Combine(folder, "files", $"{shelf:x2}"));
        await copies.Run("BEGIN");
        foreach (var some in Enumerable.Range(1, count).Chunk(1_000))
            await copies.Run($"INSERT INTO platform_file (id, sha256, name, type, size, division, \"by\", at) VALUES {string.Join(',', some.Select(Write))}");
        await copies.Run("COMMIT");
        Console.WriteLine($"files: {count:n0} more in {watch.Elapsed.TotalSeconds:0} s");

        string Write(int number)
        {
            var content = Encoding.UTF8.GetBytes($"记录{number}");
            var digest = Convert.ToHexStringLower(SHA256.HashData(content));
            File.WriteAllBytes(Path.Combine(folder, "files", digest[..2], digest), content);
            return $"('{digest[32..]}', '{digest}', '记录{number}.txt', 'text/plain', {content.Length}, '611002', 'person0', {now - number * 315_000L})";
        }
    }
}
