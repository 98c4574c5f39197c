using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Platform.Messaging.Messages;

/// <summary>The protocol of a channel.</summary>
internal enum ChannelKind
{
    /// <summary>邮件: SMTP, in plain text, with STARTTLS, or over TLS at port 465.</summary>
    Email,

    /// <summary>短信: the HTTP interface of a gateway.</summary>
    Sms,

    /// <summary>企业微信群机器人.</summary>
    WeCom,

    /// <summary>钉钉群机器人, signed.</summary>
    DingTalk,

    /// <summary>飞书群机器人, signed.</summary>
    Feishu,

    /// <summary>阿里云短信: fills in a template that is stored with the service.</summary>
    AliyunSms,

    /// <summary>腾讯云短信: fills in a template that is stored with the service.</summary>
    TencentSms,

    /// <summary>企业微信应用消息: to one person.</summary>
    WeComApp,
}

/// <summary>The settings of a channel that are not secret.</summary>
/// <param name="Host">Mail: server.</param>
/// <param name="Port">Mail: port, 1 to 65535.</param>
/// <param name="StartTls">Mail: encrypt after connecting.</param>
/// <param name="UserName">Mail: account; empty for none. Text services with templates: id of the key (AccessKeyId, SecretId). WeCom
/// application: CorpID.</param>
/// <param name="From">Mail: sender's address.</param>
/// <param name="Url">Text messages and robots: address without the secret part; <c>{密钥}</c>, <c>{手机}</c> and <c>{内容}</c> are filled in.
/// Empty for the usual one of a text service with templates.</param>
/// <param name="Body">Text messages: body with the same placeholders; empty for a GET.</param>
/// <param name="ContentType">Text messages: media type of the body; decides how the placeholder values are escaped.</param>
/// <param name="Success">Text messages: text that appears only in a response that accepts the message. A channel cannot be enabled without it; channels stored
/// earlier may lack it.</param>
/// <param name="Final">Text messages: texts that mark a permanent refusal, separated by |, e.g. 空号|黑名单. Such a message is not retried automatically.</param>
/// <param name="Signature">Text messages: the signature that the carriers know the bureau by, without 【】; empty for 清鉴.</param>
/// <param name="Delivered">Text messages: text that appears only in a report of delivery to the telephone; empty when the gateway reports nothing.</param>
/// <param name="Template">Text services with templates: code of the template.</param>
/// <param name="Parameters">Text services with templates: what fills it, as <see cref="TemplateParameters"/> reads it.</param>
/// <param name="Application">Tencent: SdkAppId. WeCom application: AgentId.</param>
/// <param name="LongestVariable">Text services with templates: characters that this account may put into a variable; 0 for the usual limit.</param>
internal sealed record ChannelSettings(
    string Host = "",
    int Port = 25,
    bool StartTls = false,
    string UserName = "",
    string From = "",
    string Url = "",
    string Body = "",
    string ContentType = "application/json",
    string Success = "",
    string Final = "",
    string Signature = "",
    string Delivered = "",
    string Template = "",
    string Parameters = "",
    string Application = "",
    int LongestVariable = 0
);

/// <summary>A channel for messages to the outside, maintained by an administrator.</summary>
internal sealed class MessageChannel : IVersioned
{
    public required string Id { get; init; }
    public long Version { get; set; }
    public ChannelKind Kind { get; init; }
    public required string Name { get; set; }
    public bool Enabled { get; set; }
    public required ChannelSettings Settings { get; set; }

    /// <summary>Password of the mail account, key of the gateway, or the secret part of a robot's address; sealed.</summary>
    [Encrypted("消息通道的密钥", ByBox = true)]
    public string? SealedToken { get; set; }

    /// <summary>Key that a robot's messages are signed with; sealed.</summary>
    [Encrypted("消息通道的密钥", ByBox = true)]
    public string? SealedSigningKey { get; set; }

    /// <summary>Key in the address that a text gateway reports to; sealed. Null until a text channel is saved.</summary>
    [Encrypted("消息通道的密钥", ByBox = true)]
    public string? SealedReceiptKey { get; set; }

    /// <summary>HH:mm Beijing time; null for no quiet hours.</summary>
    public string? QuietFrom { get; set; }
    public string? QuietTo { get; set; }

    /// <summary>Lowest level that does not wait for the end of the quiet hours: yellow, orange, red, or none.</summary>
    public string QuietPasses { get; set; } = "orange";
    public required string ChangedBy { get; set; }
    public DateTimeOffset ChangedAt { get; set; }

    /// <summary>No message is sent before this time; null or past when the channel is free.</summary>
    public DateTimeOffset? FreeAt { get; set; }

    /// <summary>The server that messages are handed to; empty while the address is not a valid URL.</summary>
    public string Host =>
        Kind == ChannelKind.Email ? Settings.Host
        : Uri.TryCreate(Address, UriKind.Absolute, out var url) ? url.Host
        : "";

    /// <summary>Where messages are handed over, unless by mail.</summary>
    public string Address =>
        Settings.Url.Length > 0 ? Settings.Url
        : Kind == ChannelKind.AliyunSms ? AliyunSms.Url
        : Kind == ChannelKind.TencentSms ? TencentSms.Url
        : Kind == ChannelKind.WeComApp ? WeComApp.Url
        : "";

    /// <summary>Whether the new settings would reveal the channel's key to somebody else: another server, a connection that is no longer encrypted, or another
    /// position in the call to a gateway, such as the text of the message.</summary>
    public bool WouldMoveKey(ChannelSettings to) =>
        Kind == ChannelKind.Email
            ? !string.Equals(Settings.Host, to.Host, StringComparison.OrdinalIgnoreCase) || Settings.Port != to.Port || (Settings.StartTls && !to.StartTls)
            : Settings.Url != to.Url || (Kind == ChannelKind.Sms && Settings.Body != to.Body && to.Body.Contains("{密钥}", StringComparison.Ordinal));

    public bool IsRobot => Kind is ChannelKind.WeCom or ChannelKind.DingTalk or ChannelKind.Feishu;

    /// <summary>Whether messages go to telephones.</summary>
    public static bool IsText(ChannelKind kind) => kind is ChannelKind.Sms or ChannelKind.AliyunSms or ChannelKind.TencentSms;

    /// <summary>Whether the template is stored with the service, so that only its variables are sent.</summary>
    public static bool HasTemplate(ChannelKind kind) => kind is ChannelKind.AliyunSms or ChannelKind.TencentSms;

    /// <summary>The minimum time between two messages. WeCom and DingTalk accept 20 a minute, Feishu 100 a minute and 5 a second; above that they block the
    /// robot. A member of WeCom gets 30 a minute from an application; further messages are dropped silently.</summary>
    public static TimeSpan GetMinInterval(ChannelKind kind) =>
        kind switch
        {
            ChannelKind.WeCom or ChannelKind.DingTalk => TimeSpan.FromSeconds(4),
            ChannelKind.WeComApp => TimeSpan.FromSeconds(2),
            ChannelKind.Feishu => TimeSpan.FromMilliseconds(700),
            _ => TimeSpan.Zero,
        };

    /// <summary>What has to be added before the channel can say whether a message arrived; null when nothing.</summary>
    public static string? DescribeMissingSetting(ChannelKind kind, ChannelSettings settings) =>
        kind == ChannelKind.Sms && string.IsNullOrWhiteSpace(settings.Success)
            ? "请填写“成功的标志”：仅在网关接收成功时返回的文字，例如 \"code\":0。否则无法判断是否发送成功。"
            : null;

    public static string DescribeKind(ChannelKind kind) =>
        kind switch
        {
            ChannelKind.Email => "邮件",
            ChannelKind.Sms => "短信",
            ChannelKind.WeCom => "企业微信",
            ChannelKind.DingTalk => "钉钉",
            ChannelKind.AliyunSms => "阿里云短信",
            ChannelKind.TencentSms => "腾讯云短信",
            ChannelKind.WeComApp => "企业微信应用",
            _ => "飞书",
        };
}

/// <summary>Defines who is notified of what over which channel.</summary>
internal sealed class MessageSubscription : IDivisionScoped
{
    public required string Id { get; init; }
    public required string ChannelId { get; init; }

    /// <summary>enterprise, county, city, province, ministry or group.</summary>
    public required string Level { get; init; }

    /// <summary>Prefix of the area that is watched.</summary>
    public required string Division { get; init; }
    public string? EnterpriseId { get; init; }

    /// <summary>The post that subscribed; null for a work group.</summary>
    public string? PostId { get; init; }
    public string? PersonId { get; init; }
    public required string Contact { get; init; }

    /// <summary>Mail address, telephone number or account in WeCom; empty for a robot.</summary>
    public required string Address { get; init; }

    /// <summary>Codes of message kinds; empty for all.</summary>
    public IReadOnlyList<string> Kinds { get; init; } = [];

    /// <summary>The lowest level that is sent; empty for all.</summary>
    public required string LeastLevel { get; init; }
    public DateTimeOffset MadeAt { get; init; }

    /// <summary>Digests of the post's inbox lines at <see cref="SeenAt"/>, between spaces (<see cref="AnnounceWork"/>).</summary>
    public string SeenWork { get; set; } = "";

    /// <summary>When the post's inbox was last looked at; null before the first time.</summary>
    public DateTimeOffset? SeenAt { get; set; }

    public bool WantsKind(string code) => Kinds.Count == 0 || Kinds.Contains(code);

    /// <summary>Whether a notice is for this contact.</summary>
    public bool Wants(OutsideNotice notice) =>
        notice.Division.StartsWith(Division, StringComparison.Ordinal)
        && (EnterpriseId is null || EnterpriseId == notice.EnterpriseId)
        && (
            notice.PostId is { } only ? PostId == only
            : Level == "group" ? !notice.InPerson
            : notice.To.Contains(Level)
        )
        && WantsKind(notice.Kind)
        && (LeastLevel.Length == 0 || notice.Level.Length == 0 || MessageLevel.Rank(notice.Level) >= MessageLevel.Rank(LeastLevel));

    /// <summary>The level of a post, from the length of its area.</summary>
    public static string LevelOf(string division, string? enterpriseId) =>
        enterpriseId is not null
            ? "enterprise"
            : division.Length switch
            {
                0 => "ministry",
                <= 2 => "province",
                <= 4 => "city",
                _ => "county",
            };
}

/// <summary>The text of one kind of message, if an administrator has changed it.</summary>
internal sealed class MessageTemplate : IVersioned
{
    public required string Kind { get; init; }
    public long Version { get; set; }
    public required string Text { get; set; }
    public required string ChangedBy { get; set; }
    public DateTimeOffset ChangedAt { get; set; }
}
