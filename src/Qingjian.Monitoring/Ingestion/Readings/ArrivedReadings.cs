using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Ingestion.Readings;

/// <summary>Announces within the program that readings were stored, so that pages refresh and the judging reads the changes.</summary>
internal sealed class ArrivedReadings
{
    private volatile TaskCompletionSource next = CreateSignal();

    /// <summary>Raised after each stored batch with what it held; handlers must be quick and must not throw.</summary>
    public event Action<IReadOnlyList<IncomingReading>>? Arrived;

    /// <summary>Raised after each stored batch that contains period values.</summary>
    public event Action? PeriodsArrived;

    public void NotifyStored(IReadOnlyList<IncomingReading> batch)
    {
        if (batch.Count == 0)
            return;
        Arrived?.Invoke(batch);
        var hasPeriodValues = false;
        foreach (var reading in batch)
            if (reading.Kind is not (PeriodKind.Realtime or PeriodKind.FacilityState))
            {
                hasPeriodValues = true;
                break;
            }
        if (!hasPeriodValues)
            return;
        Wake();
        PeriodsArrived?.Invoke();
    }

    /// <summary>Wakes the waiting readers, because another program may have stored period values.</summary>
    public void Wake() => Interlocked.Exchange(ref next, CreateSignal()).TrySetResult();

    /// <summary>Completes when a period value has been stored after this call.</summary>
    public Task NextPeriodValue => next.Task;

    private static TaskCompletionSource CreateSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);
}
