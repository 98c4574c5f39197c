using System.Formats.Tar;
using System.Globalization;
using System.IO.Compression;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;

namespace Qingjian.Tests.Released;

/// <summary>This program on the data that the released one left behind (<c>tests/released</c>), at the moment after which it wrote nothing
/// any more.</summary>
public abstract class ReleasedHost : HostFixture
{
    private readonly ReleasedFormat format;

    protected ReleasedHost(StorageKind kind, int format = 1)
        : base(kind)
    {
        (Kind, this.format) = (kind, new(format));
        Clock.Set(DateTimeOffset.Parse(File.ReadAllText(PathOf("clock")), CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal));
    }

    public StorageKind Kind { get; }

    /// <summary>What the migrations of this program took from the released rows, one line a table; empty when nothing.</summary>
    public IReadOnlyList<string> Lost { get; protected set; } = [];

    /// <summary>Migrations that met a table without rows, each with that table. Only the newest format is asked: it has the tables of all.</summary>
    public IReadOnlyList<string> Untried { get; private set; } = [];

    /// <summary>What people got from the released program on these data.</summary>
    public virtual string Answers => PathOf(Kind == StorageKind.Embedded ? "answers-sqlite.json.gz" : "answers-postgres.json.gz");

    /// <summary>SQL that a test runs on the released data before they are migrated.</summary>
    protected virtual string? OwnRows => null;

    /// <summary>A file of the released format.</summary>
    protected string PathOf(string file) => format.PathOf(file);

    protected override IEnumerable<KeyValuePair<string, string?>> Settings => [new("Demo:Enabled", "true")];

    protected override async Task<string?> Furnish()
    {
        var archive = PathOf(Kind == StorageKind.Embedded ? "sqlite.tar.gz" : "postgres-folder.tar.gz");
        await using (var packed = new GZipStream(File.OpenRead(archive), CompressionMode.Decompress))
            await TarFile.ExtractToDirectoryAsync(packed, Folder, overwriteFiles: false);
        var database = Kind == StorageKind.Postgres ? PostgresServer.Restore(PathOf("postgres.dump")) : null;
        foreach (var file in SqlFiles.In(PathOf("more-rows"), Kind))
            await StoredRows.Add(Folder, database, await File.ReadAllTextAsync(file));
        if (OwnRows is { } rows)
            await StoredRows.Add(Folder, database, rows);
        var released = await StoredRows.Read(Folder, database);
        Untried = format == ReleasedFormat.All[^1] ? LaterMigrations.OnEmptyTables(released, Kind) : [];
        await PreparedInstallation.Migrate(Kind, Folder, database);
        Lost = await released.LostIn(Folder, database);
        return database;
    }
}

public sealed class ReleasedSqliteHost() : ReleasedHost(StorageKind.Embedded);

public sealed class ReleasedPostgresHost() : ReleasedHost(StorageKind.Postgres);

public sealed class Format2SqliteHost() : ReleasedHost(StorageKind.Embedded, format: 2);

public sealed class Format2PostgresHost() : ReleasedHost(StorageKind.Postgres, format: 2);

public sealed class Format3SqliteHost() : ReleasedHost(StorageKind.Embedded, format: 3);

public sealed class Format3PostgresHost() : ReleasedHost(StorageKind.Postgres, format: 3);

public sealed class Format4SqliteHost() : ReleasedHost(StorageKind.Embedded, format: 4);

public sealed class Format4PostgresHost() : ReleasedHost(StorageKind.Postgres, format: 4);
