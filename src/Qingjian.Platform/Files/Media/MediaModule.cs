using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Audit;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Settings;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Health;
using Qingjian.Platform.Operations.Schedule;
using Qingjian.Platform.Operations.SettingsPage;

namespace Qingjian.Platform.Files.Media;

/// <summary>Live video through MediaMTX, which is optional.</summary>
internal static class MediaModule
{
    /// <param name="Missing">Why there is no live video, in Chinese; null when there is.</param>
    internal sealed record Availability(string? Missing);

    public static void AddMedia(this IServiceCollection services)
    {
        services
            .AddOptions<MediaOptions>()
            .BindChecked("Media")
            .Validate(options => options.IsValid, "Media:Machine 和 Media:Listen 应为 IP 地址，Media:Port 和 Media:ControlPort 应为端口号。");
        services.AddSetting<MediaOptions>(MediaSettings.Group).AddSingleton<MediaConnection>().AddSingleton<MediaSessions>().AddSingleton<MediaProcess>();
        services.AddScoped<MediaHealth>().AddScoped<IHealthSource, MediaHealth>().AddRecurring<EraseCallRecordings>(TimeSpan.FromMinutes(1));
        services.AddSingleton(all => new MediaServer(
            all.GetRequiredService<IOptions<MediaOptions>>(),
            all.GetRequiredService<MediaConnection>(),
            all.GetRequiredService<MediaProcess>()
        ));
        services.AddScoped(all => new MediaRelay(
            all.GetRequiredService<MediaConnection>(),
            all.GetRequiredService<MediaSessions>(),
            all.GetRequiredService<CallerContext>(),
            all.GetRequiredService<AuditTrail>()
        ));
        if (Background.IsEnabled)
            services.AddHostedService(all => all.GetRequiredService<MediaProcess>());
    }

    public static void MapMedia(this IEndpointRouteBuilder app)
    {
        app.MapGroup("/api").MapGet("/media", Show).Requires(Permission.SignedIn).WithTags("视频服务").WithSummary("查看能否使用实时视频");
        MediaSettings.Map(app.SettingRoutes());
    }

    private static async Task<Ok<Availability>> Show(MediaServer server, CancellationToken ct) =>
        TypedResults.Ok(new Availability(await server.CheckAvailable(ct)));
}
