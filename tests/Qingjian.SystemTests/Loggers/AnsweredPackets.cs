using System.Text;
using Microsoft.Data.Sqlite;
using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Shouldly;

namespace Qingjian.SystemTests.Loggers;

/// <summary>Holds what loggers were told against the data folder of a program that has ended.</summary>
internal static class AnsweredPackets
{
    /// <summary>For loggers that have all their answers.</summary>
    public static void ShouldBeStoredOnceIn(this IEnumerable<ResendingLogger> loggers, string folder)
    {
        var answered = loggers.SelectMany(logger => logger.AnsweredFrames).Select(frame => Encoding.ASCII.GetString(frame)).ToHashSet();
        var stored = Stored(folder);
        var once = stored.ToHashSet();
        answered.Count(frame => !once.Contains(frame)).ShouldBe(0, "lost: answered and not stored with these bytes");
        (stored.Count - once.Count).ShouldBe(0, "doubled: the same frame stored more than once");
        once.Count(frame => !answered.Contains(frame)).ShouldBe(0, "wrong: stored bytes that were never sent so");
        Count(folder, "raw-*.db", "SELECT count(*) FROM (SELECT DISTINCT qn, station, cn, pno FROM packet)").ShouldBe(answered.Count, "keys in the raw store");
        Count(folder, "readings-*.db", "SELECT count(*) FROM reading").ShouldBe(answered.Count, "readings");
    }

    private static List<string> Stored(string folder)
    {
        var frames = new List<string>();
        using var store = new SqliteRawStore(folder);
        for (var at = 0L; store.Next(at) is { } chunk; at = chunk.Last)
            foreach (var packet in chunk)
                frames.Add(Encoding.ASCII.GetString(packet.Frame));
        return frames;
    }

    // Counted past the product's own reader.
    private static long Count(string folder, string files, string question)
    {
        long rows = 0;
        foreach (var file in Directory.EnumerateFiles(folder, files))
        {
            using var db = new SqliteConnection($"Data Source={file};Pooling=False");
            db.Open();
            using var check = new SqliteCommand("PRAGMA integrity_check", db);
            check.ExecuteScalar().ShouldBe("ok");
            using var count = new SqliteCommand(question, db);
            rows += (long)count.ExecuteScalar()!;
        }
        return rows;
    }
}
