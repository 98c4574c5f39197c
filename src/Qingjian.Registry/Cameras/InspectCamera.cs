namespace Qingjian.Registry.Cameras;

/// <param name="Fault">Why the camera cannot be used; empty when it can.</param>
/// <param name="Probe">What its address answered to our login; null when it was not asked.</param>
/// <param name="PictureFault">Why there is no thumbnail; null when no picture was asked for.</param>
/// <param name="Grey">The thumbnail of its picture.</param>
internal sealed record CameraFinding(string Fault, CameraProbe? Probe = null, string? PictureFault = null, byte[]? Grey = null, bool Reordered = false);

/// <summary>Calls one camera to see whether it works. It reads no rows, so many can be inspected at once.</summary>
internal sealed class InspectCamera(FindCameras cameraFinder, CameraLine line, CameraStills stills)
{
    /// <summary>Null for a camera that has no address that may be called.</summary>
    public async Task<CameraFinding?> Run(Camera camera, bool withPicture, CancellationToken ct)
    {
        if (
            (camera.Address ?? camera.Snapshot) is not { } address
            || await line.CheckReachable(address, ct, camera.FindTrustedFingerprint(address)) is not { } reachFault
        )
            return null;
        // Asking a platform for a stream makes it call the camera, perhaps over a paid mobile line. A recorded stream flows anyway.
        if (reachFault.Length > 0 || !(withPicture || camera.Records))
            return new(reachFault);
        var probe = camera.Address is null
            ? null
            : await line.Probe(address, cameraFinder.FindLogin(camera, address), ct, camera.FindTrustedFingerprint(address));
        if (probe is { Fault.Length: > 0 } || !withPicture)
            return new(probe?.Fault ?? "", probe);
        if (camera.PictureAddress is not { } source)
            return new("", probe, "没有截图地址，也没有 rtsp 播放地址");
        var still = await stills.Take(camera, source, ct);
        if (still.Fault.Length > 0)
        {
            var fault =
                (probe is null && still.Fault != StreamFrames.NoLogin) || still.Fault == StreamFrames.NoPicture ? still.Fault
                : CameraLine.WantsAccount(still.Fault) ? $"{still.Fault}（截图地址）"
                : CameraLine.WantsTrust(still.Fault) ? still.Fault
                : "";
            return new(fault, probe, still.Fault);
        }
        var thumbnail = PictureCheck.ToThumbnail(still.Picture);
        var frame = camera.Stream is { } stream && stream != source ? await stills.Take(camera, stream, ct) : still;
        return new(frame.Fault == StreamFrames.NoPicture ? frame.Fault : "", probe, thumbnail is null ? "图片无法打开" : "", thumbnail, frame.Reordered);
    }
}
