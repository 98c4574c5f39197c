using System.Collections.Concurrent;
using Qingjian.Platform.Files.Media;

namespace Qingjian.Registry.Cameras;

/// <summary>Keeps the media server pulling the cameras that are to be recorded, and none that is gone or refuses us. The server forgets them when it
/// restarts.</summary>
[Job("摄像机循环录像")]
internal sealed class RecordCameras(
    RegistryDb db,
    FindCameras find,
    CameraLine line,
    MediaServer media,
    RecordCameras.Handed handed,
    IOptions<CameraOptions> options
) : IRecurringJob
{
    public async Task Run(CancellationToken ct)
    {
        if (await media.Missing(ct) is not null)
            return;
        var pulled = (await media.Pulled(ct)).Where(path => path.StartsWith(Camera.PathPrefix, StringComparison.Ordinal)).ToHashSet();
        var inspected = await db
            .CameraHealths.Select(health => new
            {
                health.Id,
                health.Stamp,
                health.Codec,
            })
            .ToDictionaryAsync(health => health.Id, ct);
        var wanted = (await find.Of(null, ct)).FindAll(camera => camera.Stream is not null && (camera.Records || pulled.Contains(camera.Path)));
        MediaServerException? refusal = null;
        foreach (var some in wanted.Chunk(16))
        foreach (var (camera, admits) in some.Zip(await Task.WhenAll(some.Select(Admits))))
            try
            {
                if (admits && await Pull(camera, pulled.Contains(camera.Path), ct))
                    pulled.Remove(camera.Path);
            }
            catch (MediaServerException fault)
            {
                // One address that the media server does not take must not keep the others from being recorded.
                refusal = fault;
            }
        foreach (var path in pulled)
            await media.Drop(path, ct);
        if (refusal is not null)
            throw refusal;

        // The media server would try a wrong password every few seconds, until the camera locks the account.
        async Task<bool> Admits(Camera camera) =>
            inspected.TryGetValue(camera.Id, out var health) && health.Stamp == camera.Stamp && (health.Codec is not null || !pulled.Contains(camera.Path))
                ? health.Codec is not null
                : (await line.Probe(camera.Stream!, find.Login(camera, camera.Stream!), ct)).Fault.Length == 0;
    }

    /// <summary>Hands a camera that has granted access to the media server; false when its address may not be called.</summary>
    /// <param name="known">The media server already has the path, so it is called only for a change: each call makes it reload all its paths.</param>
    public async Task<bool> Pull(Camera camera, bool known, CancellationToken ct)
    {
        if (await line.Source(camera.Stream!, find.Login(camera, camera.Stream!), ct) is not { } source)
            return false;
        var stream = new PulledStream(source, !camera.Records, camera.Records ? TimeSpan.FromHours(options.Value.BufferHours) : null);
        var settings = $"{camera.Stamp} {new Uri(source).Host} {stream.RecordFor}";
        if (!known || handed.GetValueOrDefault(camera.Path) != settings)
            await media.Pull(camera.Path, stream, ct);
        handed[camera.Path] = settings;
        return true;
    }

    /// <summary>The settings that this process last sent to the media server for each path, without the password.</summary>
    internal sealed class Handed : ConcurrentDictionary<string, string>;
}
