using System.Diagnostics;
using Microsoft.Extensions.Hosting;
using Qingjian.Evidence.Entries;
using Qingjian.Evidence.Log;
using Qingjian.Evidence.Notes;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Messaging.Live;
using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Platform.Files.EvidenceLog.Shared;

/// <summary>The <see cref="Sequencer"/> of a cluster. The worker that holds the lease enters and signs. Every worker stores the newest checkpoint in its own
/// second place. A program that needs an entry signed requests it and waits.</summary>
internal sealed class SharedSequencer(
    SharedLog shared,
    MainDatabase database,
    Node node,
    Leases leases,
    ClusterNotifications news,
    LiveSignals live,
    IOptions<LogOptions> options,
    IServiceScopeFactory scopes,
    TimeProvider clock,
    ILogger<SharedSequencer> log
) : BackgroundService
{
    private const string SignNow = "log.sign";
    private static readonly TimeSpan LookAgain = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Glance = TimeSpan.FromMilliseconds(50);

    // Longer than another worker takes to take over.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(20);
    private int _wanted;
    private long? _keptHour;

    /// <summary>Waits until the rows that are waiting now have entered the log, or no worker seems to be there.</summary>
    public async Task CatchUp(CancellationToken ct)
    {
        const string waiting = "SELECT max(position) FROM platform_evidence WHERE log_index IS NULL AND position <= $1";
        if (database.Postgres.Sql(waiting, long.MaxValue).Value() is long last)
            await Until(() => database.Postgres.Sql(waiting, last).Value() is null, ct);
    }

    /// <summary>A checkpoint that covers an index; null when the entry has not entered, or nobody signed.</summary>
    public async Task<SignedCheckpoint?> SignUpTo(long index, CancellationToken ct) =>
        index < shared.Read().Size && await Until(() => index < shared.Read().Head()?.Checkpoint.Size || Ask(), ct) ? shared.Read().Head() : null;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (!node.Clustered || !node.Plays(NodeRoles.Worker))
            return;
        news.On(SignNow, _ => Want());
        using var whole = CancellationTokenSource.CreateLinkedTokenSource(stoppingToken);
        var working = Task.WhenAll(Repeat(Witness, whole, whole.Token), leases.Hold("log", held => Write(whole, held), whole.Token));
        await working.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task Write(CancellationTokenSource whole, CancellationToken held)
    {
        shared.IsWritten = true;
        try
        {
            await Repeat(Round, whole, held);
        }
        finally
        {
            shared.IsWritten = false;
        }
    }

    // A worker that finds the log broken leaves it alone until it is started again.
    private async Task Repeat(Func<CancellationToken, Task> round, CancellationTokenSource whole, CancellationToken ct)
    {
        while (!ct.IsCancellationRequested)
            try
            {
                await round(ct);
            }
            catch (EvidenceLogBrokenException fault)
            {
                log.LogCritical(fault, "The evidence log contradicts what was signed. This program enters nothing until somebody has looked.");
                shared.Fault = fault.Message;
                await whole.CancelAsync();
            }
            catch (Exception fault) when (!ct.IsCancellationRequested)
            {
                log.LogError(fault, "The evidence log could not go on; trying again.");
                await Task.Delay(LookAgain, ct);
            }
    }

    private Task Witness(CancellationToken ct)
    {
        shared.Witness();
        return Task.Delay(LookAgain, ct);
    }

    private async Task Round(CancellationToken ct)
    {
        await using var scope = scopes.AsSystem();
        var db = scope.ServiceProvider.GetRequiredService<PlatformDb>();
        var wanted = Interlocked.Exchange(ref _wanted, 0) == 1;
        var rows = await db.Evidence.AsNoTracking().Where(row => row.LogIndex == null).OrderBy(row => row.Position).Take(MoveEntries.Batch).ToListAsync(ct);
        if (rows.Count > 0)
            await shared.Append(rows, ct);
        var now = shared.Read();
        var age = clock.GetUtcNow() - (now.SignedAt ?? DateTimeOffset.MinValue);
        var due =
            now.Size != now.Head()?.Checkpoint.Size
            && (wanted || rows.Exists(row => row.Type == EntryTypes.Decision) || age >= options.Value.CheckpointEvery || age < TimeSpan.Zero);
        if (due)
        {
            await shared.Sign(ct);
            now = shared.Read();
        }
        if (now.Head() is { Checkpoint.Size: > 0 } head && now.SignedAt is { } at && KeptCheckpoints.HourOf(at) != _keptHour)
        {
            await KeptCheckpoints.Keep(db, head, at, ct);
            _keptHour = KeptCheckpoints.HourOf(at);
        }
        if (rows.Count > 0 || due)
            live.Raise("evidence");
        if (rows.Count < MoveEntries.Batch)
            await database.Committed.Evidence.Wait(LookAgain, ct);
    }

    // Always returns false, so that the caller keeps waiting. A notification does not reach its sender, which may itself be the sequencer, so the local flag is
    // set too.
    private bool Ask()
    {
        news.Notify(SignNow);
        Want();
        return false;
    }

    private void Want()
    {
        Volatile.Write(ref _wanted, 1);
        database.Committed.Evidence.Ring();
    }

    private static async Task<bool> Until(Func<bool> done, CancellationToken ct)
    {
        for (var since = Stopwatch.GetTimestamp(); !done(); await Task.Delay(Glance, ct))
            if (Stopwatch.GetElapsedTime(since) > Patience)
                return false;
        return true;
    }
}
