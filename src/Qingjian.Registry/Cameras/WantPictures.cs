using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Cameras;

/// <summary>截图留存: notes which cameras are to hand over a picture of what happened; <see cref="TakePictures"/> fetches them.</summary>
internal sealed class WantPictures(RegistryDb db, FindCameras find, IOptions<CameraOptions> options) : ICameras
{
    private const int MaxCameras = 3;

    public async Task RequestPictures(string objectId, string outletId, CancellationToken ct)
    {
        if (options.Value.Networks.Length == 0 || await db.Outlets.AsNoTracking().SingleOrDefaultAsync(o => o.Id == outletId, ct) is not { } outlet)
            return;
        var cameras = (await find.ListAtOutlet(outletId, ct))
            .Where(camera => camera.PictureAddress is not null)
            .OrderBy(camera => camera.Snapshot is null)
            .Take(MaxCameras)
            .ToList();
        if (cameras.Count == 0)
            return;
        db.AddRange(
            cameras.Select(camera => new CameraPicture
            {
                Id = NewId.Make(),
                Division = outlet.Division,
                EnterpriseId = outlet.EnterpriseId,
                ObjectId = objectId,
                Camera = camera.Name,
                Address = camera.PictureAddress!,
                At = db.Now,
            })
        );
        await db.Commit(new AuditRecord("camera.want", "camera-picture", objectId, $"取{string.Join('、', cameras.Select(camera => camera.Name))}的图片"), ct);
    }
}
