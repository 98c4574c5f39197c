using Qingjian.Platform.Core.Settings;
using Qingjian.Platform.Operations.SettingsPage;

namespace Qingjian.Registry.Cameras;

/// <summary>摄像机 on the page 系统设置: the networks that may be called, and how much disk recordings may take.</summary>
internal static class CameraSettings
{
    public static readonly SettingGroup Group = new(
        "cameras",
        "摄像机",
        "Cameras:Networks",
        "Cameras:BufferHours",
        "Cameras:BufferGigabytes",
        "Cameras:ClipGigabytes"
    );

    internal sealed record View(SettingState State, string Networks, int BufferHours, int BufferGigabytes, int ClipGigabytes);

    internal sealed record Choice(
        long Version,
        [FormField(
            "摄像机和视频平台的网段",
            MaxLength = 4000,
            Optional = true,
            Hint = "例如 10.20.0.0/16,10.5.0.7。只填摄像机和视频平台的地址，不含办公电脑。"
        )]
            string Networks,
        [FormField("循环录像保存小时数", Min = 2, Max = 720, Hint = "日均值在次日判定，企业也常在次日才标记，建议不少于 36 小时。")] int BufferHours,
        [FormField("循环录像最多占用（GB）", Min = 1, Max = 100_000, Hint = "一路 512 kbps 的子码流，36 小时约 8 GB。写满后优先删除最早的录像。")]
            int BufferGigabytes,
        [FormField("自动留存的限额（GB）", Max = 100_000, Hint = "留存的录像是证据，不会删除，并且进入备份。人工留存不受此限。")] int ClipGigabytes
    );

    public static void Map(IEndpointRouteBuilder app)
    {
        var settings = app.SettingRoutes();
        settings.MapGet("/cameras", Show).Requires(Permission.ManageSettings).WithSummary("查看摄像机网段和录像空间");
        settings.MapPut("/cameras", Set).Requires(Permission.ManageSettings).WithSummary("设置摄像机网段和录像空间");
    }

    private static async Task<Ok<View>> Show(SettingsStore settingsStore, IOptions<CameraOptions> options, CancellationToken ct)
    {
        var state = await settingsStore.LoadState(Group, ct);
        var current = options.Value;
        return TypedResults.Ok(new View(state, current.Networks, current.BufferHours, current.BufferGigabytes, current.ClipGigabytes));
    }

    private static async Task<Refusal?> Set([Validated] Choice choice, SettingsStore settingsStore, HttpContext http, CancellationToken ct)
    {
        var parts = choice.Networks.Split([',', '，', '、', ';', '；', ' ', '\n'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        if (Array.Find(parts, part => Networks.ParseNetwork(part) is not { } network || Networks.IsInner(network.BaseAddress)) is { } invalidPart)
            return Refusal.OfField(
                "camera-networks",
                "networks",
                $"“{invalidPart}”无效。请填写地址（10.5.0.7）或网段（10.20.0.0/16），不能填写域名和本机地址。"
            );
        // Enterprises type the addresses of their cameras, and must not have the server call the computers of the office.
        if (
            http.Connection.RemoteIpAddress is { } callerAddress
            && Array.Find(parts, part => Networks.ParseNetwork(part)!.Value.Contains(callerAddress)) is { } officeNetwork
        )
            return Refusal.OfField(
                "camera-networks",
                "networks",
                $"“{officeNetwork}”包含您当前使用的办公电脑（{callerAddress}）。请缩小网段，或逐个填写摄像机的地址。"
            );
        var networks = string.Join(',', parts);
        var summary =
            $"网段 {(parts.Length == 0 ? "无" : networks)}；循环录像 {choice.BufferHours} 小时、{choice.BufferGigabytes} GB；自动留存 {choice.ClipGigabytes} GB";
        var change = new SettingChange(choice.Version, summary);
        change.Values["Cameras:Networks"] = networks;
        change.Values["Cameras:BufferHours"] = $"{choice.BufferHours}";
        change.Values["Cameras:BufferGigabytes"] = $"{choice.BufferGigabytes}";
        change.Values["Cameras:ClipGigabytes"] = $"{choice.ClipGigabytes}";
        return await settingsStore.Save(Group, change, ct);
    }
}
