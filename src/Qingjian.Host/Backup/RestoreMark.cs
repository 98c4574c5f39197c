namespace Qingjian.Host.Backup;

/// <summary>A restore leaves a mark in the data, and the next start sees to it that the numbers given since the backup are not given again.</summary>
/// <remarks>A restore runs no migrations, so the mark is a row of <c>platform_inbox</c>, which every version has and in which older ones ignore it. Its
/// <c>fact_id</c> is the instant of the backup. <c>scripts/debian/cluster/archive.sh</c> writes the same row.</remarks>
internal static class RestoreMark
{
    public static async Task Leave(HouseStore house, DateTimeOffset backupAt, DateTimeOffset now, CancellationToken stop)
    {
        if (await house.HasTable("platform_inbox", stop))
            await house.Execute(
                "INSERT INTO platform_inbox (listener, fact_id, at) VALUES ('restore', @p0, @p1) ON CONFLICT DO NOTHING",
                stop,
                backupAt.ToUnixTimeMilliseconds(),
                now.ToUnixTimeMilliseconds()
            );
    }

    /// <summary>Raises the serial numbers, and has each agency check its document numbers. It may be cut off, and may run in several processes.</summary>
    public static async Task Handle(HouseStore house, DateTimeOffset now, CancellationToken stop)
    {
        var backups = await house.Rows("SELECT fact_id FROM platform_inbox WHERE listener = 'restore'", row => row.Instant(0), stop);
        if (backups.Count == 0)
            return;
        await SerialFloor.Raise(house, backups.Min(), now, stop);
        // A check that is still open from an earlier restore keeps its earlier time.
        await house.Execute(
            """
            INSERT INTO platform_number_check (id, division, backup_at, restored_at)
            SELECT agency.id, agency.division, min(mark.fact_id), max(mark.at) FROM registry_organisation agency, platform_inbox mark
            WHERE mark.listener = 'restore' AND NOT agency.closed AND agency.document_prefix <> '' AND lower(agency.kind) IN ('bureau', 'branch')
            GROUP BY agency.id, agency.division ORDER BY agency.id ON CONFLICT (id) DO NOTHING
            """,
            stop
        );
        await house.Execute("DELETE FROM platform_inbox WHERE listener = 'restore'", stop);
    }
}
