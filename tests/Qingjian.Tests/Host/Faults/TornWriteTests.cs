using System.Globalization;
using System.Text;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Options;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Evidence;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host.Faults;

/// <summary>R3: the files of a store that is open are copied, and the write-ahead log of the copy is cut or garbled. Every commit before the damage is
/// there, none is there in part, the damage is named, and the store goes on.</summary>
public abstract class TornWriteTests
{
    private protected const long Now = 1795276800000;
    private const int Settled = 3,
        InLog = 8,
        Header = 32,
        Frame = 24 + 4096;

    /// <summary>Opens the store, commits one row for each number, and closes it.</summary>
    /// <param name="folder">Its folder.</param>
    /// <param name="numbers">Asked for the next after each commit, while the store is open.</param>
    /// <returns>The numbers of all rows that it holds then, in order.</returns>
    private protected abstract List<int> Write(string folder, IEnumerable<int> numbers);

    [Fact]
    public void Commits_before_the_damage_stay_and_the_damage_is_named()
    {
        using var origin = new TemporaryFolder();
        Write(origin, Enumerable.Range(1, Settled));
        List<long> ends = [];
        FolderCopy live = null!;
        Write(origin, Watched());
        var log = live.Names.Single(name => name.EndsWith("-wal", StringComparison.Ordinal));

        var chance = new Random(3);
        var from = (int)Math.Max(Header, ends[0]);
        var edges = Enumerable.Range(0, (int)(ends[^1] - from) / Frame).Select(frame => from + frame * Frame).ToList();
        foreach (var at in edges.Concat(Enumerable.Range(0, Campaign.Size(30, 700)).Select(_ => chance.Next(from, (int)ends[^1]))))
        {
            using var folder = live.Torn(log, at, chance, out var how);
            var whole = ends.Skip(1).Count(end => end <= at);
            var named = TornLog.FindAll(folder).SingleOrDefault();
            var dropped = Math.Max(Header, ends[whole]);
            // Until the salt of its first frame is written, a commit cannot be told from what an earlier log left.
            if (named is not null || at >= dropped + 16)
                named.ShouldBe(new TornLog(Path.Combine(folder, log), dropped), how);
            Write(folder, [99]).ShouldBe([.. Enumerable.Range(1, Settled + whole), 99], how);
            using var file = new SqliteConnection($"Data Source={Path.Combine(folder, log[..^"-wal".Length])};Pooling=False");
            file.Open();
            using var check = new SqliteCommand("PRAGMA integrity_check", file);
            check.ExecuteScalar().ShouldBe("ok", how);
        }

        IEnumerable<int> Watched()
        {
            for (var commits = 0; ; commits++)
            {
                ends.Add(Directory.GetFiles(origin, "*-wal").Sum(path => new FileInfo(path).Length));
                TornLog.FindAll(origin).ShouldBeEmpty();
                if (commits == InLog)
                    break;
                yield return Settled + commits + 1;
            }
            live = new FolderCopy(origin);
        }
    }
}

public sealed class TornWritesOfPackets : TornWriteTests
{
    private protected override List<int> Write(string folder, IEnumerable<int> numbers)
    {
        using var store = new SqliteRawStore(folder);
        foreach (var number in numbers)
            Commit(store, number);
        List<int> held = [];
        for (var at = 0L; store.Next(at) is { } chunk; at = chunk.Last)
            foreach (var packet in chunk)
                held.Add(int.Parse(packet.Frame, CultureInfo.InvariantCulture));
        store.List(new RawQuery("1", 0, 1000)).Count.ShouldBe(held.Count, "keys");
        return held;
    }

    private static void Commit(SqliteRawStore store, int number)
    {
        var (batch, bytes) = (new RawBatch(), Encoding.ASCII.GetBytes($"{number, 900}"));
        batch.Add(
            new RawEntry
            {
                Mn = "1",
                Peer = [127, 0, 0, 1],
                QnTime = number,
                Cn = 2011,
                ReceivedAt = Now,
                Hash = RawEntry.HashOf(bytes),
            },
            bytes
        );
        store.Commit(batch);
    }

    [Fact]
    public void New_packets_are_not_hidden_behind_readings_whose_packets_the_disk_lost()
    {
        using var folder = new TemporaryFolder();
        Write(folder, [1, 2]);
        using var store = new SqliteRawStore(folder, lastUsedChunk: 5);
        store.Reopen();
        Commit(store, 3);
        store.Next(5).ShouldNotBeNull().First.ShouldBe(6);
    }
}

public sealed class TornWritesOfReadings : TornWriteTests
{
    private protected override List<int> Write(string folder, IEnumerable<int> numbers)
    {
        const long first = Now / 1000;
        using var store = new SqliteReadingStore(folder);
        foreach (var number in numbers)
        {
            var packer = new PartPacker();
            packer.Begin();
            packer.OpenFactor("a34013"u8);
            packer.AddValue("Avg"u8, Encoding.ASCII.GetBytes($"{number}"));
            var part = packer.End(new Origin(new RawId(number), Now, number), false);
            store.Write([new IncomingReading("1", PeriodKind.Hour, first + number * 3600, part)], store.Cursor + 1, Now);
        }
        var held = store.Read("1", PeriodKind.Hour, first, first + 100 * 3600).Select(reading => (int)reading.UnpackCells()[0].Values[0].Number!).ToList();
        (store.Cursor, store.ReadChanges(0, 1000).Count).ShouldBe((held.Count, held.Count), "cursor and changes");
        return held;
    }
}

public sealed class TornWritesOfHouseData : TornWriteTests
{
    private protected override List<int> Write(string folder, IEnumerable<int> numbers)
    {
        using var database = new MainDatabase(Options.Create(new StorageOptions { Folder = folder }));
        database.VerifyUsable(default).GetAwaiter().GetResult();
        using var connection = (SqliteConnection)database.Open(default).GetAwaiter().GetResult();
        // So that it really closes.
        SqliteConnection.ClearPool(connection);
        Ask("CREATE TABLE IF NOT EXISTS thing (number INTEGER PRIMARY KEY); CREATE TABLE IF NOT EXISTS record (number INTEGER PRIMARY KEY)");
        foreach (var number in numbers)
            Ask($"BEGIN; INSERT INTO thing VALUES ({number}); INSERT INTO record VALUES ({number}); COMMIT");
        Ask("SELECT number FROM record").ShouldBe(Ask("SELECT number FROM thing"));
        return Ask("SELECT number FROM thing");

        List<int> Ask(string sql)
        {
            using var command = new SqliteCommand(sql, connection);
            using var rows = command.ExecuteReader();
            List<int> found = [];
            while (rows.Read())
                found.Add(rows.GetInt32(0));
            return found;
        }
    }
}
