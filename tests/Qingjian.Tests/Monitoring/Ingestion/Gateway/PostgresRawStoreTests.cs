using Npgsql;
using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Ingestion.Gateway;

public sealed class PostgresRawStoreTests : RawStoreContract
{
    private readonly PostgresServers source = new(PostgresServer.NewDatabase());
    private PostgresRawStore store;

    public PostgresRawStoreTests() => store = new PostgresRawStore(source);

    private protected override IRawStore Store => store;

    private protected override void ChangeSecond(string assignment)
    {
        using var change = source.CreateCommand($"UPDATE monitoring.raw_chunk SET {assignment} WHERE first = 2");
        change.ExecuteNonQuery();
    }

    // Long values lie in pieces in a table of their own, from which one is taken away.
    private protected override void BreakPages()
    {
        using var change = source.CreateCommand(
            """
            DO $$ DECLARE pieces regclass := (SELECT reltoastrelid FROM pg_class WHERE relname = 'raw_chunk_2026_11'); BEGIN
                UPDATE pg_class SET relkind = 'r' WHERE oid = pieces;
                EXECUTE format('DELETE FROM %s WHERE chunk_seq = 1', pieces);
                UPDATE pg_class SET relkind = 't' WHERE oid = pieces;
            END $$
            """
        );
        change.ExecuteNonQuery();
        // A deleted piece can be read until it is vacuumed, and that waits for the older transactions of all other tests.
        SpinWait.SpinUntil(IsPieceGone, TimeSpan.FromMinutes(2)).ShouldBeTrue();
    }

    private bool IsPieceGone()
    {
        using var vacuum = source.CreateCommand("VACUUM monitoring.raw_chunk_2026_11");
        vacuum.ExecuteNonQuery();
        using var read = source.CreateCommand("SELECT max(md5(bytes)) FROM monitoring.raw_chunk_2026_11");
        return Record.Exception(read.ExecuteScalar) is PostgresException { SqlState: PostgresErrorCodes.DataCorrupted };
    }

    private protected override void Restart()
    {
        store.Dispose();
        store = new PostgresRawStore(source);
    }

    [Fact]
    public void A_repeat_is_known_after_its_packet_moved_into_the_month_that_was_made()
    {
        var later = Nov22 + 500L * 86_400_000;
        Store.Commit(BatchOf(new RawEntryText("wild clock", later)));
        var again = BatchOf(new RawEntryText("wild clock", later, ReceivedAt: later));
        Store.Commit(again);

        again.Entries[0].Outcome.ShouldBe(RawOutcome.Repeat);
        using var rest = source.CreateCommand("SELECT count(*) FROM monitoring.raw_packet_rest");
        rest.ExecuteScalar().ShouldBe(0L);
    }

    [Fact]
    public void While_a_backup_reads_all_tables_packets_of_a_new_month_are_stored()
    {
        var december = Nov22 + 15L * 86_400_000;
        Store.Commit(BatchOf(new RawEntryText("before")));
        using (var backup = source.OpenConnection())
        using (var reading = backup.BeginTransaction())
        {
            using var look = new NpgsqlCommand("SELECT (SELECT count(*) FROM monitoring.raw_packet) + (SELECT count(*) FROM monitoring.raw_chunk)", backup);
            look.ExecuteScalar();
            var batch = BatchOf(new RawEntryText("meanwhile", december, ReceivedAt: december));
            Store.Commit(batch);
            batch.Entries[0].Outcome.ShouldBe(RawOutcome.Stored);
            Should.Throw<PostgresException>(() => Store.Drop(december + 60L * 86_400_000, 0)).SqlState.ShouldBe(PostgresErrorCodes.LockNotAvailable);
        }
        Store.Next(1).ShouldNotBeNull();
        Store.Drop(december + 60L * 86_400_000, 0);
        Store.Next(0).ShouldBeNull();
    }

    public override void Dispose()
    {
        store.Dispose();
        source.Dispose();
    }
}
