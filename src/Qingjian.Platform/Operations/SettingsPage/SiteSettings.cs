using Microsoft.Extensions.Configuration;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Settings;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Operations.SettingsPage;

/// <summary>The settings of a single value: the public address, and doing without message channels.</summary>
internal static class SiteSettings
{
    public const string AddressKey = "Site:PublicAddress",
        NoChannelKey = "Messages:NotUsed";
    private const int LongestAddress = 120;

    public static readonly SettingGroup Address = new("public-address", "对外地址", AddressKey),
        NoChannel = new("messages", "消息通道", NoChannelKey);

    /// <param name="Address">Empty while there is none.</param>
    internal sealed record AddressView(SettingState State, string Address);

    internal sealed record NewAddress(
        long Version,
        [FormField(
            "对外地址",
            Optional = true,
            MaxLength = LongestAddress,
            Hint = "企业和群众在自己的手机上能打开的网址。保存后请用手机试一次。",
            Example = "例如 https://sthjj.example.gov.cn"
        )]
            string Address
    );

    /// <param name="Channels">How many are in use.</param>
    /// <param name="NotUsed">The bureau has said that it needs none.</param>
    internal sealed record MessagesView(SettingState State, int Channels, bool NotUsed);

    internal sealed record NewMessages(long Version, bool NotUsed);

    public static void Map(RouteGroupBuilder settings)
    {
        settings.MapGet("/public-address", ShowAddress).Requires(Permission.ManageSettings).WithSummary("查看对外地址");
        settings.MapPut("/public-address", SetAddress).Requires(Permission.ManageSettings).WithMetadata(Reauthentication.ByPolicy).WithSummary("设置对外地址");
        settings.MapGet("/messages", ShowMessages).Requires(Permission.ManageSettings).WithSummary("查看是否使用消息通道");
        settings.MapPut("/messages", SetMessages).Requires(Permission.ManageSettings).WithSummary("登记暂不使用消息通道");
    }

    public static async Task<MessagesView> BuildMessagesView(SettingsStore settingsStore, PlatformDb db, IConfiguration configuration, CancellationToken ct) =>
        new(
            await settingsStore.LoadState(NoChannel, ct),
            await db.Channels.CountAsync(channel => channel.Enabled, ct),
            configuration.GetValue<bool>(NoChannelKey)
        );

    private static async Task<Ok<AddressView>> ShowAddress(SettingsStore settingsStore, IConfiguration configuration, CancellationToken ct) =>
        TypedResults.Ok(new AddressView(await settingsStore.LoadState(Address, ct), configuration[AddressKey] ?? ""));

    private static async Task<Refusal?> SetAddress(NewAddress request, SettingsStore settingsStore, CancellationToken ct)
    {
        var typed = UserInput.Text(request.Address).Replace('：', ':').Replace('／', '/').Replace('。', '.');
        if (typed.Length == 0)
            return await settingsStore.Save(Address, new(request.Version, "不设置"), ct);
        if (
            typed.Length > LongestAddress
            || !Uri.TryCreate(typed, UriKind.Absolute, out var uri)
            || uri.Scheme != Uri.UriSchemeHttps
            || uri.UserInfo.Length > 0
        )
            return RefuseAddress("请填写以 https:// 开头的网址，例如 https://sthjj.example.gov.cn。");
        if (uri.IsLoopback || uri.Host is "0.0.0.0" or "[::]")
            return RefuseAddress("该地址仅服务器本机可访问。请填写企业和群众在自己的手机上能打开的网址。");
        // An address copied from the public site includes that page's path.
        if (uri.AbsolutePath != "/" && !new PathString(uri.AbsolutePath).StartsWithSegments("/public", StringComparison.Ordinal))
            return RefuseAddress($"系统不能放在网站的子目录下。请只填到域名和端口，例如 {uri.GetLeftPart(UriPartial.Authority)}。");
        var address = uri.GetLeftPart(UriPartial.Authority);
        return await settingsStore.Save(Address, new(request.Version, address) { Values = { [AddressKey] = address } }, ct);

        static Refusal RefuseAddress(string why) => Refusal.OfField("public-address", "address", why);
    }

    private static async Task<Ok<MessagesView>> ShowMessages(SettingsStore settingsStore, PlatformDb db, IConfiguration configuration, CancellationToken ct) =>
        TypedResults.Ok(await BuildMessagesView(settingsStore, db, configuration, ct));

    private static Task<Refusal?> SetMessages(NewMessages request, SettingsStore settingsStore, CancellationToken ct) =>
        settingsStore.Save(
            NoChannel,
            new(request.Version, request.NotUsed ? "暂不使用" : "需要使用") { Values = { [NoChannelKey] = $"{request.NotUsed}" } },
            ct
        );
}
