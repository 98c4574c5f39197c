using Qingjian.Staff.Equipment.Models;
using Qingjian.Staff.Library;

namespace Qingjian.Staff.Equipment;

/// <summary>One scan of a label. Nothing is stored about who scanned it.</summary>
internal sealed record LabelScan(string Id, string DeviceId, DateTimeOffset At);

/// <summary>The public archive that anybody sees after scanning a label with a phone. It shows no person, location or price.</summary>
internal static class OpenArchive
{
    /// <param name="Gone">Lost or scrapped.</param>
    internal sealed record Archive(
        string Number,
        string KindName,
        string ModelName,
        bool Gone,
        CalibrationStanding Calibration,
        DateOnly? CalibratedUntil,
        ModelGuide Guide
    );

    public static void Map(RouteGroupBuilder open)
    {
        open.MapGet("/{code}", Read).Open().WithSummary("扫码查看装备的公开档案");
        open.MapGet("/{code}/files/{fileId}", DownloadFile).Open().WithSummary("下载装备公开档案的文件");
        open.MapPost("/{code}/scans", Count).Open().LimitPerHour(120, "扫码过于频繁，本次未计数。").WithSummary("记一次装备扫码");
    }

    /// <summary>The path contains the device's number for the field app, which reads it without a network.</summary>
    public static string PathOf(Device device) => $"/public/equipment/{device.LabelCode}?n={Uri.EscapeDataString(device.Number)}";

    /// <summary>What the code of a printed label holds: the public address of the archive, or without one the number for the field app.</summary>
    public static string BuildLabelContent(Device device, PublicSite site) => site.Address(PathOf(device)) ?? $"QJ:E:{device.Number}";

    private static async Task<Outcome<Archive>> Read(string code, StaffDb db, CancellationToken ct) =>
        await Find(db, code, ct) is { } d
            ? new Archive(d.Number, d.KindName, d.ModelName, d.IsGone(), d.CalibrationOn(db.Today), d.CalibratedUntil, (await LoadModel(db, d, ct)).ToGuide())
            : Refusal.Of("label-unknown", "未找到该标签对应的装备，请重新扫码。").WithStatus(StatusCodes.Status404NotFound);

    private static async Task<Outcome<FileStreamHttpResult>> DownloadFile(
        string code,
        string fileId,
        StaffDb db,
        GuideFiles guideFiles,
        HttpContext http,
        CancellationToken ct
    ) => await guideFiles.Show(await Find(db, code, ct) is { } device ? (await LoadModel(db, device, ct)).Files() : null, fileId, http, ct);

    private static async Task<Refusal?> Count(string code, IServiceScopeFactory scopes, CancellationToken ct)
    {
        await using var scope = scopes.AsSystem();
        var db = scope.ServiceProvider.GetRequiredService<StaffDb>();
        if (await Find(db, code, ct) is not { } device)
            return Refusal.NotFound;
        db.Add(new LabelScan(NewId.Make(), device.Id, db.Now));
        await db.Commit(new AuditRecord("equipment.scan", DeviceStateMachine.Table.Type, device.Id, $"扫码查看装备 {device.Number}"), ct);
        return null;
    }

    private static Task<Device?> Find(StaffDb db, string code, CancellationToken ct) =>
        db.Set<Device>().IgnoreQueryFilters().FirstOrDefaultAsync(device => device.LabelCode == code, ct);

    private static Task<DeviceModel> LoadModel(StaffDb db, Device device, CancellationToken ct) =>
        db.Set<DeviceModel>().SingleAsync(model => model.Id == device.ModelId, ct);
}
