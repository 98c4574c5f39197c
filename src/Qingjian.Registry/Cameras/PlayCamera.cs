using Qingjian.Platform.Core.Audit;
using Qingjian.Platform.Files.Media;

namespace Qingjian.Registry.Cameras;

/// <summary>Shows officers what a camera of their area sees now, as video or as one picture. Each look is audited.</summary>
internal static class PlayCamera
{
    /// <param name="Picture">The picture as a data URL.</param>
    internal sealed record CurrentPicture(string Picture, DateTimeOffset At);

    public static void Map(RouteGroupBuilder cameras)
    {
        cameras.MapPost("/{id}/watch", Watch).Requires(Permission.ReadDuty).WithSummary("观看摄像机的实时画面");
        cameras.MapPost("/{id}/picture", TakePicture).Requires(Permission.ReadDuty).WithSummary("取摄像机的当前图片");
    }

    private static async Task<Outcome<MediaAnswer>> Watch(
        string id,
        MediaOffer offer,
        RegistryDb db,
        FindCameras find,
        CameraLine line,
        RecordCameras streams,
        MediaServer media,
        MediaRelay relay,
        CancellationToken ct
    )
    {
        if (await find.FindById(id, ct) is not { } camera)
            return Refusal.NotFound;
        // A renewal needs only the permission, and the relay itself reports a missing media server.
        if (offer.Sdp is not null && await media.CheckAvailable(ct) is null && await Prepare() is { } why)
            return why;
        return await relay.Watch(camera.Path, offer, new AuditRecord("camera.play", "camera", id, $"观看摄像机“{camera.Name}”"), ct);

        async Task<Refusal?> Prepare()
        {
            if (camera.Stream is not { } address)
                return Refusal.Of("camera-no-stream", "页面内只能播放以 rtsp:// 开头的地址。请向视频平台索取该路的 rtsp 地址，填入档案的“播放地址”。");
            var probe = await line.Probe(address, find.FindLogin(camera, address), ct);
            if (probe.Fault.Length > 0)
                return Refuse(probe.Fault);
            var stamp = camera.Stamp;
            var reordered = await db.CameraHealths.AnyAsync(health => health.Id == id && health.Stamp == stamp && health.Reordered, ct);
            if (CameraConditions.DescribeUnplayable(probe.Codec, reordered, offer.Sdp) is { } unplayable)
                return Refusal.Of("camera-codec", unplayable + "。");
            try
            {
                return await streams.Pull(camera, isKnown: false, ct) ? null : Refuse(CameraLine.ForeignAddressMessage);
            }
            catch (MediaServerException fault)
            {
                return Refusal.Of("camera-fault", fault.Message);
            }
        }
    }

    private static async Task<Outcome<CurrentPicture>> TakePicture(
        string id,
        FindCameras find,
        CameraStills stills,
        AuditTrail auditTrail,
        TimeProvider clock,
        CancellationToken ct
    )
    {
        if (await find.FindById(id, ct) is not { } camera)
            return Refusal.NotFound;
        if (camera.PictureAddress is not { } address)
            return Refusal.Of("camera-no-picture", "请先在企业档案中填写截图地址，或以 rtsp:// 开头的播放地址。");
        var still = await stills.Take(camera, address, ct);
        if (still.Fault.Length > 0)
            return Refuse(still.Fault);
        await auditTrail.Record(new AuditRecord("camera.look", "camera", id, $"查看摄像机“{camera.Name}”的当前图片"), ct);
        return new CurrentPicture(
            $"data:image/{(still.Picture[0] == 0xFF ? "jpeg" : "png")};base64,{Convert.ToBase64String(still.Picture)}",
            clock.GetUtcNow()
        );
    }

    private static Refusal Refuse(string fault) =>
        CameraLine.WantsAccount(fault) ? Refusal.Of("camera-needs-account", $"{fault}。请监控中心在“视频监控”中设置账号。")
        : CameraLine.WantsTrust(fault) ? Refusal.Of("camera-fault", $"{fault}。请监控中心在“视频监控”中点击“信任证书”。")
        : fault == StreamFrames.NoLogin ? Refusal.Of("camera-fault", $"{fault}。")
        : fault == CameraLine.ForeignAddressMessage ? Refusal.Of("camera-foreign", $"{fault}。请系统管理员在“系统设置 › 摄像机”中加入其网段。")
        : Refusal.Of("camera-fault", $"无法获取画面：{fault}。请核对地址，或联系运维单位。");
}
