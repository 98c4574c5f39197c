namespace Qingjian.Registry.Cameras;

/// <summary>Gets the present picture of a camera from a picture address or out of a stream.</summary>
internal sealed class CameraStills(FindCameras cameraFinder, CameraLine line, StreamFrames frames)
{
    /// <param name="camera">Null for one that is no longer registered.</param>
    public async Task<Still> Take(Camera? camera, string address, CancellationToken ct)
    {
        var login = camera is null ? null : cameraFinder.FindLogin(camera, address);
        if (!Camera.IsStream(address))
            return await line.FetchPicture(address, login, ct, camera?.FindTrustedFingerprint(address));
        // ffmpeg would follow a redirect and answer any challenge, so the camera is asked under our own rules first.
        var probe = await line.Probe(address, login, ct);
        return probe.Fault.Length > 0 ? new([], probe.Fault)
            : await line.Source(address, login, ct) is { } source ? await frames.TakeFrame(source, ct)
            : new([], CameraLine.ForeignAddressMessage);
    }
}
