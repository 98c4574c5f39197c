using System.Collections.Concurrent;
using System.Data.Common;
using Microsoft.AspNetCore.DataProtection;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Operations.Secrets;

/// <summary>A data key as stored in the database. No key is ever removed, because a backup may hold values under any of them.</summary>
internal sealed class DataKeyRow
{
    /// <summary>From 1; the highest is in use.</summary>
    public int Number { get; init; }
    public required string Id { get; init; }
    public CipherSuite Suite { get; init; }

    /// <summary>The secret, encrypted with the sealing keys, which are stored outside the database or under the master key.</summary>
    public required string Wrapped { get; init; }
    public DateTimeOffset MadeAt { get; init; }
    public required string MadeBy { get; init; }

    public string Head => DataKey.HeadOf(Suite, Id);
}

/// <summary>The installation's data keys in this program's memory.</summary>
internal sealed class DataKeys(IServiceScopeFactory scopes, IDataProtectionProvider ring, TimeProvider clock) : IDisposable
{
    /// <summary>The longest time for which a program still writes under a former key.</summary>
    public static readonly TimeSpan CacheLifetime = TimeSpan.FromSeconds(5);

    // Entity Framework shares a model among all installations in a process, so the code that reads a column finds the installation by the key that the value
    // names.
    private static readonly ConcurrentDictionary<DataKeys, bool> Installations = new();

    private readonly ConcurrentDictionary<string, DataKey> keysByHead = new(StringComparer.Ordinal);
    private readonly Lock reloadLock = new();
    private volatile Snapshot? snapshot;

    private sealed record Snapshot(DataKey? Newest, DateTimeOffset At);

    /// <summary>The key to write under; null before the first start has made one.</summary>
    public DataKey? Newest
    {
        get
        {
            // Writers read this while they hold a connection; the lock lets only one of them open a second connection.
            if (IsStale)
                lock (reloadLock)
                    if (IsStale)
                        Read();
            return snapshot!.Newest;
        }
    }

    private bool IsStale => snapshot is null || (clock.GetUtcNow() - snapshot.At).Duration() >= CacheLifetime;

    /// <summary>The key that a stored value names.</summary>
    /// <exception cref="CryptographicException">There is none, or it does not open.</exception>
    public static DataKey FindAnywhere(string head)
    {
        foreach (var (installation, _) in Installations)
            if (installation.keysByHead.TryGetValue(head, out var key))
                return key;
        return Installations.Keys.Select(installation => installation.ReloadAndFind(head)).FirstOrDefault(key => key is not null)
            ?? throw new LostKeyException();
    }

    /// <summary>The key that a stored value names, looked up in this installation only.</summary>
    public DataKey FindByHead(string head)
    {
        if (!keysByHead.ContainsKey(head))
            Read();
        return keysByHead.GetValueOrDefault(head) ?? throw new LostKeyException();
    }

    public bool CanOpen(DataKeyRow row) => keysByHead.ContainsKey(row.Head);

    /// <summary>Whether any installation in this process has the key: in a drill, the live installation lends its keys to the copy.</summary>
    public static bool CanOpenAnywhere(DataKeyRow row) => Installations.Keys.Any(installation => installation.CanOpen(row));

    /// <summary>Reloads the keys from the database; oldest first.</summary>
    public List<DataKeyRow> Read()
    {
        var at = clock.GetUtcNow();
        using var scope = scopes.CreateScope();
        var rows = scope
            .ServiceProvider.GetRequiredService<MainDatabase>()
            .RowsSync("SELECT number, id, suite, wrapped, made_at, made_by FROM platform_data_key ORDER BY number", row => new DataKeyRow
            {
                Number = row.GetInt32(0),
                Id = row.GetString(1),
                Suite = row.ReadEnum<CipherSuite>(2),
                Wrapped = row.GetString(3),
                MadeAt = row.Instant(4),
                MadeBy = row.GetString(5),
            });
        foreach (var row in rows.Where(row => !CanOpen(row)))
            try
            {
                keysByHead[row.Head] = new(row.Suite, row.Id, Convert.FromHexString(CreateProtector(row.Head).Unprotect(row.Wrapped)));
            }
            catch (CryptographicException)
            {
                // The row's sealing key is missing; start-up, the check and the page report this.
            }
        snapshot = new(rows.FindLast(CanOpen) is { } newest ? keysByHead[newest.Head] : null, at);
        Installations.TryAdd(this, true);
        return rows;
    }

    /// <summary>Creates a new key, which takes effect once its row is committed.</summary>
    public DataKeyRow CreateRow(int number, CipherSuite suite, string by)
    {
        var id = DataKey.NewId();
        return new()
        {
            Number = number,
            Id = id,
            Suite = suite,
            Wrapped = CreateProtector(DataKey.HeadOf(suite, id)).Protect(Convert.ToHexString(DataKey.NewSecret(suite))),
            MadeAt = clock.GetUtcNow(),
            MadeBy = by,
        };
    }

    public void Dispose() => Installations.TryRemove(this, out _);

    private IDataProtector CreateProtector(string head) => ring.CreateProtector("qingjian.data-key.1", head);

    private DataKey? ReloadAndFind(string head)
    {
        try
        {
            Read();
        }
        catch (Exception fault) when (Installations.Count > 1 && fault is DbException or InvalidOperationException)
        {
            // Another installation in this process is shutting down.
        }
        return keysByHead.GetValueOrDefault(head);
    }
}
