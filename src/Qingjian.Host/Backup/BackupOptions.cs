namespace Qingjian.Host.Backup;

/// <summary>Configuration section <c>Backup</c>.</summary>
internal sealed class BackupOptions
{
    /// <summary>Where backups go that are made from the page, each into a folder of its own; without it they are made by the command alone.</summary>
    public string? Folder { get; set; }

    /// <summary>With a newest backup older than this the system administrator is warned.</summary>
    public TimeSpan OldAfter { get; set; } = TimeSpan.FromDays(2);
}
