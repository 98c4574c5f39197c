namespace Qingjian.Registry.People.SignIn;

/// <summary>Limits password hashing, which takes a tenth of a second of one core: two requests run at once, twenty wait, and more are rejected.</summary>
internal static class HashingLine
{
    private const int MaxRequests = 22;
    private static readonly SemaphoreSlim Slots = new(2);
    private static int requestCount;

    /// <summary>Waits for a slot, which is released when the result is disposed; null when the queue is full.</summary>
    public static async Task<IDisposable?> Enter(CancellationToken ct)
    {
        if (Interlocked.Increment(ref requestCount) > MaxRequests)
        {
            Interlocked.Decrement(ref requestCount);
            return null;
        }
        try
        {
            await Slots.WaitAsync(ct);
        }
        catch
        {
            Interlocked.Decrement(ref requestCount);
            throw;
        }
        return new HashingSlot();
    }

    private sealed class HashingSlot : IDisposable
    {
        public void Dispose()
        {
            Slots.Release();
            Interlocked.Decrement(ref requestCount);
        }
    }
}
