using System.Net.Mail;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Rules;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Platform.Messaging.Messages;

/// <summary>消息通道: an administrator manages the outgoing channels. Secrets can be written but are never returned.</summary>
internal static class ChannelActions
{
    /// <param name="Version">The version that the page showed; 0 for a new channel.</param>
    /// <param name="Kind">The protocol; a channel cannot change its kind.</param>
    /// <param name="Name">Name shown.</param>
    /// <param name="Enabled">Whether messages leave by it.</param>
    /// <param name="Settings">The settings that are not secret.</param>
    /// <param name="Token">Password, gateway key or the secret part of a robot's address; null keeps the stored value unless the address changes, and empty
    /// removes it.</param>
    /// <param name="SigningKey">Key of a robot's signature; null and empty work as for the token.</param>
    /// <param name="QuietFrom">HH:mm Beijing time, or null.</param>
    /// <param name="QuietTo">HH:mm.</param>
    /// <param name="QuietPasses">yellow, orange, red or none.</param>
    internal sealed record Request(
        long Version,
        ChannelKind Kind,
        string Name,
        bool Enabled,
        ChannelSettings Settings,
        string? Token,
        string? SigningKey,
        string? QuietFrom,
        string? QuietTo,
        string QuietPasses
    );

    /// <param name="Missing">What has to be added before the channel can say whether a message arrived; null when nothing.</param>
    /// <param name="CertificateUntil">Expiry of the certificate that the channel's server presented; null while none was seen.</param>
    /// <param name="Warning">What is wrong with that certificate, or soon will be; null when nothing.</param>
    /// <param name="ReceiptPath">Where the channel's gateway may report deliveries to telephones, relative to the installation's address; null when the channel
    /// has no such path.</param>
    /// <param name="Undelivered">Messages that its gateway took and telephones did not get.</param>
    /// <param name="TooLong">Which variables of its template the service will refuse for their length; null for none.</param>
    internal sealed record View(
        string Id,
        long Version,
        ChannelKind Kind,
        string KindWord,
        string Name,
        bool Enabled,
        ChannelSettings Settings,
        bool HasToken,
        bool HasSigningKey,
        string? QuietFrom,
        string? QuietTo,
        string QuietPasses,
        string ChangedBy,
        DateTimeOffset ChangedAt,
        int Waiting,
        int Dead,
        string? Missing,
        DateTimeOffset? CertificateUntil,
        string? Warning,
        string? ReceiptPath,
        int Undelivered,
        string? TooLong
    );

    /// <param name="KeyDropped">The address changed and a secret was not given again: it is gone.</param>
    /// <param name="TooLong">The channel is saved, but the service will refuse these variables for their length.</param>
    internal sealed record Changed(string Id, long Version, bool KeyDropped = false, string? TooLong = null);

    /// <param name="Count">Messages that are sent again.</param>
    internal sealed record Resent(int Count);

    public static void Map(RouteGroupBuilder channels)
    {
        channels.MapGet("/", List).Requires(Permission.ManageSettings).WithSummary("列出消息通道");
        channels.MapPost("/", Create).Requires(Permission.ManageSettings).WithSummary("新增消息通道");
        channels.MapPut("/{id}", Edit).Requires(Permission.ManageSettings).WithSummary("修改消息通道；地址改变而没有重填的密钥会被清除");
        channels.MapPost("/{id}/resend", Resend).Requires(Permission.ManageSettings).WithSummary("重发通道最近一天失败的消息");
    }

    private static async Task<Ok<List<View>>> List(
        PlatformDb db,
        Certificates certificates,
        SecretBox box,
        IEnumerable<MessageKind> kinds,
        CancellationToken ct
    )
    {
        var states = await db
            .Messages.AsNoTracking()
            .Where(m => m.State != MessageState.Sent && m.State != MessageState.Delivered)
            .GroupBy(m => new { m.ChannelId, m.State })
            .Select(g => new
            {
                g.Key.ChannelId,
                g.Key.State,
                Count = g.Count(),
            })
            .ToListAsync(ct);
        var channels = await db.Channels.AsNoTracking().OrderBy(c => c.Name).ToListAsync(ct);
        return TypedResults.Ok(
            channels.ConvertAll(c => new View(
                c.Id,
                c.Version,
                c.Kind,
                MessageChannel.DescribeKind(c.Kind),
                c.Name,
                c.Enabled,
                c.Settings,
                c.SealedToken is not null,
                c.SealedSigningKey is not null,
                c.QuietFrom,
                c.QuietTo,
                c.QuietPasses,
                c.ChangedBy,
                c.ChangedAt,
                Count(c, MessageState.Waiting, MessageState.Held, MessageState.Retrying),
                Count(c, MessageState.Dead),
                MessageChannel.DescribeMissingSetting(c.Kind, c.Settings),
                certificates.Find(c.Host)?.Until,
                certificates.DescribeWarning(c.Host),
                Receipts.PathOf(c, box),
                Count(c, MessageState.Undelivered),
                TemplateParameters.DescribeOverlong(c.Kind, c.Settings, kinds)
            ))
        );

        int Count(MessageChannel channel, params MessageState[] of) =>
            states.Where(each => each.ChannelId == channel.Id && of.Contains(each.State)).Sum(each => each.Count);
    }

    private static async Task<Outcome<Changed>> Create(Request request, PlatformDb db, SecretBox box, IEnumerable<MessageKind> kinds, CancellationToken ct)
    {
        if (ValidateChannel(request) is { } why)
            return why;
        var tooLong = TemplateParameters.DescribeOverlong(request.Kind, request.Settings, kinds);
        if (VariableLengthRule.CheckNow(tooLong) is { } lengthRefusal)
            return lengthRefusal;
        var channel = new MessageChannel
        {
            Id = NewId.Make(),
            Kind = request.Kind,
            Name = "",
            Settings = request.Settings,
            ChangedBy = "",
        };
        db.Channels.Add(channel);
        return await Write(channel, request, db, box, tooLong, "message.channel.create", "新增消息通道", ct);
    }

    private static async Task<Outcome<Changed>> Edit(
        [ById<PlatformDb>] MessageChannel channel,
        Request request,
        PlatformDb db,
        SecretBox box,
        IEnumerable<MessageKind> kinds,
        CancellationToken ct
    )
    {
        if (request.Kind != channel.Kind)
            return Refusal.OfField("channel-kind", "kind", "通道的类别不能修改，请停用后另建通道。");
        if (ValidateChannel(request) is { } why)
            return why;
        var tooLong = TemplateParameters.DescribeOverlong(request.Kind, request.Settings, kinds);
        // A channel that is already stored with overlong variables can still be switched off or given a new key.
        if (tooLong != TemplateParameters.DescribeOverlong(channel.Kind, channel.Settings, kinds) && VariableLengthRule.CheckNow(tooLong) is { } lengthRefusal)
            return lengthRefusal;
        db.Entry(channel).Property(c => c.Version).OriginalValue = request.Version;
        return await Write(channel, request, db, box, tooLong, "message.channel.edit", "修改消息通道", ct);
    }

    private static async Task<Outcome<Changed>> Write(
        MessageChannel channel,
        Request request,
        PlatformDb db,
        SecretBox box,
        string? tooLong,
        string kind,
        string title,
        CancellationToken ct
    )
    {
        // Makers hand out one address with the key inside; it may be pasted into either field.
        var pasted = Uri.IsWellFormedUriString(request.Token, UriKind.Absolute) ? request.Token! : request.Settings.Url;
        var (url, key) = RobotAddress.Split(channel.Kind, pasted);
        if (key is not null)
            request = request with { Token = key, Settings = request.Settings with { Url = url } };
        // Whoever changes where a key is sent must enter the key again; otherwise he could have it sent to himself.
        var keyDropped = false;
        if (channel.WouldMoveKey(request.Settings))
        {
            keyDropped = (channel.SealedToken is not null && request.Token is null) || (channel.SealedSigningKey is not null && request.SigningKey is null);
            (channel.SealedToken, channel.SealedSigningKey) = (null, null);
        }
        (channel.Name, channel.Enabled, channel.Settings) = (request.Name.Trim(), request.Enabled, request.Settings);
        // The fault that paused the channel may be fixed now.
        channel.FreeAt = null;
        (channel.QuietFrom, channel.QuietTo, channel.QuietPasses) = (
            UserInput.Optional(request.QuietFrom),
            UserInput.Optional(request.QuietTo),
            request.QuietPasses
        );
        if (request.Token is { } token)
            channel.SealedToken = token.Length > 0 ? box.Seal(token) : null;
        if (request.SigningKey is { } signing)
            channel.SealedSigningKey = signing.Length > 0 ? box.Seal(signing) : null;
        if (MessageChannel.IsText(channel.Kind) && Receipts.PathOf(channel, box) is null)
            channel.SealedReceiptKey = box.Seal(Receipts.NewKey());
        (channel.ChangedBy, channel.ChangedAt) = (db.Caller.Name, db.Now);
        var audit = new AuditRecord(kind, "message-channel", channel.Id, $"{title}“{channel.Name}”（{MessageChannel.DescribeKind(channel.Kind)}）");
        await db.Commit(audit with { Reason = keyDropped ? "地址改变，原来的密钥已清除" : null }, ct);
        return new Changed(channel.Id, channel.Version, keyDropped, tooLong);
    }

    // Resends all of a channel's recently failed messages, for use after its fault is fixed.
    [Signals("messages")]
    private static async Task<Outcome<Resent>> Resend(string id, PlatformDb db, IEnumerable<MessageKind> kinds, CancellationToken ct)
    {
        if (await db.Channels.AsNoTracking().FirstOrDefaultAsync(c => c.Id == id, ct) is not { } channel)
            return Refusal.NotFound;
        var since = db.Now - TimeSpan.FromDays(1);
        var dead = await db.Messages.Where(m => m.ChannelId == id && m.State == MessageState.Dead && !m.Test && m.MadeAt > since).ToListAsync(ct);
        if (dead.Count == 0)
            return Refusal.Of("nothing-dead", "该通道最近一天没有发送失败的消息。更早的消息请在发送记录中逐条重发。");
        foreach (var message in dead)
        {
            TemplateParameters.Refill(message, channel, kinds);
            (message.State, message.Attempts, message.NextAt) = (MessageState.Waiting, 0, db.Now);
        }
        await db.Commit(new AuditRecord("message.resend-all", "message-channel", id, $"重发“{channel.Name}”最近一天发送失败的消息{dead.Count}条"), ct);
        return new Resent(dead.Count);
    }

    /// <summary>Validates a channel without side effects; null when it can be saved.</summary>
    internal static Refusal? ValidateChannel(Request request)
    {
        var settings = request.Settings;
        if (request.Name.Trim().Length is 0 or > 50)
            return Refusal.OfField("channel-name", "name", "请填写通道名称，不超过50个字。");
        if (request.QuietPasses is not ("yellow" or "orange" or "red" or "none"))
            return Refusal.OfField("channel-passes", "quietPasses", "请选择静默时段仍然发送的级别。");
        if (UserInput.Optional(request.QuietFrom) is null != (UserInput.Optional(request.QuietTo) is null))
            return Refusal.OfField("channel-quiet", "quietTo", "静默时段的起止时间须一起填写，或都不填。");
        if (
            UserInput.Optional(request.QuietFrom) is not null
            && (QuietHours.ParseTime(request.QuietFrom) is null || QuietHours.ParseTime(request.QuietTo) is null)
        )
            return Refusal.OfField("channel-quiet", "quietFrom", "静默时段请按 22:00 的格式填写。");
        if (request.Kind == ChannelKind.Email)
        {
            if (settings.Host.Trim().Length == 0)
                return Refusal.OfField("channel-host", "settings.host", "请填写邮件服务器，例如 smtp.example.gov.cn。");
            if (settings.Port is < 1 or > 65535)
                return Refusal.OfField("channel-port", "settings.port", "端口须在1到65535之间。");
            return MailAddress.TryCreate(settings.From, out _) ? null : Refusal.OfField("channel-from", "settings.from", "请填写发件人邮箱。");
        }
        if (MessageChannel.HasTemplate(request.Kind) && ValidateTemplate(request.Kind, settings) is { } why)
            return why;
        if (request.Kind == ChannelKind.WeComApp && ValidateApplication(settings) is { } refusal)
            return refusal;
        if ((MessageChannel.HasTemplate(request.Kind) || request.Kind == ChannelKind.WeComApp) && settings.Url.Length == 0)
            return null;
        if (!Uri.TryCreate(settings.Url, UriKind.Absolute, out var url) || url.Scheme is not ("http" or "https"))
            return Refusal.OfField("channel-url", "settings.url", "请填写以 https:// 或 http:// 开头的地址。");
        if (RobotAddress.LacksKey(request.Kind, settings.Url))
            return Refusal.OfField("channel-robot", "settings.url", "请将机器人的地址完整粘贴进来，密钥会自动取出封存。");
        if (request.Kind != ChannelKind.Sms)
            return null;
        if (settings.Signature.Length > 20 || settings.Signature.AsSpan().ContainsAny('【', '】'))
            return Refusal.OfField("channel-signature", "settings.signature", "短信签名不超过20个字，无需写【】。");
        if (
            !(settings.Url + settings.Body).Contains("{手机}", StringComparison.Ordinal)
            || !(settings.Url + settings.Body).Contains("{内容}", StringComparison.Ordinal)
        )
            return Refusal.OfField("channel-places", "settings.body", "地址或正文中须有{手机}和{内容}，发送时填入。");
        if (settings.Body.Length > 0 && GatewayCall.ParseContentType(settings.ContentType) is null)
            return Refusal.OfField("channel-type", "settings.contentType", "请填写正文类型，例如 application/json；字符集只能是 utf-8 或 gbk。");
        return request.Enabled && MessageChannel.DescribeMissingSetting(request.Kind, settings) is { } missing
            ? Refusal.OfField("channel-success", "settings.success", missing)
            : null;
    }

    private static Refusal? ValidateApplication(ChannelSettings settings) =>
        settings.UserName.Trim().Length == 0 ? Refusal.OfField("channel-account", "settings.userName", "请填写企业 ID，在企业微信管理后台的“我的企业”中。")
        : !long.TryParse(settings.Application, out _) ? Refusal.OfField("channel-application", "settings.application", "请填写应用的 AgentId（数字）。")
        : null;

    private static Refusal? ValidateTemplate(ChannelKind kind, ChannelSettings settings)
    {
        if (settings.UserName.Trim().Length == 0)
            return Refusal.OfField("channel-account", "settings.userName", kind == ChannelKind.AliyunSms ? "请填写 AccessKey ID。" : "请填写 SecretId。");
        if (settings.Signature.Trim().Length is 0 or > 20 || settings.Signature.AsSpan().ContainsAny('【', '】'))
            return Refusal.OfField("channel-signature", "settings.signature", "请填写审核通过的短信签名，不超过20个字，无需写【】。");
        if (settings.Template.Trim().Length == 0)
            return Refusal.OfField("channel-template", "settings.template", "请填写审核通过的模板编号。");
        if (kind == ChannelKind.TencentSms && settings.Application.Trim().Length == 0)
            return Refusal.OfField("channel-application", "settings.application", "请填写应用编号（SdkAppId），在腾讯云短信的“应用管理”中。");
        if (settings.LongestVariable is < 0 or > 500)
            return Refusal.OfField("channel-parameters", "settings.longestVariable", "变量字数上限应在1到500之间，如无另行约定，无需填写。");
        return TemplateParameters.Validate(settings.Parameters, named: kind == ChannelKind.AliyunSms);
    }

    private static readonly Rule<string?> VariableLengthRule = new("channel-length", "模板变量不超过服务商的字数限制", "", string? (tooLong) => tooLong)
    {
        Field = "settings.parameters",
    };
}
