namespace Qingjian.Monitoring.Ingestion.Moving;

/// <summary>The part of a move from SQLite to PostgreSQL that copies packets and readings.</summary>
public static class MovingModule
{
    /// <summary>Copies the month files of a data folder, which may be written meanwhile. Packets keep their ids, and changes keep their positions.</summary>
    public static void CopyIngestionData(this ITableCopier carrier, string folder)
    {
        ArgumentNullException.ThrowIfNull(carrier);
        carrier.Run(MovedTables.Schema);
        CarryPackets.Run(carrier, folder);
        CarryReadings.Run(carrier, folder);
    }

    /// <summary>Drops the index that only the move needed.</summary>
    public static void DropMoveIndex(this ITableCopier carrier)
    {
        ArgumentNullException.ThrowIfNull(carrier);
        carrier.Run($"DROP INDEX monitoring.{MovedTables.PacketsById}");
    }
}
