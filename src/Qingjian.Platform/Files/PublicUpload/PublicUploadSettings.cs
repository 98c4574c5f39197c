using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Settings;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.SettingsPage;

namespace Qingjian.Platform.Files.PublicUpload;

/// <summary>What people who are not signed in may upload (configuration section <c>PublicUploads</c>).</summary>
public sealed class PublicUploadOptions
{
    /// <summary>The limit for one address in a Beijing day.</summary>
    public int AddressMegabytes { get; set; } = 300;

    /// <summary>The limit for all addresses together in a day; 0 refuses all files.</summary>
    public int DailyMegabytes { get; set; } = 2000;

    /// <summary>Days for which the files of a declined complaint are kept.</summary>
    public int DeclinedDays { get; set; } = 90;
}

/// <summary>公众上传 on the page 系统设置.</summary>
internal static class PublicUploadSettings
{
    private const string Section = "PublicUploads";
    private const int MaxMegabytes = 1_000_000;
    private static readonly SettingGroup Group = new("public-uploads", "公众上传", Section);

    /// <param name="TodayBytes">Bytes uploaded today.</param>
    /// <param name="HasRoom">Whether the disk has room for public uploads.</param>
    internal sealed record View(SettingState State, int AddressMegabytes, int DailyMegabytes, int DeclinedDays, long TodayBytes, bool HasRoom);

    internal sealed record Choice(
        long Version,
        [FormField("每天总额度（MB）", Max = MaxMegabytes, Code = "public-uploads", Hint = "填 0 表示不接收文件。")] int DailyMegabytes,
        [FormField("每个网络地址每天（MB）", Min = 1, Max = MaxMegabytes, Code = "public-uploads")] int AddressMegabytes,
        [FormField("不予受理后保留（天）", Min = 1, Max = 3650, Code = "public-uploads", Hint = "如在期限内撤销不予受理，文件继续保留。")] int DeclinedDays
    );

    public static void AddPublicUploads(this IServiceCollection services)
    {
        services.AddOptions<PublicUploadOptions>().BindChecked(Section);
        services.AddSetting<PublicUploadOptions>(Group).AddSingleton<PublicUploadBudget>().AddScoped(scope => new PublicUploads(scope));
    }

    public static void Map(IEndpointRouteBuilder app)
    {
        var settings = app.SettingRoutes();
        settings.MapGet("/public-uploads", Show).Requires(Permission.ManageSettings).WithSummary("查看公众上传的额度和保留期限");
        settings.MapPut("/public-uploads", Set).Requires(Permission.ManageSettings).WithSummary("设置公众上传的额度和保留期限");
    }

    private static async Task<Ok<View>> Show(
        SettingsStore settingsStore,
        IOptions<PublicUploadOptions> options,
        PublicUploadBudget budget,
        MainDatabase database,
        CancellationToken ct
    )
    {
        var (state, settings) = (await settingsStore.LoadState(Group, ct), options.Value);
        var room = DiskReserve.HasRoom(database.Folder, 0, DiskReserve.TimesForStrangers);
        return TypedResults.Ok(new View(state, settings.AddressMegabytes, settings.DailyMegabytes, settings.DeclinedDays, await budget.CountToday(ct), room));
    }

    private static async Task<Refusal?> Set([Validated] Choice choice, SettingsStore settingsStore, CancellationToken ct)
    {
        var summary = $"每天共 {choice.DailyMegabytes} MB，每个网络地址 {choice.AddressMegabytes} MB，不予受理的保留 {choice.DeclinedDays} 天";
        var change = new SettingChange(choice.Version, summary)
        {
            Values =
            {
                [$"{Section}:{nameof(PublicUploadOptions.AddressMegabytes)}"] = $"{choice.AddressMegabytes}",
                [$"{Section}:{nameof(PublicUploadOptions.DailyMegabytes)}"] = $"{choice.DailyMegabytes}",
                [$"{Section}:{nameof(PublicUploadOptions.DeclinedDays)}"] = $"{choice.DeclinedDays}",
            },
        };
        return await settingsStore.Save(Group, change, ct);
    }
}
