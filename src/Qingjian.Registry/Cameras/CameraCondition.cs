using System.Net;

namespace Qingjian.Registry.Cameras;

internal enum CameraCondition
{
    [Label("未接入", Tone.Paused)]
    Unconnected,

    [Label("待检查", Tone.Blue)]
    Unchecked,

    [Label("有应答", Tone.Good)]
    Answering,

    [Label("需要账号", Tone.Near)]
    NeedsAccount,

    [Label("无应答", Tone.Bad)]
    Silent,

    [Label("画面异常", Tone.Bad)]
    BadPicture,
}

/// <summary>Describes the condition of a camera, in the same words for every page.</summary>
internal static class CameraConditions
{
    /// <summary>Returns the condition, its detail and the time at which the fault began, which is null without a fault.</summary>
    public static (CameraCondition Condition, string Detail, DateTimeOffset? Since) Evaluate(
        Camera camera,
        CameraState? state,
        CameraHealth? health,
        CameraOptions options
    )
    {
        if ((camera.Address ?? camera.Snapshot) is not { } address)
            return (CameraCondition.Unconnected, "档案中未填写播放地址或截图地址", null);
        if (state is null)
            return IPAddress.TryParse(new Uri(address).IdnHost, out var host) && options.Allows(host)
                ? (CameraCondition.Unchecked, "5 分钟内自动检查", null)
                : (CameraCondition.Unconnected, CameraLine.ForeignAddressMessage + (host is null && options.Networks.Length > 0 ? "，或尚未检查" : ""), null);
        if (health is not null && health.Stamp != camera.Stamp)
            return (CameraCondition.Unchecked, "地址、账号或证书已修改，5 分钟内自动检查", null);
        if (CameraLine.WantsAccount(state.Fault))
            return (CameraCondition.NeedsAccount, camera.LoginOutdated ? "地址已修改，原来的密码不会发往新地址，请重新设置账号" : state.Fault, state.Since);
        if (state.Fault.Length > 0)
            return (CameraCondition.Silent, state.Fault, state.Since);
        if (health is { Confirmed: true })
            return (CameraCondition.BadPicture, $"{health.Seen.InChinese()}，请检查镜头和设备", health.SeenSince);
        var remark = health is { PictureFault.Length: > 0 } ? $"画面未检查：{health.PictureFault}" : "";
        return (CameraCondition.Answering, DescribeUnplayable(health?.Codec, health?.Reordered == true, offer: null) ?? remark, null);
    }

    /// <summary>Why a browser cannot play a stream; null when it can, or the codec is not known.</summary>
    /// <param name="offer">The SDP offer of one browser; null to judge for browsers in general.</param>
    public static string? DescribeUnplayable(string? codec, bool reordered, string? offer)
    {
        const string changeAdvice = "请在摄像机或视频平台上改为 H.264，或改填 H.264 子码流的地址";
        var offered = offer?.Contains($" {codec}/90000", StringComparison.OrdinalIgnoreCase);
        return codec switch
        {
            null => null,
            "H265" when offered != true => $"视频编码是 H.265，{(offer is null ? "多数" : "该")}浏览器不能播放。{changeAdvice}；截图和录像不受影响",
            not ("H264" or "H265" or "VP8" or "VP9" or "AV1") => $"视频编码是 {codec}，浏览器不能播放。{changeAdvice}",
            _ when offered == false => $"该浏览器不能播放 {codec} 视频，请换用较新的浏览器",
            _ when reordered => "视频流含有 B 帧，浏览器不能实时播放。请在摄像机上关闭 B 帧（编码复杂度选“低”），再点击“立即检查”",
            _ => null,
        };
    }
}
