using Qingjian.Host.Backup.Library;

namespace Qingjian.Host.Backup;

/// <summary>Configuration section <c>Backup</c>.</summary>
internal sealed class BackupOptions
{
    private static readonly TimeSpan LongestInterval = TimeSpan.FromDays(1);

    /// <summary>The library of scheduled backups, in <see cref="Folder"/> and in <see cref="SecondFolder"/>. A library has one key, so each key of the page
    /// gets its own.</summary>
    public string Library => KeyNumber is { Length: > 0 } ? $"auto-{KeyNumber}" : "auto";

    /// <summary>Where scheduled backups go, and those from the page. In a running program it is <see cref="DefaultFolder"/> unless set; only a demo
    /// city has none.</summary>
    public string? Folder { get; set; }

    /// <summary>The folder that the program makes by itself: beside the data folder, unless the package's service names its own.</summary>
    public string? DefaultFolder { get; set; }

    /// <summary>Where each scheduled backup is copied to.</summary>
    public string? SecondFolder { get; set; }

    /// <summary>File of the key that encrypts every new backup.</summary>
    public string? Key { get; set; }

    /// <summary>The key itself, as the page stores it; <see cref="Key"/> wins.</summary>
    public string? Secret { get; set; }

    /// <summary>The number that identifies the page's key, even if <see cref="Secret"/> cannot be decrypted.</summary>
    public string? KeyNumber { get; set; }

    /// <summary>The interval between scheduled backups, at most a day. If it is not above zero, it defaults to ten minutes, or a day in a cluster.</summary>
    public TimeSpan? Every { get; set; }

    /// <summary>Turns off backups for the throw-away data of this project's tests and benchmarks. It is not meant for an installation.</summary>
    public bool OffForTests { get; set; }

    /// <summary>For unencrypted copies while a backup or a drill runs; <c>tmp</c> in the data folder unless set.</summary>
    public string? WorkFolder { get; set; }

    /// <summary>Connection string of a PostgreSQL server on which a drill may make and drop a database.</summary>
    public string? DrillServer { get; set; }

    public static BackupOptions Of(IConfiguration settings) => settings.GetSection("Backup").Get<BackupOptions>() ?? new();

    /// <summary>Fills in the folders that nobody has set.</summary>
    public void UseDefaults(string dataFolder, bool demo)
    {
        if (string.IsNullOrEmpty(DefaultFolder))
            DefaultFolder = $"{Path.TrimEndingDirectorySeparator(Path.GetFullPath(dataFolder))}-backup";
        if (string.IsNullOrEmpty(Folder) && !demo)
            Folder = DefaultFolder;
    }

    /// <summary>The short number by which people identify a key.</summary>
    public static string NumberOf(string fingerprint) => fingerprint[..8];

    /// <summary>The key in force; null where backups are not encrypted.</summary>
    public BackupKey? CurrentKey() =>
        BackupKey.FromFile(Key) ?? (Secret is { Length: > 0 } || KeyNumber is { Length: > 0 } ? BackupKey.FromText("系统设置里的密钥", Secret) : null);

    /// <summary>The number of the key of a backup that was made before the page got its present one; null for any other backup.</summary>
    public string? FormerKeyNumberOf(string backup) =>
        KeyNumber is { Length: > 0 } && BackupLibrary.FingerprintAt(backup) is { } key && NumberOf(key) != KeyNumber ? NumberOf(key) : null;

    /// <summary>A drill does not duplicate the database on the installation's servers unless it is configured to.</summary>
    public bool CanDrill(StorageKind kind) => kind == StorageKind.Embedded || DrillServer is { Length: > 0 };

    /// <summary>From one scheduled backup to the next; null while there are none.</summary>
    /// <param name="cluster">The installation is a cluster, whose database archives its log and gives a large dump.</param>
    public TimeSpan? ScheduleInterval(bool cluster) =>
        string.IsNullOrEmpty(Folder) || OffForTests ? null
        : Every is { Ticks: > 0 } every ? (every < LongestInterval ? every : LongestInterval)
        : cluster ? LongestInterval
        : TimeSpan.FromMinutes(10);
}
