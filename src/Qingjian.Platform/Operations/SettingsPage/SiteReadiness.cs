using Microsoft.Extensions.Configuration;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Settings;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.Papers.Issuing;
using Qingjian.Platform.Operations.Guide;

namespace Qingjian.Platform.Operations.SettingsPage;

/// <summary>Checks the platform's settings for the opening guide; each check returns null if nothing is lacking. A decision to do without counts as
/// done.</summary>
public sealed class SiteReadiness(SettingsStore settingsStore, IConfiguration configuration, IServiceProvider scope)
{
    public OpeningLack? CheckAddress() =>
        configuration[SiteSettings.AddressKey] is { Length: > 0 }
            ? null
            : CreateLack("没有对外地址", "当事人扫描文书上的核验码无法打开核验页面，企业的密码条上没有网址。", "填写对外地址", "address");

    public async Task<OpeningLack?> CheckMessages(CancellationToken ct) =>
        await SiteSettings.BuildMessagesView(settingsStore, scope.GetRequiredService<PlatformDb>(), configuration, ct) is { Channels: 0, NotUsed: false }
            ? CreateLack("没有消息通道", "超标和逾期只在系统中提醒，不会发到手机或邮箱。", "设置消息通道", "messages")
            : null;

    public async Task<OpeningLack?> CheckFonts(CancellationToken ct) =>
        await FontSettings.BuildView(settingsStore, scope.GetRequiredService<PaperFaces>(), scope.GetRequiredService<IOptions<FontOptions>>(), ct) switch
        {
            var view when view.State.IsDecided() => null,
            { Fault: { } fault } => CreateLack("文书不能生成 PDF", fault, "查看文书字体", "fonts"),
            var view when view.Faces.Where(face => !face.Alike).Select(face => face.Name).ToList() is [_, ..] missing => CreateLack(
                "缺少公文字体",
                $"PDF 文书中的{string.Join("、", missing)}会用其他字体代替。",
                "上传或确认字体",
                "fonts"
            ),
            _ => null,
        };

    /// <param name="form">The form on the settings page that fixes the lack.</param>
    public static OpeningLack CreateLack(string title, string detail, string action, string form) =>
        new(title, detail, action, $"/settings?open={form}", Permission.ManageSettings);
}
