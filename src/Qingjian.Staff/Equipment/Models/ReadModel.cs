using Qingjian.Staff.Library;

namespace Qingjian.Staff.Equipment.Models;

/// <summary>A model, for whoever sees a device of it.</summary>
internal static class ReadModel
{
    /// <param name="Devices">Number of devices of this model in the caller's area.</param>
    internal sealed record View(string Name, ModelGuide Guide, int Devices, bool MayChange, long Version);

    public static void Map(RouteGroupBuilder models)
    {
        models.MapGet("/{id}", Handle).Requires(Permission.ReadPeople).WithSummary("装备型号详情");
        models.MapGet("/{id}/files/{fileId}", DownloadFile).Requires(Permission.ReadPeople).WithSummary("下载装备型号的文件");
    }

    public static Task<DeviceModel?> Find(StaffDb db, string id, CancellationToken ct) =>
        db.Set<DeviceModel>().FirstOrDefaultAsync(model => model.Id == id && db.Set<Device>().Any(device => device.ModelId == id), ct);

    private static async Task<Outcome<View>> Handle(string id, StaffDb db, CancellationToken ct) =>
        await Find(db, id, ct) is { } model
            ? new View(model.Name, model.ToGuide(), await db.Set<Device>().CountAsync(d => d.ModelId == id, ct), model.CanBeEditedBy(db.Caller), model.Version)
            : Refusal.NotFound;

    private static async Task<Outcome<FileStreamHttpResult>> DownloadFile(
        string id,
        string fileId,
        StaffDb db,
        GuideFiles guideFiles,
        HttpContext http,
        CancellationToken ct
    ) => await guideFiles.Show((await Find(db, id, ct))?.Files(), fileId, http, ct);
}
