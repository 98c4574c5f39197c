namespace Qingjian.Monitoring.Ingestion.Moving;

/// <summary>The share of packets and readings in a move from SQLite to PostgreSQL.</summary>
public static class MovingModule
{
    /// <summary>Carries the month files of a data folder, which may be written meanwhile. Packets keep their ids, changes their positions.</summary>
    public static void CarryLine(this ITableCopier carrier, string folder)
    {
        ArgumentNullException.ThrowIfNull(carrier);
        carrier.Run(MovedTables.Schema);
        CarryPackets.Run(carrier, folder);
        CarryReadings.Run(carrier, folder);
    }

    /// <summary>Takes away what only the move needed.</summary>
    public static void SettleLine(this ITableCopier carrier)
    {
        ArgumentNullException.ThrowIfNull(carrier);
        carrier.Run($"DROP INDEX monitoring.{MovedTables.PacketsById}");
    }
}
