namespace Qingjian.Registry.Contract;

/// <summary>Asks whether a video stream answers, under the guards of the cameras: only addresses in <c>Cameras:Networks</c> are called.</summary>
public interface IStreams
{
    /// <summary>Why the address does not answer, in Chinese; empty when it does. Null when the program may not call it.</summary>
    /// <param name="address">An absolute rtsp, http or https address.</param>
    /// <param name="ct">Cancels.</param>
    Task<string?> CheckReachable(string address, CancellationToken ct);
}
