namespace Qingjian.Registry.Contract;

/// <summary>Records the steps of a change of a logger's SM4 key. Each is one commit in the caller's name, and is in <see cref="IStations"/> on return.
/// False means that the step does not apply, or that another program has changed the logger meanwhile.</summary>
public interface IMonitorKeys
{
    /// <summary>Notes that the caller wants a change.</summary>
    /// <param name="station">The logger.</param>
    /// <param name="atOnce">Ends the pause after earlier attempts.</param>
    /// <param name="ct">Cancels.</param>
    Task<bool> RequestChange(Station station, bool atOnce, CancellationToken ct);

    /// <summary>Withdraws the request for a change. A key that was already sent stays accepted.</summary>
    Task<bool> Cancel(Station station, CancellationToken ct);

    /// <summary>Notes whether the logger sends to another platform under the same key.</summary>
    Task<bool> StateSharing(Station station, bool isShared, CancellationToken ct);

    /// <summary>Stores a key before it is sent, if the stored keys are still those of <paramref name="station"/>.</summary>
    Task<bool> Offer(Station station, ReadOnlyMemory<byte> key, CancellationToken ct);

    /// <summary>Makes the key that was sent the present one, if it is still this one.</summary>
    Task<bool> Confirm(Station station, ReadOnlyMemory<byte> key, CancellationToken ct);

    /// <summary>Stops accepting the key before the present one, if the present one is still that of <paramref name="station"/>.</summary>
    Task<bool> RetireKeyBefore(Station station, CancellationToken ct);
}
