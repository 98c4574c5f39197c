using System.Collections.Concurrent;
using Npgsql;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Operations.Cluster;

/// <summary>Gives a named piece of work to one holder at a time, among all programs of the installation. A lease ends at once with its program, and 15 s after
/// its machine fell silent. A program that was frozen learns of the loss only when it resumes, so what must never happen twice is also guarded in the
/// transaction that does it.</summary>
public sealed class Leases(MainDatabase database, Node node) : IAsyncDisposable
{
    private static readonly TimeSpan RenewalInterval = TimeSpan.FromSeconds(3);

    private readonly SemaphoreSlim mutex = new(1);
    private readonly ConcurrentDictionary<string, Lease> heldLeases = new(StringComparer.Ordinal);
    private NpgsqlConnection? session;
    private Timer? renewalTimer;

    /// <summary>Takes the lease; null when somebody holds it, in this program or another, or when the database cannot be reached. A <see cref="RestoredCopy"/>
    /// gets only leases that are taken <paramref name="forReading"/>, so it publishes no events and sends nothing.</summary>
    public async Task<Lease?> TryTake(string name, CancellationToken ct, bool forReading = false)
    {
        if (database.Restored.OnlyReads && !forReading)
            return null;
        await mutex.WaitAsync(ct);
        try
        {
            if (heldLeases.ContainsKey(name) || (node.Clustered && !await QueryFlag("SELECT pg_try_advisory_lock(hashtextextended($1, 0))", name)))
                return null;
            return heldLeases[name] = new Lease(name, Release);
        }
        finally
        {
            mutex.Release();
        }
    }

    /// <summary>Waits for a lease that others hold only for a short time.</summary>
    public async Task<Lease> Take(string name, CancellationToken ct, bool forReading = false)
    {
        while (true)
        {
            if (await TryTake(name, ct, forReading) is { } lease)
                return lease;
            await Task.Delay(TimeSpan.FromMilliseconds(50), ct);
        }
    }

    /// <summary>Whether somebody holds a lease, in this program or another; false also when the database cannot be asked.</summary>
    public async Task<bool> IsHeld(string name, CancellationToken ct)
    {
        const string isLockedSql = """
            SELECT EXISTS (SELECT FROM pg_locks WHERE locktype = 'advisory' AND granted AND objsubid = 1
                AND database = (SELECT oid FROM pg_database WHERE datname = current_database())
                AND ((classid::bigint << 32) | objid::bigint) = hashtextextended($1, 0))
            """;
        await mutex.WaitAsync(ct);
        try
        {
            return heldLeases.ContainsKey(name) || (node.Clustered && await QueryFlag(isLockedSql, name));
        }
        finally
        {
            mutex.Release();
        }
    }

    /// <summary>Runs the work whenever this program holds the lease: waits for it, cancels the work at its loss and waits again. Ends when the work ends
    /// by itself, or throws at <paramref name="ct"/>.</summary>
    public async Task Hold(string name, Func<CancellationToken, Task> work, CancellationToken ct, bool forReading = false)
    {
        while (true)
        {
            await using (var lease = await TryTake(name, ct, forReading))
                if (lease is not null)
                {
                    using var either = CancellationTokenSource.CreateLinkedTokenSource(ct, lease.Lost);
                    try
                    {
                        await work(either.Token);
                        if (!lease.Lost.IsCancellationRequested)
                            return;
                    }
                    catch (OperationCanceledException) when (lease.Lost.IsCancellationRequested) { }
                }
            await Task.Delay(TimeSpan.FromSeconds(1), ct);
        }
    }

    private async Task Release(Lease lease)
    {
        await mutex.WaitAsync();
        try
        {
            // A lost lease stays registered here until its release, so that its work has ended before the same work starts again.
            if (heldLeases.TryRemove(KeyValuePair.Create(lease.Name, lease)) && node.Clustered && !lease.Lost.IsCancellationRequested)
                await QueryFlag("SELECT pg_advisory_unlock(hashtextextended($1, 0))", lease.Name);
        }
        finally
        {
            mutex.Release();
        }
    }

    private async Task Renew()
    {
        if (!await mutex.WaitAsync(TimeSpan.Zero))
            return;
        try
        {
            if (session is not null)
                await QueryFlag("SELECT $1 = ''", "");
        }
        finally
        {
            mutex.Release();
        }
    }

    // Never cancelled: an interrupted query may still have taken the lock.
    private async Task<bool> QueryFlag(string sql, string name)
    {
        try
        {
            session ??= await database.OpenOwnSession($"qingjian {node.Name} leases", "-c idle_session_timeout=15s", CancellationToken.None);
            renewalTimer ??= new Timer(_ => _ = Renew(), null, RenewalInterval, RenewalInterval);
            await using var command = new NpgsqlCommand(sql, session) { Parameters = { new() { Value = name } } };
            return await command.ExecuteScalarAsync() is true;
        }
        catch (Exception fault) when (fault is NpgsqlException or InvalidOperationException or TimeoutException)
        {
            await LoseAll();
            return false;
        }
    }

    private async Task LoseAll()
    {
        foreach (var lease in heldLeases.Values)
            lease.Lose();
        if (Interlocked.Exchange(ref session, null) is { } ended)
            await ended.DisposeAsync();
    }

    /// <summary>Releases all leases.</summary>
    public async ValueTask DisposeAsync()
    {
        await mutex.WaitAsync();
        renewalTimer?.Dispose();
        await LoseAll();
        mutex.Release();
    }
}

/// <summary>The right to do one named work, until it is disposed of or lost.</summary>
public sealed class Lease : IAsyncDisposable
{
    private readonly CancellationTokenSource lost = new();
    private readonly Func<Lease, Task> release;

    internal Lease(string name, Func<Lease, Task> release) => (Name, this.release) = (name, release);

    /// <summary>The name of the work.</summary>
    public string Name { get; }

    /// <summary>Cancelled when the connection to the database broke: another program may hold the lease now.</summary>
    public CancellationToken Lost => lost.Token;

    // Cancels on another thread: a listener may release its lease, which would otherwise wait for the caller of this method.
    internal void Lose() => _ = lost.CancelAsync();

    /// <summary>Releases the lease.</summary>
    public async ValueTask DisposeAsync() => await release(this);
}
