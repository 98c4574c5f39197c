namespace Qingjian.Platform.Operations.Health;

/// <summary>The record of a trial restore of a backup.</summary>
public sealed class DrillNote
{
    /// <summary>Object id.</summary>
    public required string Id { get; init; }

    /// <summary>Rises with each drill, whatever the clock says.</summary>
    public long Position { get; internal set; }

    /// <summary>When it began.</summary>
    public DateTimeOffset At { get; init; }

    /// <summary>Who asked for it.</summary>
    public required string MadeBy { get; init; }

    /// <summary>Where the backup was stored; a path on the machine, shown only to the system administrator.</summary>
    public required string Folder { get; set; }

    /// <summary>The moment that the backup holds; null where it could not be opened.</summary>
    public DateTimeOffset? BackupAt { get; set; }

    /// <summary>Size of the backup, unpacked; null where it could not be opened.</summary>
    public long? Bytes { get; set; }

    /// <summary>Entries of the evidence log that were checked; null if the drill did not get that far.</summary>
    public long? Entries { get; set; }

    /// <summary>How long restoring and checking took.</summary>
    public int Seconds { get; set; }

    /// <summary>Why it failed; null where it did not.</summary>
    public string? Fault { get; set; }
}
