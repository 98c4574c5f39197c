namespace Qingjian.Monitoring.Ingestion.Readings;

/// <summary>A lock that goes to whoever waits for it: long work in short steps cannot take it again before him. Not to be entered twice.</summary>
internal sealed class FairLock
{
    private readonly Lock next = new(),
        held = new();

    public Lock.Scope Enter()
    {
        lock (next)
            return held.EnterScope();
    }
}
