using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Ingestion.Storage;

namespace Qingjian.Monitoring.Ingestion.Readings;

// Archiving and retention. A reader finds the next few rows, and the write lock is held only to change them.
internal sealed partial class SqliteReadingStore
{
    private const int RowsPerStep = 2000;

    public long Archive(long before, CancellationToken ct)
    {
        var nextSql = $"SELECT slot, station FROM reading WHERE kind = {(int)PeriodKind.Hour} AND slot < {HourBlock.StartOf(before) / 3600}";
        var hours = 0L;
        foreach (var month in files.List())
            for (var except = ""; !ct.IsCancellationRequested && QueryPair(month, $"{nextSql}{except} LIMIT 1") is var (slot, station); )
                try
                {
                    RunInTransaction(month, file => hours += file.Archive(HourBlock.StartOf(slot * 3600), (int)station, except));
                }
                // A damaged block is not written over, and the rows that belong in it stay rows.
                catch (DamagedBlockException block)
                {
                    var number = $"(SELECT no FROM station WHERE hex(mn) = '{Convert.ToHexString(Encoding.UTF8.GetBytes(block.Mn))}')";
                    except += $" AND NOT (station = {number} AND slot >= {block.Start / 3600} AND slot < {HourBlock.EndOf(block.Start) / 3600})";
                }
        return hours;
    }

    public void Drop(PeriodKind kind, long before, long changesBefore)
    {
        var end = kind == PeriodKind.Hour ? HourBlock.StartOf(before) : before;
        var expiredFilter = $"kind = {(int)kind} AND slot < {Slot.Of(kind, end)}";
        foreach (var month in files.List())
        {
            if (kind == PeriodKind.Hour)
                Delete(month, "block", "rowid", $"time < {end}", HourBlock.BlocksPerTransaction);
            Delete(month, "reading", "kind, slot, station, second", expiredFilter, RowsPerStep);
            Delete(month, "revision", "kind, slot, station, second, rev", expiredFilter, RowsPerStep);
            DropChanges(month, changesBefore);
        }
    }

    private void Delete(Month month, string table, string key, string expiredFilter, int max)
    {
        while (QueryPair(month, $"SELECT 0, 0 FROM {table} WHERE {expiredFilter} LIMIT 1") is not null)
            RunInTransaction(month, file => file.Delete(table, $"({key}) IN (SELECT {key} FROM {table} WHERE {expiredFilter} LIMIT {max})"));
    }

    // Deletes by position, which is indexed, so that a week of changes is not scanned to find those of an hour. A change that a wrong clock dated ahead is not
    // used as the bound.
    private void DropChanges(Month month, long before)
    {
        var nextSql = $"SELECT position, told FROM change WHERE told <= {before + 86_400_000} ORDER BY position LIMIT 1";
        while (QueryPair(month, nextSql) is var (first, told) && told < before)
            RunInTransaction(month, file => file.Delete("change", $"position >= {first} AND position < {first + RowsPerStep} AND told < {before}"));
    }

    private (long, long)? QueryPair(Month month, string sql)
    {
        using var lease = files.Rent(month);
        using var row = lease?.File.Prepare(sql);
        return row?.Step() == true ? (row.Int64(0), row.Int64(1)) : null;
    }

    private void RunInTransaction(Month month, Action<SqliteReadingFile> work)
    {
        using var turn = writeLock.Enter();
        var file = OpenWriter(month);
        try
        {
            file.Begin();
            work(file);
            file.Shrink();
            file.Commit();
        }
        catch
        {
            Abandon(month);
            throw;
        }
    }
}
