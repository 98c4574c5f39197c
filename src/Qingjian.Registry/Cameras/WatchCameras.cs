using System.Collections.Concurrent;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Options;
using Qingjian.Platform.Live;
using Qingjian.Platform.Schedule;
using Qingjian.Platform.Storage;
using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Cameras;

/// <summary>Looks whether the cameras answer, and keeps since when one does not.</summary>
[Job("摄像头在线检查")]
internal sealed class WatchCameras(RegistryDb db, IEntries entries, CameraLine line, IOptions<CameraOptions> options, LiveSignals live) : IRecurring
{
    private const int AtOnce = 16;

    public async Task Run(CancellationToken stop)
    {
        var cameras = options.Value.Networks.Length == 0 ? [] : await entries.Of("camera", null, null, db.Today, stop);
        var known = await db.CameraStates.ToDictionaryAsync(state => state.Id, stop);
        var seen = await Look([.. cameras.Where(camera => AddressOf(camera) is not null)], known, stop);
        db.RemoveRange(known.Values.Where(state => !seen.ContainsKey(state.Id)));
        foreach (var camera in cameras.Where(camera => seen.ContainsKey(camera.Id)))
            Note(camera, known.GetValueOrDefault(camera.Id), seen[camera.Id]);
        if (!db.ChangeTracker.HasChanges())
            return;
        var silent = seen.Values.Count(fault => fault.Length > 0);
        try
        {
            await db.Commit(new Act("camera.watch", "list", "cameras", $"查看摄像机{seen.Count}台，无应答{silent}台"), stop);
        }
        catch (DbUpdateException)
        {
            // Another program on the same house wrote what it saw, or an entry is gone; the next look tells.
            return;
        }
        live.Raise("sources");
    }

    private static string? AddressOf(HeldEntry camera) => camera.Answers.GetValueOrDefault("address") ?? camera.Answers.GetValueOrDefault("snapshot");

    /// <summary>What each camera that may be called answers, by its id.</summary>
    private async Task<ConcurrentDictionary<string, string>> Look(
        IReadOnlyList<HeldEntry> cameras,
        Dictionary<string, CameraState> known,
        CancellationToken stop
    )
    {
        var seen = new ConcurrentDictionary<string, string>();
        await Parallel.ForEachAsync(cameras, new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = stop }, async (camera, limit) =>
        {
            var fault = await line.Fault(AddressOf(camera)!, limit);
            // One that answered until now gets a second chance: a single lost call is no lost camera.
            if (fault is { Length: > 0 } && known.GetValueOrDefault(camera.Id)?.Fault == "")
                fault = await line.Fault(AddressOf(camera)!, limit);
            if (fault is not null)
                seen[camera.Id] = fault;
        });
        return seen;
    }

    private void Note(HeldEntry camera, CameraState? state, string fault)
    {
        if (state is null)
        {
            state = new CameraState
            {
                Id = camera.Id,
                Division = camera.Division,
                EnterpriseId = camera.EnterpriseId,
                Since = db.Now,
            };
            db.Add(state);
        }
        // Another reason for the same silence does not begin it anew.
        else if (state.Fault.Length > 0 != fault.Length > 0)
            state.Since = db.Now;
        state.Fault = fault;
    }
}
