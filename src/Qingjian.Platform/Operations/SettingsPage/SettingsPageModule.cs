using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Settings;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.Papers.Issuing;

namespace Qingjian.Platform.Operations.SettingsPage;

/// <summary>The forms of 系统设置 that belong to the platform infrastructure. Other modules add theirs beside their options.</summary>
public static class SettingsPageModule
{
    /// <summary>The route group for the endpoints of all settings forms.</summary>
    public static RouteGroupBuilder SettingRoutes(this IEndpointRouteBuilder app) => app.MapGroup("/api/settings").WithTags("系统设置").ForWholeInstallation();

    internal static IServiceCollection AddSettingsPage(this IServiceCollection services)
    {
        services.AddOptions<FontOptions>().BindChecked("Fonts");
        return services
            .AddSetting(SiteSettings.Address)
            .AddSetting(SiteSettings.NoChannel)
            .AddSetting<FontOptions>(FontSettings.Group)
            .AddScoped<SiteReadiness>();
    }

    internal static void MapSettingsPage(this IEndpointRouteBuilder app)
    {
        SiteSettings.Map(app.SettingRoutes());
        FontSettings.Map(app.SettingRoutes());
    }
}
