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
    ClusterNotifications notifications,
    LiveSignals live,
    IOptions<LogOptions> options,
    IServiceScopeFactory scopes,
    TimeProvider clock,
    ILogger<SharedSequencer> log
) : BackgroundService
{
    private const string SignNowTopic = "log.sign";
    private static readonly TimeSpan RoundInterval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    // Longer than another worker takes to take over.
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(20);
    private int _wanted;
    private long? _keptHour;

    /// <summary>Waits until the rows that are waiting now have entered the log, or no worker seems to be there.</summary>
    public async Task CatchUp(CancellationToken ct)
    {
        const string waitingSql = "SELECT max(position) FROM platform_evidence WHERE log_index IS NULL AND position <= $1";
        if (database.Postgres.Sql(waitingSql, long.MaxValue).ReadValue() is long last)
            await WaitUntil(() => database.Postgres.Sql(waitingSql, last).ReadValue() is null, ct);
    }

    /// <summary>A checkpoint that covers an index; null when the entry has not entered, or nobody signed.</summary>
    public async Task<SignedCheckpoint?> SignUpTo(long index, CancellationToken ct) =>
        index < shared.Read().Size && await WaitUntil(() => index < shared.Read().Head()?.Checkpoint.Size || RequestSigning(), ct)
            ? shared.Read().Head()
            : null;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (!node.Clustered || !node.HasAnyRole(NodeRoles.Worker))
            return;
        notifications.On(SignNowTopic, _ => FlagSignRequest());
        using var workerStop = CancellationTokenSource.CreateLinkedTokenSource(stoppingToken);
        var working = Task.WhenAll(
            Repeat(UpdateSecondPlace, workerStop, workerStop.Token),
            leases.Hold("log", leaseToken => RunAsWriter(workerStop, leaseToken), workerStop.Token)
        );
        await working.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task RunAsWriter(CancellationTokenSource workerStop, CancellationToken leaseToken)
    {
        shared.IsWritten = true;
        try
        {
            await Repeat(RunRound, workerStop, leaseToken);
        }
        finally
        {
            shared.IsWritten = false;
        }
    }

    // A worker that finds the log broken leaves it alone until it is started again.
    private async Task Repeat(Func<CancellationToken, Task> round, CancellationTokenSource workerStop, CancellationToken ct)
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
                await workerStop.CancelAsync();
            }
            catch (Exception fault) when (!ct.IsCancellationRequested)
            {
                log.LogError(fault, "The evidence log could not go on; trying again.");
                await Task.Delay(RoundInterval, ct);
            }
    }

    private Task UpdateSecondPlace(CancellationToken ct)
    {
        shared.UpdateSecondPlace();
        return Task.Delay(RoundInterval, ct);
    }

    private async Task RunRound(CancellationToken ct)
    {
        await using var scope = scopes.AsSystem();
        var db = scope.ServiceProvider.GetRequiredService<PlatformDb>();
        var signRequested = Interlocked.Exchange(ref _wanted, 0) == 1;
        var rows = await db.Evidence.AsNoTracking().Where(row => row.LogIndex == null).OrderBy(row => row.Position).Take(MoveEntries.BatchSize).ToListAsync(ct);
        if (rows.Count > 0)
            await shared.Append(rows, ct);
        var view = shared.Read();
        var age = clock.GetUtcNow() - (view.SignedAt ?? DateTimeOffset.MinValue);
        var due =
            view.Size != view.Head()?.Checkpoint.Size
            && (signRequested || rows.Exists(row => row.Type == EntryTypes.Decision) || age >= options.Value.CheckpointEvery || age < TimeSpan.Zero);
        if (due)
        {
            await shared.Sign(ct);
            view = shared.Read();
        }
        if (view.Head() is { Checkpoint.Size: > 0 } head && view.SignedAt is { } at && KeptCheckpoints.HourOf(at) != _keptHour)
        {
            await KeptCheckpoints.Store(db, head, at, ct);
            _keptHour = KeptCheckpoints.HourOf(at);
        }
        if (rows.Count > 0 || due)
            live.Raise("evidence");
        if (rows.Count < MoveEntries.BatchSize)
            await database.Committed.Evidence.Wait(RoundInterval, ct);
    }

    // Always returns false, so that the caller keeps waiting. A notification does not reach its sender, which may itself be the sequencer, so the local flag is
    // set too.
    private bool RequestSigning()
    {
        notifications.Notify(SignNowTopic);
        FlagSignRequest();
        return false;
    }

    private void FlagSignRequest()
    {
        Volatile.Write(ref _wanted, 1);
        database.Committed.Evidence.Ring();
    }

    private static async Task<bool> WaitUntil(Func<bool> done, CancellationToken ct)
    {
        for (var since = Stopwatch.GetTimestamp(); !done(); await Task.Delay(PollInterval, ct))
            if (Stopwatch.GetElapsedTime(since) > MaxWait)
                return false;
        return true;
    }
}
