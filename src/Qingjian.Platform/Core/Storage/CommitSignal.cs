using System.Data.Common;
using Microsoft.EntityFrameworkCore.Diagnostics;

namespace Qingjian.Platform.Core.Storage;

/// <summary>Signals that a transaction on the main database was committed, so that the services that deliver its events or append its entries to the evidence
/// log react at once and need not poll constantly.</summary>
internal sealed class CommitSignal : DbTransactionInterceptor
{
    /// <summary>Wakes the service that delivers events.</summary>
    public WakeSignal Facts { get; } = new();

    /// <summary>For the writer of the evidence log.</summary>
    public WakeSignal Evidence { get; } = new();

    /// <summary>For the sender of outside messages.</summary>
    public WakeSignal Messages { get; } = new();

    /// <summary>Raised after each commit of this program.</summary>
    public event Action? Own;

    public override void TransactionCommitted(DbTransaction transaction, TransactionEndEventData eventData) => RingAfterCommit();

    public override Task TransactionCommittedAsync(DbTransaction transaction, TransactionEndEventData eventData, CancellationToken ct = default)
    {
        RingAfterCommit();
        return Task.CompletedTask;
    }

    private void RingAfterCommit()
    {
        Ring();
        Own?.Invoke();
    }

    public void Ring()
    {
        Facts.Ring();
        Evidence.Ring();
        Messages.Ring();
    }
}

/// <summary>A signal with one waiter. If raised while nobody waits, it ends the next wait; if raised many times, it counts once.</summary>
internal sealed class WakeSignal
{
    private TaskCompletionSource nextRing = NewCompletion();

    public void Ring() => Volatile.Read(ref nextRing).TrySetResult();

    /// <summary>Waits for a ring or until the timeout. After the wait the caller must look for everything that was committed before it ended.</summary>
    public async Task Wait(TimeSpan timeout, CancellationToken ct)
    {
        using var delayCancellation = CancellationTokenSource.CreateLinkedTokenSource(ct);
        await Task.WhenAny(Volatile.Read(ref nextRing).Task, Task.Delay(timeout, delayCancellation.Token));
        await delayCancellation.CancelAsync();
        ct.ThrowIfCancellationRequested();
        Volatile.Write(ref nextRing, NewCompletion());
    }

    private static TaskCompletionSource NewCompletion() => new(TaskCreationOptions.RunContinuationsAsynchronously);
}
