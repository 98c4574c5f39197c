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
    private const int MaxMegabytes = 1_000_000,
        MaxDays = 3650;
    private static readonly SettingGroup Group = new("public-uploads", "公众上传", Section);

    /// <param name="TodayBytes">Bytes uploaded today.</param>
    /// <param name="HasRoom">Whether the disk has room for public uploads.</param>
    internal sealed record View(SettingState State, int AddressMegabytes, int DailyMegabytes, int DeclinedDays, long TodayBytes, bool HasRoom);

    internal sealed record Choice(long Version, int AddressMegabytes, int DailyMegabytes, int DeclinedDays);

    public static void AddPublicUploads(this IServiceCollection services)
    {
        services.AddOptions<PublicUploadOptions>().BindConfiguration(Section);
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

    private static async Task<Refusal?> Set(Choice choice, SettingsStore settingsStore, CancellationToken ct)
    {
        if (choice.DailyMegabytes is < 0 or > MaxMegabytes)
            return Refusal.OfField("public-uploads", "dailyMegabytes", $"请填写 0 至 {MaxMegabytes} 之间的整数；填 0 表示不收文件。");
        if (choice.AddressMegabytes is < 1 or > MaxMegabytes)
            return Refusal.OfField("public-uploads", "addressMegabytes", $"请填写 1 至 {MaxMegabytes} 之间的整数。");
        if (choice.DeclinedDays is < 1 or > MaxDays)
            return Refusal.OfField("public-uploads", "declinedDays", $"请填写 1 至 {MaxDays} 之间的天数。");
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
