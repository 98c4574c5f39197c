using Microsoft.Extensions.Hosting;
using Qingjian.Evidence.Log;
using Qingjian.Evidence.Notes;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files.EvidenceLog.Shared;
using Qingjian.Platform.Messaging.Live;

namespace Qingjian.Platform.Files.EvidenceLog;

/// <summary>The only writer of the evidence log. It moves waiting entries in, and signs a checkpoint every minute when the log grew, or at once for a decision.
/// A second program on the same folder stands by until the first is gone. In a cluster the <see cref="SharedSequencer"/> does all this.</summary>
internal sealed partial class Sequencer(
    LocalEvidenceLog evidenceLog,
    SharedSequencer shared,
    MainDatabase store,
    IServiceScopeFactory scopes,
    LiveSignals live,
    ILogger<Sequencer> log
) : BackgroundService
{
    // A commit of this program wakes the sequencer. Commits of other programs, and checkpoints that fall due, are found by polling.
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(5);
    private readonly SemaphoreSlim _rounds = new(1);
    private long? _keptHour;

    /// <summary>Opens the log before the program serves, so that a key that others can read stops the start with a clear message.</summary>
    public override async Task StartAsync(CancellationToken ct)
    {
        if (store.Shared)
            return;
        try
        {
            if (evidenceLog.TryOpen())
                await RunInScope(m => m.Reconcile(ct));
        }
        catch (EvidenceLogBrokenException fault)
        {
            LogBroken(log, fault);
            evidenceLog.Close(fault.Message);
        }
        await base.StartAsync(ct);
    }

    /// <summary>One round: moves up to a batch and signs when due. True when there may be more at once.</summary>
    public async Task<bool> RunRound(CancellationToken ct)
    {
        await _rounds.WaitAsync(ct);
        try
        {
            return await MoveAndSign(ct);
        }
        finally
        {
            _rounds.Release();
        }
    }

    private async Task<bool> MoveAndSign(CancellationToken ct)
    {
        if (evidenceLog.OldKeyIsDone || evidenceLog.SecondPlaceChanged)
            evidenceLog.Close(null);
        evidenceLog.CloseIfLockLost();
        if (evidenceLog.InFolder is null)
        {
            if (evidenceLog.State == LogState.Broken || !evidenceLog.TryOpen())
                return false;
            await RunInScope(m => m.Reconcile(ct));
        }
        var (moved, decision) = (0, false);
        await RunInScope(async m => (moved, decision) = await m.MoveWaiting(ct));
        var due = decision || evidenceLog.IsCheckpointDue();
        if (due)
            evidenceLog.Sign();
        await StoreHourlyCheckpoint(ct);
        if (moved > 0 || due)
            live.Raise("evidence");
        return moved > 0;
    }

    private async Task StoreHourlyCheckpoint(CancellationToken ct)
    {
        if (evidenceLog.InFolder?.Head() is not { Checkpoint.Size: > 0 } head || evidenceLog.SignedAt is not { } at || KeptCheckpoints.HourOf(at) == _keptHour)
            return;
        await using var scope = scopes.CreateAsyncScope();
        await KeptCheckpoints.Store(scope.ServiceProvider.GetRequiredService<PlatformDb>(), head, at, ct);
        _keptHour = KeptCheckpoints.HourOf(at);
    }

    /// <summary>Moves what waits now; under a steady stream of entries it ends with the first batch that is not full.</summary>
    public async Task CatchUp(CancellationToken ct)
    {
        if (store.Shared)
        {
            await shared.CatchUp(ct);
            return;
        }
        for (var sizeBefore = evidenceLog.InFolder?.Size; await RunRound(ct) && evidenceLog.InFolder?.Size - sizeBefore >= MoveEntries.BatchSize; )
            sizeBefore = evidenceLog.InFolder?.Size;
    }

    /// <summary>A checkpoint that covers an index, made now if need be; null when the entry has not entered the log yet.</summary>
    public async Task<SignedCheckpoint?> SignUpTo(long index, CancellationToken ct)
    {
        if (store.Shared)
            return await shared.SignUpTo(index, ct);
        await _rounds.WaitAsync(ct);
        try
        {
            if (evidenceLog.InFolder is not { } current || index >= current.Size)
                return null;
            if (current.Head() is { } head && index < head.Checkpoint.Size)
                return head;
            var signed = evidenceLog.Sign();
            live.Raise("evidence");
            return signed;
        }
        finally
        {
            _rounds.Release();
        }
    }

    /// <summary>Moves and signs what there is, then opens the log anew: a key that was made meanwhile signs from here on.</summary>
    public async Task Reopen(CancellationToken ct)
    {
        if (store.Shared)
        {
            // The keys are read for each checkpoint.
            await shared.CatchUp(ct);
            await shared.SignUpTo(evidenceLog.Current!.Size - 1, ct);
            return;
        }
        await _rounds.WaitAsync(ct);
        try
        {
            while (await MoveAndSign(ct)) { }
            if (evidenceLog.InFolder is not null)
                evidenceLog.Sign();
            evidenceLog.Close(null);
            await MoveAndSign(ct);
        }
        finally
        {
            _rounds.Release();
        }
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            try
            {
                if (await RunRound(stoppingToken))
                    continue;
                if (evidenceLog.State == LogState.Open)
                    await store.Committed.Evidence.Wait(PollInterval, stoppingToken);
                else
                    await Task.Delay(RetryDelay, stoppingToken);
            }
            catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
            {
                break;
            }
            catch (EvidenceLogBrokenException fault)
            {
                LogBroken(log, fault);
                evidenceLog.Close(fault.Message);
            }
            catch (Exception fault)
            {
                // The disk or the database failed, so nothing is assumed to be written. The log is reopened and reconciled.
                LogFailed(log, fault);
                evidenceLog.Close(null);
                await Task.Delay(RetryDelay, CancellationToken.None);
            }
        }
        if (evidenceLog.InFolder is { } current && current.Size > (current.Head()?.Checkpoint.Size ?? 0))
            evidenceLog.Sign();
    }

    /// <inheritdoc/>
    public override void Dispose()
    {
        _rounds.Dispose();
        base.Dispose();
    }

    private async Task RunInScope(Func<MoveEntries, Task> step)
    {
        await using var scope = scopes.CreateAsyncScope();
        await step(scope.ServiceProvider.GetRequiredService<MoveEntries>());
    }

    [LoggerMessage(Level = LogLevel.Critical, Message = "The evidence log contradicts what was signed. Nothing enters it until somebody has looked.")]
    private static partial void LogBroken(ILogger log, Exception fault);

    [LoggerMessage(Level = LogLevel.Error, Message = "The evidence log could not go on; it is opened anew.")]
    private static partial void LogFailed(ILogger log, Exception fault);
}
