namespace Qingjian.Monitoring.Ingestion.Readings;

/// <summary>A lock that goes to the waiting thread, so that long work done in short steps cannot take it again first. It is not re-entrant.</summary>
internal sealed class FairLock
{
    private readonly Lock turnLock = new(),
        mainLock = new();

    public Lock.Scope Enter()
    {
        lock (turnLock)
            return mainLock.EnterScope();
    }
}
