namespace Qingjian.Registry.People.SignIn;

/// <summary>Limits password hashing, which takes a tenth of a second of one core: two requests run at once, twenty wait, and more are rejected.</summary>
internal static class HashingLine
{
    private const int Longest = 22;
    private static readonly SemaphoreSlim Turns = new(2);
    private static int standing;

    /// <summary>Waits for a slot, which is released when the result is disposed; null when the queue is full.</summary>
    public static async Task<IDisposable?> Enter(CancellationToken ct)
    {
        if (Interlocked.Increment(ref standing) > Longest)
        {
            Interlocked.Decrement(ref standing);
            return null;
        }
        try
        {
            await Turns.WaitAsync(ct);
        }
        catch
        {
            Interlocked.Decrement(ref standing);
            throw;
        }
        return new HashingSlot();
    }

    private sealed class HashingSlot : IDisposable
    {
        public void Dispose()
        {
            Turns.Release();
            Interlocked.Decrement(ref standing);
        }
    }
}
