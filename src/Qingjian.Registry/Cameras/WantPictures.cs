using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Options;
using Qingjian.Platform.Storage;
using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Cameras;

/// <summary>截图留存: notes which cameras are to hand over a picture of what happened; <see cref="TakePictures"/> fetches them.</summary>
internal sealed class WantPictures(RegistryDb db, IEntries entries, IOptions<CameraOptions> options) : ICameras
{
    private const int Most = 3;

    public async Task Want(string objectId, string outletId, CancellationToken stop)
    {
        if (options.Value.Networks.Length == 0 || await db.Outlets.AsNoTracking().SingleOrDefaultAsync(o => o.Id == outletId, stop) is not { } outlet)
            return;
        var (firm, today) = (outlet.EnterpriseId, db.Today);
        var before = (await entries.Of("treatment", null, firm, today, stop))
            .Where(facility => facility.Answers.GetValueOrDefault("outlet") == outlet.Code)
            .Select(facility => facility.Answers["code"])
            .ToHashSet();
        var cameras = (await entries.Of("camera", null, firm, today, stop))
            .Where(camera =>
                camera.Answers.ContainsKey("snapshot")
                && (camera.Answers.GetValueOrDefault("outlet") == outlet.Code || before.Contains(camera.Answers.GetValueOrDefault("treatment", "")))
            )
            .Take(Most)
            .ToList();
        if (cameras.Count == 0)
            return;
        db.AddRange(
            cameras.Select(camera => new CameraPicture
            {
                Id = NewId.Make(),
                Division = outlet.Division,
                EnterpriseId = firm,
                ObjectId = objectId,
                Camera = camera.Answers["name"],
                Address = camera.Answers["snapshot"],
                At = db.Now,
            })
        );
        await db.Commit(
            new Act("camera.want", "camera-picture", objectId, $"取{string.Join('、', cameras.Select(camera => camera.Answers["name"]))}的图片"),
            stop
        );
    }
}
