using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Operations.Health;

/// <summary>A backup that was made or tried.</summary>
public sealed class BackupNote
{
    /// <summary>Object id.</summary>
    public required string Id { get; init; }

    /// <summary>Rises with each line that is written or repeated, whatever the clock says.</summary>
    public long Position { get; internal set; }

    /// <summary>When it began.</summary>
    public DateTimeOffset At { get; init; }

    /// <summary>Who asked for it.</summary>
    public required string MadeBy { get; init; }

    /// <summary>Where it was put; a path of the machine, for the system administrator alone.</summary>
    public required string Folder { get; init; }

    /// <summary>Its size; null where it failed.</summary>
    public long? Bytes { get; init; }

    /// <summary>How long it took.</summary>
    public int Seconds { get; init; }

    /// <summary>Why it failed; null where it did not.</summary>
    public string? Fault { get; init; }

    /// <summary>When every byte of it was last checked.</summary>
    public DateTimeOffset? CheckedAt { get; set; }

    /// <summary>What that check found wrong; null for nothing.</summary>
    public string? Mismatch { get; set; }

    /// <summary>How many scheduled backups of one day the line stands for; time, place and size are those of the last. Null for an unscheduled
    /// backup.</summary>
    public int? Runs { get; init; }

    /// <summary>Bytes that these runs wrote to the backup disk; null for one that was asked for or failed.</summary>
    public long? Added { get; init; }

    /// <summary>Why the backup is not in the second location; null if it is there, or if none is set.</summary>
    public string? SecondFault { get; init; }

    /// <summary>Whether the backup, or its copy in the second location, is on a different disk from the data.</summary>
    public bool OnOtherDisk { get; init; }
}

/// <summary>The list of backups and drills. Each row is an action in the audit log: a backup holds all data and all keys.</summary>
public sealed class BackupBook
{
    private readonly PlatformDb db;

    internal BackupBook(PlatformDb db) => this.db = db;

    private IQueryable<BackupNote> Newest =>
        db.Set<BackupNote>().AsNoTracking().OrderByDescending(note => note.Position).ThenByDescending(note => note.At).ThenByDescending(note => note.Id);

    /// <summary>Lists the latest backups, newest first.</summary>
    public Task<List<BackupNote>> ListLatest(int max, CancellationToken ct) => Newest.Take(max).ToListAsync(ct);

    /// <summary>The newest backup that completed and was not found damaged; null if there is none.</summary>
    public Task<BackupNote?> FindLastGood(CancellationToken ct) => Newest.FirstOrDefaultAsync(note => note.Fault == null && note.Mismatch == null, ct);

    /// <summary>The line of the last scheduled backup; null for none.</summary>
    public Task<BackupNote?> FindLastScheduled(CancellationToken ct) => Newest.FirstOrDefaultAsync(note => note.Runs != null, ct);

    /// <summary>The time of the oldest line; null for none.</summary>
    public async Task<DateTimeOffset?> FindFirstTime(CancellationToken ct) => (await Newest.Reverse().FirstOrDefaultAsync(ct))?.At;

    /// <summary>The newest drills, newest first.</summary>
    public Task<List<DrillNote>> ListDrills(int max, CancellationToken ct) =>
        db.Set<DrillNote>()
            .AsNoTracking()
            .OrderByDescending(note => note.Position)
            .ThenByDescending(note => note.At)
            .ThenByDescending(note => note.Id)
            .Take(max)
            .ToListAsync(ct);

    /// <summary>Finds a backup by id; null if there is none.</summary>
    public Task<BackupNote?> Find(string id, CancellationToken ct) => db.Set<BackupNote>().AsNoTracking().SingleOrDefaultAsync(note => note.Id == id, ct);

    /// <summary>Records a backup.</summary>
    public async Task Add(BackupNote note, CancellationToken ct)
    {
        ArgumentNullException.ThrowIfNull(note);
        note.Position = await NextPosition(ct);
        db.Add(note);
        await db.Commit(new AuditRecord("backup.end", "backup", note.Id, $"备份{(note.Fault is null ? "完成" : "失败")}（{note.MadeBy}）"), ct);
    }

    /// <summary>Counts a scheduled backup into the row of its day, whose audit record covers this backup too.</summary>
    public async Task AddRun(string id, BackupNote next, CancellationToken ct)
    {
        var position = await NextPosition(ct);
        await db.Set<BackupNote>()
            .Where(note => note.Id == id)
            .ExecuteUpdateAsync(
                set =>
                    set.SetProperty(note => note.Position, position)
                        .SetProperty(note => note.At, next.At)
                        .SetProperty(note => note.OnOtherDisk, next.OnOtherDisk)
                        .SetProperty(note => note.Folder, next.Folder)
                        .SetProperty(note => note.Bytes, next.Bytes)
                        .SetProperty(note => note.Seconds, next.Seconds)
                        .SetProperty(note => note.Fault, next.Fault)
                        .SetProperty(note => note.SecondFault, next.SecondFault)
                        .SetProperty(note => note.Runs, note => note.Runs + 1)
                        .SetProperty(note => note.Added, note => note.Added + next.Added),
                ct
            );
    }

    /// <summary>Enters a drill.</summary>
    public async Task Add(DrillNote note, CancellationToken ct)
    {
        ArgumentNullException.ThrowIfNull(note);
        note.Position = (await db.Set<DrillNote>().MaxAsync(each => (long?)each.Position, ct) ?? 0) + 1;
        db.Add(note);
        await db.Commit(new AuditRecord("backup.drilled", "backup", note.Id, $"恢复演练{(note.Fault is null ? "通过" : "失败")}（{note.MadeBy}）"), ct);
    }

    /// <summary>Enters what a check found.</summary>
    public async Task RecordCheck(string id, string? mismatch, CancellationToken ct)
    {
        var note = await db.Set<BackupNote>().SingleAsync(each => each.Id == id, ct);
        (note.CheckedAt, note.Mismatch) = (db.Now, mismatch);
        await db.Commit(new AuditRecord("backup.checked", "backup", id, $"备份核验结束：{(mismatch is null ? "全部相符" : "不符")}"), ct);
    }

    private async Task<long> NextPosition(CancellationToken ct) => (await db.Set<BackupNote>().MaxAsync(note => (long?)note.Position, ct) ?? 0) + 1;
}
