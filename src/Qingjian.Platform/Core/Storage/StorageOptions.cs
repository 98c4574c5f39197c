using System.ComponentModel.DataAnnotations;

namespace Qingjian.Platform.Core.Storage;

/// <summary>Where the installation stores its data (configuration section <c>Storage</c>).</summary>
public sealed class StorageOptions
{
    /// <summary>Embedded (SQLite files, default) or Postgres.</summary>
    public StorageKind Kind { get; set; } = StorageKind.Embedded;

    /// <summary>Data folder: databases of the embedded kind, files, evidence log, keys.</summary>
    [Required]
    public string Folder { get; set; } = "data";

    /// <summary>Room that is kept free on the disk of the data folder; null for the usual <see cref="DiskReserve"/>.</summary>
    [Range(16, int.MaxValue)]
    public int? ReserveMegabytes { get; set; }

    /// <summary>Connection string of PostgreSQL 12 or newer; required for that kind.</summary>
    public string? ConnectionString { get; set; }

    /// <summary>Folder of the keys that seal secrets; null for <c>keys/sealing</c> in the data folder. A cluster has them in its database.</summary>
    public string? SealingKeys { get; set; }

    /// <summary>File of the key under which a cluster keeps its other keys in the database; the same on every machine.</summary>
    public string? MasterKey { get; set; }

    /// <summary>Folder of the law files.</summary>
    [Required]
    public string LawFolder { get; set; } = "law";

    /// <summary>Folder of the bureau's own law files, as the setting <c>Law:LocalFolder</c> says; null for none.</summary>
    public string? LocalLawFolder { get; internal set; }
}

/// <summary>Which engine holds the tables of the main database.</summary>
public enum StorageKind
{
    /// <summary>SQLite files in the data folder.</summary>
    Embedded,

    /// <summary>PostgreSQL.</summary>
    Postgres,
}
