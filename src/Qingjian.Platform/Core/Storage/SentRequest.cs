namespace Qingjian.Platform.Core.Storage;

/// <summary>A request with an <c>Idempotency-Key</c> that has written something. The row is stored in the transaction of its first commit.</summary>
internal sealed class SentRequest
{
    public required string Id { get; init; }
    public DateTimeOffset At { get; init; }
}

/// <summary>Hands the row of the running request to its first commit, in whichever scope that is made.</summary>
internal sealed class PendingRequest(string id) : IDisposable
{
    private static readonly AsyncLocal<PendingRequest?> CurrentRequest = new();
    private int taken;
    private volatile bool ended;

    /// <summary>Whether a commit has stored the row, or is storing it.</summary>
    public bool HasWritten => Volatile.Read(ref taken) == 1;

    public static PendingRequest Begin(string id) => CurrentRequest.Value = new(id);

    /// <summary>The row that a commit has to store; null where there is no such request, or another commit has it.</summary>
    public static SentRequest? TakeRow(DateTimeOffset now) => CurrentRequest.Value?.Take(now);

    /// <summary>The commit that took the row has failed, so the next one stores it.</summary>
    public static void ReturnRow() => Volatile.Write(ref CurrentRequest.Value!.taken, 0);

    /// <summary>Work that the request began may outlive it, and takes no row.</summary>
    public void Dispose() => ended = true;

    private SentRequest? Take(DateTimeOffset now) => ended || Interlocked.Exchange(ref taken, 1) == 1 ? null : new() { Id = id, At = now };
}
