using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Settings;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.SettingsPage;

namespace Qingjian.Platform.Core.Bulk;

/// <summary>Bulk actions (configuration section <c>BulkActions</c>).</summary>
public sealed class BulkOptions
{
    /// <summary>How many of the entities that are approved together are named to be read first; zero names none.</summary>
    public int ReadFirst { get; set; } = 2;
}

/// <summary>批量办理: the check, the bulk action, and its setting on the page 系统设置.</summary>
internal static class BulkModule
{
    private const string Section = "ManyActs";
    private static readonly SettingGroup Group = new("many-acts", "批量审核", Section);

    internal sealed record View(SettingState State, int ReadFirst);

    internal sealed record Choice(long Version, [FormField("随机抽看（项）", Max = 20, Code = "many-acts", Hint = "填 0 表示不抽看。")] int ReadFirst);

    public static void AddMany(this IServiceCollection services)
    {
        services.AddOptions<BulkOptions>().BindChecked(Section);
        services.AddSetting<BulkOptions>(Group).AddSingleton<InnerCalls>().AddSingleton<ActionRoutes>();
    }

    public static void MapMany(this IEndpointRouteBuilder app)
    {
        var many = app.MapGroup("/api/many").WithTags("inbox");
        many.MapPost("/check", CheckBulkAction.Handle).Requires(Permission.SignedIn).WithSummary("批量办理：查看所选事项各能办什么、为什么不能");
        many.MapPost("/take", RunBulkAction.Handle).Requires(Permission.SignedIn).WithSummary("批量办理：对所选事项逐件办理同一个步骤");
        many.MapPost("/sign", RunBulkAction.Handle)
            .Requires(Permission.ReadCases)
            .WithMetadata(Reauthentication.Always)
            .WithSummary("一次签批：验证密码后，对所选事项逐件办理同一个步骤");
        var settings = app.SettingRoutes();
        settings.MapGet("/many-acts", Show).Requires(Permission.ManageSettings).WithSummary("查看批量审核时抽看的件数");
        settings.MapPut("/many-acts", Set).Requires(Permission.ManageSettings).WithSummary("设置批量审核时抽看的件数");
    }

    private static async Task<Ok<View>> Show(SettingsStore settingsStore, IOptions<BulkOptions> options, CancellationToken ct) =>
        TypedResults.Ok(new View(await settingsStore.LoadState(Group, ct), options.Value.ReadFirst));

    private static async Task<Refusal?> Set([Validated] Choice choice, SettingsStore settingsStore, CancellationToken ct)
    {
        var change = new SettingChange(choice.Version, $"随机抽看 {choice.ReadFirst} 件")
        {
            Values = { [$"{Section}:{nameof(BulkOptions.ReadFirst)}"] = $"{choice.ReadFirst}" },
        };
        return await settingsStore.Save(Group, change, ct);
    }
}
