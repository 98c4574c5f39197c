using System.Text;
using Qingjian.Host.Moving;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Monitoring.Ingestion.Moving;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Monitoring.Ingestion.Storage;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host.Moving;

/// <summary>Month files number stations, layouts and revisions each for itself; in PostgreSQL they say the same as before.</summary>
public sealed class MovedMonthsTests : IDisposable
{
    private const long October = 1_792_000_000_000,
        November = October + 31 * 86_400_000L;
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("qingjian-months-");

    [Fact]
    public void Two_months_that_are_written_and_packed_between_the_passes_arrive_whole()
    {
        var database = PostgresServer.NewDatabase();
        using var source = new PostgresServers(database);
        using var raw = new SqliteRawStore(folder.FullName);
        using var readings = new SqliteReadingStore(folder.FullName);
        using (var target = source.OpenConnection())
        {
            new Carrier(target, TextWriter.Null).Run(Carrier.Schema);
            Send(October, "A", October, "a21026");
            Send(October, "B", October, "a21002");
            // The clock of C is years ahead.
            Send(November, "C", November + 900 * 86_400_000L, "w01018");
            new Carrier(target, TextWriter.Null).CopyIngestionData(folder.FullName);

            readings.Archive(November / 1000, default).ShouldBe(2);
            Send(November, "B", November, "a21002");
            Send(November, "A", October, "a21026");
            raw.Repack(November + 1, default).ShouldBe(5);
            // A damaged block goes along as it is.
            Send(November, "D", November, "a21026");
            raw.Repack(November + 1, default).ShouldBe(1);
            using (var file = SqliteFile.OpenForWriting(Path.Combine(folder.FullName, "raw-2026-11.db")))
                file.Run("UPDATE chunk SET bytes = x'0badf00d' WHERE first = 6");
            var last = new Carrier(target, TextWriter.Null);
            last.CopyIngestionData(folder.FullName);
            last.DropMoveIndex();
            (last.Tables["monitoring.raw_packet"].Rows, last.Tables["monitoring.reading_revision"].Rows).ShouldBe((6, 1));
        }
        using var movedRaw = new PostgresRawStore(source);
        using var moved = new PostgresReadingStore(source);
        using var damaged = source.CreateCommand("SELECT encode(bytes, 'hex') FROM monitoring.raw_chunk WHERE first = 6");
        (movedRaw.Next(5)!.IsDamaged, (string?)damaged.ExecuteScalar()).ShouldBe((true, "0badf00d"));
        Packets(movedRaw).ShouldBe(Packets(raw));
        movedRaw.List(new RawQuery("A", 0, long.MaxValue)).Select(key => key.Revision).ShouldBe([1, 0]);
        Values(moved).ShouldBe(Values(readings), ignoreOrder: true);
        (moved.Cursor, moved.ReadChanges(0, 100).Count).ShouldBe((readings.Cursor, readings.ReadChanges(0, 100).Count));

        void Send(long received, string mn, long qn, string code)
        {
            var frame = Encoding.ASCII.GetBytes($"{raw.LastChunk}");
            var batch = new RawBatch();
            batch.Add(
                new RawEntry
                {
                    Mn = mn,
                    Peer = [127, 0, 0, 1],
                    QnTime = qn,
                    Cn = 2061,
                    ReceivedAt = received,
                    Hash = RawEntry.HashOf(frame),
                },
                frame
            );
            raw.Commit(batch);
            var packer = new PartPacker();
            packer.Begin();
            packer.OpenFactor(Encoding.ASCII.GetBytes(code));
            packer.AddValue("Avg"u8, frame);
            var part = packer.End(new Origin(batch.Entries[0].Id, received, qn), false);
            readings.Write([new(mn, PeriodKind.Hour, Math.Min(qn, received) / 3_600_000 * 3600, part)], raw.LastChunk, received);
        }
    }

    private static List<string> Packets(IRawStore store)
    {
        var all = new List<string>();
        for (var at = 0L; store.Next(at) is { } chunk; at = chunk.Last)
            foreach (var packet in chunk)
                all.Add($"{packet.Id.Value} {packet.Mn} {packet.ReceivedAt} {Convert.ToHexString(packet.Frame)}");
        return all;
    }

    private static List<string> Values(IReadingStore store) =>
        [
            .. from reading in store.ReadAll(PeriodKind.Hour, 0, November).Concat(store.ReadAllRevisions(PeriodKind.Hour, 0, November))
            from cell in reading.UnpackCells()
            select $"{reading.Mn} {reading.Time} {reading.Revision} {cell.Code} {cell.Values[0].Number} {cell.Origin}",
        ];

    public void Dispose() => folder.Delete(true);
}
