namespace Qingjian.Host.Backup;

/// <summary>A restore leaves a mark in the data, which makes them read-only. Once the restore is confirmed, the program ensures that numbers issued since the
/// backup are not issued again.</summary>
/// <remarks>A restore runs no migrations, so the mark is a row of <c>platform_inbox</c>, which every version has and in which older ones ignore it. Its
/// <c>fact_id</c> is the instant of the backup. <c>scripts/debian/cluster/archive.sh</c> writes the same row.</remarks>
internal static class RestoreMark
{
    public static async Task Write(MainDatabase database, DateTimeOffset backupAt, DateTimeOffset now, CancellationToken ct)
    {
        if (await database.HasTable("platform_inbox", ct))
            await database.Execute(
                "INSERT INTO platform_inbox (listener, fact_id, at) VALUES ('restore', @p0, @p1) ON CONFLICT DO NOTHING",
                ct,
                backupAt.ToUnixTimeMilliseconds(),
                now.ToUnixTimeMilliseconds()
            );
    }

    /// <summary>The instant of the backup while nobody has declared the data the real system; otherwise null.</summary>
    public static async Task<DateTimeOffset?> FindUnconfirmed(MainDatabase database, CancellationToken ct) =>
        await database.HasTable("platform_inbox", ct)
            ? (await database.Rows("SELECT fact_id FROM platform_inbox WHERE listener = 'restore'", row => (DateTimeOffset?)row.Instant(0), ct)).Max()
            : null;

    /// <summary>Whether there is a mark, confirmed or not, that was not handled yet.</summary>
    public static async Task<bool> IsPending(MainDatabase database, CancellationToken ct) =>
        await FindUnconfirmed(database, ct) is not null || (await ListConfirmed(database, ct)).Count > 0;

    /// <summary>The instants of the backups whose restore is confirmed and not handled yet.</summary>
    public static async Task<List<DateTimeOffset>> ListConfirmed(MainDatabase database, CancellationToken ct) =>
        [.. await database.Rows("SELECT fact_id FROM platform_inbox WHERE listener = 'restore-confirmed'", row => row.Instant(0), ct)];

    /// <summary>Declares the data the real system. Like a restore it needs no migrations.</summary>
    public static Task Confirm(MainDatabase database, CancellationToken ct) =>
        database.Execute("UPDATE platform_inbox SET listener = 'restore-confirmed' WHERE listener = 'restore'", ct);

    /// <summary>After a confirmation, raises the serial numbers and has each agency check its document and archive numbers.
    /// It may be cut off, and may run in several processes.</summary>
    public static async Task Handle(MainDatabase database, DateTimeOffset now, CancellationToken ct)
    {
        var backups = await ListConfirmed(database, ct);
        if (backups.Count == 0)
            return;
        await SerialFloor.Raise(database, backups.Min(), now, ct);
        // A check that is still open from an earlier restore keeps its earlier time.
        await database.Execute(
            """
            INSERT INTO platform_number_check (id, division, backup_at, restored_at)
            SELECT agency.id, agency.division, min(mark.fact_id), max(mark.at) FROM registry_organisation agency, platform_inbox mark
            WHERE mark.listener = 'restore-confirmed' AND NOT agency.closed AND agency.document_prefix <> '' AND lower(agency.kind) IN ('bureau', 'branch')
            GROUP BY agency.id, agency.division ORDER BY agency.id ON CONFLICT (id) DO NOTHING
            """,
            ct
        );
        await database.Execute("INSERT INTO matters_fonds_check (id) SELECT id FROM matters_archive_fonds WHERE TRUE ON CONFLICT DO NOTHING", ct);
        // The restore could not set the position of the row that it added for its backup, because older data have no such column.
        await database.Execute(
            "UPDATE platform_backup SET position = (SELECT max(position) + 1 FROM platform_backup) WHERE position = 0 AND at = @p0",
            ct,
            backups.Max().ToUnixTimeMilliseconds()
        );
        await database.Execute("DELETE FROM platform_inbox WHERE listener = 'restore-confirmed'", ct);
    }
}
