using Qingjian.Evidence.Entries;
using Qingjian.Evidence.Log;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Files.EvidenceLog;

/// <summary>Moves waiting rows into the log, in their order. The log first stores them durably, then the rows are marked. A crash between the two is repaired
/// by <see cref="Reconcile"/>, which recognises an entry by its id.</summary>
internal sealed partial class MoveEntries(PlatformDb db, LocalEvidenceLog evidenceLog, ILogger<MoveEntries> log)
{
    public const int BatchSize = 1000;

    /// <summary>Reconciles the rows with the log after a start.</summary>
    public async Task Reconcile(CancellationToken ct)
    {
        var current = evidenceLog.InFolder!;
        if (current.Opening.CutBytes > 0)
        {
            var entries = new FileInfo(Path.Combine(evidenceLog.Folder, LogLayout.Entries));
            LogTorn(log, entries.FullName, entries.Length, current.Opening.CutBytes);
        }
        await Rebuild(current, ct);

        // Entries that no row refers to were written just before a crash.
        var lastMarkedIndex = await db.Evidence.MaxAsync(r => r.LogIndex, ct) ?? -1;
        for (var from = lastMarkedIndex + 1; from < current.Size; from += BatchSize)
        {
            var found = new Dictionary<string, long>(StringComparer.Ordinal);
            for (var i = from; i < Math.Min(from + BatchSize, current.Size); i++)
                if (EntryReader.TryRead(current.Entry(i), out var entry, out _))
                    found.Add(entry!.Id, i);
            var ids = found.Keys.ToList();
            var rows = await db.Evidence.AsNoTracking().Where(r => ids.Contains(r.Id)).Select(r => new { r.Position, r.Id }).ToListAsync(ct);
            await MarkRows([.. rows.Select(r => (r.Position, found[r.Id]))], ct);
            if (rows.Count < found.Count)
                LogUnclaimed(log, found.Count - rows.Count, from);
        }
    }

    // Handles rows whose index is beyond the end of the log: the log lost an unsigned tail, or its folder is another machine's. An entry depends only on its
    // row, so the rows in index order give the same log, byte for byte. Rows after a gap are queued again.
    private async Task Rebuild(TransparencyLog current, CancellationToken ct)
    {
        while (true)
        {
            var rows = await db.Evidence.AsNoTracking().Where(r => r.LogIndex >= current.Size).OrderBy(r => r.LogIndex).Take(BatchSize).ToListAsync(ct);
            var contiguous = rows.TakeWhile((row, i) => row.LogIndex == current.Size + i).ToList();
            if (contiguous.Count == 0)
            {
                if (rows.Count == 0)
                    return;
                var requeuedCount = await db
                    .Evidence.Where(r => r.LogIndex >= current.Size)
                    .ExecuteUpdateAsync(set => set.SetProperty(r => r.LogIndex, (long?)null), ct);
                LogRequeued(log, requeuedCount);
                return;
            }
            current.Append([.. contiguous.Select(LogEntries.ToEntry)]);
            LogRebuilt(log, contiguous.Count);
        }
    }

    /// <summary>Moves up to one batch of waiting rows. Returns how many were moved, and whether a decision was among them.</summary>
    public async Task<(int Moved, bool Decision)> MoveWaiting(CancellationToken ct)
    {
        var rows = await db.Evidence.AsNoTracking().Where(r => r.LogIndex == null).OrderBy(r => r.Position).Take(BatchSize).ToListAsync(ct);
        if (rows.Count == 0)
            return (0, false);
        var first = evidenceLog.InFolder!.Append([.. rows.Select(LogEntries.ToEntry)]);
        await MarkRows([.. rows.Select((row, i) => (row.Position, first + i))], ct);
        return (rows.Count, rows.Exists(r => r.Type == EntryTypes.Decision));
    }

    // One statement for a whole batch, understood by both engines; the values are numbers of our own.
    private async Task MarkRows(IReadOnlyList<(long Position, long Index)> places, CancellationToken ct)
    {
        if (places.Count == 0)
            return;
        var values = string.Join(',', places.Select(p => string.Create(CultureInfo.InvariantCulture, $"({p.Position},{p.Index})")));
        var sql =
            $"WITH place (row_position, place_index) AS (VALUES {values}) "
            + "UPDATE platform_evidence SET log_index = (SELECT place_index FROM place WHERE row_position = position) "
            + "WHERE position IN (SELECT row_position FROM place) AND log_index IS NULL";
        var marked = await db.Database.ExecuteSqlRawAsync(sql, ct);
        if (marked != places.Count)
            throw new InvalidOperationException($"{places.Count} entries stand in the log, {marked} rows could be marked.");
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{File} was torn at offset {Offset}; {Bytes} bytes that no checkpoint covers were cut.")]
    private static partial void LogTorn(ILogger log, string file, long offset, long bytes);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Rows} entries were written into the evidence log again from their rows.")]
    private static partial void LogRebuilt(ILogger log, int rows);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Rows} rows claimed a place behind the end of the evidence log; they enter again.")]
    private static partial void LogRequeued(ILogger log, int rows);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Entries} entries of the evidence log from index {From} on have no row: the database is older than the log."
    )]
    private static partial void LogUnclaimed(ILogger log, int entries, long from);
}
