using Qingjian.Monitoring.Ingestion.Storage;

namespace Qingjian.Monitoring.Ingestion.Moving;

/// <summary>The native tables in the released format 1, which every later program opens. A move fills these tables, and at their first start the stores convert
/// them as in any installation that is upgraded.</summary>
internal static class MovedTables
{
    /// <summary>The index that finds the keys of one month of reception among the keys of all months.</summary>
    public const string PacketsById = "raw_packet_moving";

    public const string Schema = $"""
        CREATE SCHEMA IF NOT EXISTS monitoring;
        CREATE TABLE IF NOT EXISTS monitoring.raw_station (no INTEGER PRIMARY KEY, mn TEXT NOT NULL UNIQUE);
        CREATE TABLE IF NOT EXISTS monitoring.raw_packet (
            qn BIGINT NOT NULL, id BIGINT NOT NULL, station INTEGER NOT NULL, cn INTEGER NOT NULL, pno INTEGER NOT NULL, rev INTEGER NOT NULL,
            hash UUID NOT NULL, PRIMARY KEY (qn, station, cn, pno, rev)) PARTITION BY RANGE (qn);
        CREATE TABLE IF NOT EXISTS monitoring.raw_packet_rest PARTITION OF monitoring.raw_packet DEFAULT;
        CREATE INDEX IF NOT EXISTS {PacketsById} ON monitoring.raw_packet (id);
        CREATE TABLE IF NOT EXISTS monitoring.raw_chunk (
            first BIGINT NOT NULL, last BIGINT NOT NULL, received_until BIGINT NOT NULL, plain_length INTEGER NOT NULL, packed BOOLEAN NOT NULL,
            bytes BYTEA NOT NULL, PRIMARY KEY (first, received_until)) PARTITION BY RANGE (received_until);
        ALTER TABLE monitoring.raw_chunk ALTER COLUMN bytes SET STORAGE EXTERNAL;
        CREATE TABLE IF NOT EXISTS monitoring.raw_quarantine (
            id BIGINT PRIMARY KEY, received BIGINT NOT NULL, peer BYTEA NOT NULL, reason TEXT NOT NULL, detail TEXT NOT NULL, mn TEXT NOT NULL,
            cn INTEGER NOT NULL, state INTEGER NOT NULL, bytes BYTEA NOT NULL);
        CREATE TABLE IF NOT EXISTS monitoring.reading_station (no INTEGER PRIMARY KEY, mn TEXT NOT NULL UNIQUE);
        CREATE TABLE IF NOT EXISTS monitoring.reading_layout (no INTEGER PRIMARY KEY, text BYTEA NOT NULL);
        CREATE TABLE IF NOT EXISTS monitoring.reading_revision (
            time BIGINT NOT NULL, station INTEGER NOT NULL, rev INTEGER NOT NULL, kind SMALLINT NOT NULL, parts BYTEA NOT NULL,
            PRIMARY KEY (station, kind, time, rev));
        CREATE TABLE IF NOT EXISTS monitoring.reading_change (
            position BIGINT PRIMARY KEY, told BIGINT NOT NULL, time BIGINT NOT NULL, mn TEXT NOT NULL, kind SMALLINT NOT NULL, late BOOLEAN NOT NULL,
            revised TEXT NOT NULL);
        CREATE TABLE IF NOT EXISTS monitoring.reading_progress (one INTEGER PRIMARY KEY CHECK (one = 1), chunk BIGINT NOT NULL, position BIGINT NOT NULL);
        CREATE TABLE IF NOT EXISTS monitoring.reading (
            time BIGINT NOT NULL, station INTEGER NOT NULL, rev INTEGER NOT NULL, kind SMALLINT NOT NULL, parts BYTEA NOT NULL,
            PRIMARY KEY (station, kind, time)) PARTITION BY LIST (kind);
        CREATE INDEX IF NOT EXISTS reading_time ON monitoring.reading USING BRIN (time);
        """;

    public static string ChunkPartitionSql(Month month) => PartitionSql("raw_chunk", month, 1);

    /// <summary>Keys from a clock that was far ahead may be in the default partition; they are moved to the partition of their month.</summary>
    public static string PacketPartitionSql(Month month) =>
        $"""
            CREATE TEMP TABLE strays AS
                WITH taken AS (DELETE FROM monitoring.raw_packet_rest WHERE qn >= {month.StartLocal} AND qn < {month.Next.StartLocal} RETURNING *)
                SELECT * FROM taken;
            {PartitionSql("raw_packet", month, 1)}
            INSERT INTO monitoring.raw_packet SELECT * FROM strays;
            DROP TABLE strays;
            """;

    public static string ReadingPartitionSql(int kind, Month month) =>
        $"""
            CREATE TABLE IF NOT EXISTS monitoring.reading_{kind} PARTITION OF monitoring.reading FOR VALUES IN ({kind}) PARTITION BY RANGE (time);
            {PartitionSql($"reading_{kind}", month, 1000)}
            """;

    private static string PartitionSql(string table, Month month, long divisor) =>
        $"CREATE TABLE IF NOT EXISTS monitoring.{table}_{month.Year:0000}_{month.Number:00} PARTITION OF monitoring.{table} "
        + $"FOR VALUES FROM ({month.StartLocal / divisor}) TO ({month.Next.StartLocal / divisor});";
}
