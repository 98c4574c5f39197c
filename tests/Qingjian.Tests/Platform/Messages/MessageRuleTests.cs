using Qingjian.Platform.Messaging.Messages;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Messages;

public sealed class MessageRuleTests
{
    private static readonly TimeSpan Beijing = TimeSpan.FromHours(8);

    [Theory]
    [InlineData("22:00", "07:00", 18, 23, 30, "blue", 19, 7)]
    [InlineData("22:00", "07:00", 18, 6, 59, "yellow", 18, 7)]
    [InlineData("12:00", "14:00", 18, 12, 0, "", 18, 14)]
    public void A_message_of_the_quiet_hours_waits_for_their_end(
        string from,
        string to,
        int day,
        int hour,
        int minute,
        string level,
        int leaveDay,
        int leaveHour
    ) =>
        QuietHours
            .GetSendTime(new(2026, 11, day, hour, minute, 0, Beijing), Channel(from, to), level)
            .ShouldBe(new DateTimeOffset(2026, 11, leaveDay, leaveHour, 0, 0, Beijing));

    [Theory]
    [InlineData("22:00", "07:00", 7, 0, "blue")]
    [InlineData("22:00", "07:00", 21, 59, "blue")]
    [InlineData("22:00", "07:00", 23, 0, "orange")]
    [InlineData("22:00", "07:00", 23, 0, "red")]
    [InlineData(null, null, 23, 0, "blue")]
    public void Outside_the_quiet_hours_and_at_a_passing_level_it_leaves_at_once(string? from, string? to, int hour, int minute, string level)
    {
        var at = new DateTimeOffset(2026, 11, 18, hour, minute, 0, Beijing);
        QuietHours.GetSendTime(at, Channel(from, to), level).ShouldBe(at);
    }

    [Fact]
    public void A_failed_attempt_waits_longer_each_time_and_ends_dead()
    {
        var now = new DateTimeOffset(2026, 11, 18, 10, 0, 0, Beijing);
        var channel = Channel(null, null);
        var message = PlaceMessages.CreateMessage(channel, "值班员", "", new("order.issued", "blue", "督〔2026〕00001号", "611002", null, []), "文", now, null);
        int[] waits = [30, 120];
        List<TimeSpan?> next = [];
        for (var attempt = 0; attempt < 3; attempt++)
        {
            SendMessages.Settle(message, channel, new("没有答复"), now, waits);
            next.Add(message.NextAt - now);
        }
        next.ShouldBe([TimeSpan.FromSeconds(30), TimeSpan.FromSeconds(120), null]);
        message.State.ShouldBe(MessageState.Dead);
    }

    [Theory]
    [InlineData("application/json; charset=utf-8", "\\u4E00 \\u003C\\u0026\\u002B")]
    [InlineData("application/x-www-form-urlencoded", "%E4%B8%80%20%3C%26%2B")]
    [InlineData("application/x-www-form-urlencoded; charset=GBK", "%D2%BB%20%3C%26%2B")]
    [InlineData("text/xml", "一 &lt;&amp;+")]
    [InlineData("application/soap+xml; charset=\"utf-8\"", "一 &lt;&amp;+")]
    [InlineData("text/plain", "一 <&+")]
    public async Task A_text_message_is_escaped_as_its_media_type_asks(string type, string written)
    {
        var notice = new OutsideNotice("order.issued", "blue", "1", "611002", null, []);
        var message = PlaceMessages.CreateMessage(Channel(null, null), "值班员", "13800000000", notice, "一 <&+", default, null);
        using var call = GatewayCall.BuildRequest(new(Url: "http://127.0.0.1/?to={手机}", Body: "{内容}", ContentType: type), "", message);
        EncodedText.Read(await call.Content!.ReadAsByteArrayAsync()).ShouldBe(written);
        call.Content.Headers.ContentType!.MediaType.ShouldBe(type.Split(';')[0]);
        call.RequestUri!.Query.ShouldBe("?to=13800000000");
    }

    [Fact]
    public void Words_have_no_place_for_the_matter()
    {
        MessageText
            .Fill(
                MessageText.DefaultTemplate,
                new("order.issued", "督办单下发"),
                new("order.issued", "yellow", "督〔2026〕00001号", "611002", "e", []),
                new(2026, 11, 18, 10, 5, 0, Beijing)
            )
            .ShouldBe("【清鉴】督办单下发（黄色）督〔2026〕00001号，11月18日10:05。请登录平台查看办理。");
        MessageText.Check("{企业}超标，请登录查看").Try(out _, out var why).ShouldBeFalse();
        why.Code.ShouldBe("template-place");
        MessageText.Check("{编号}已下发").Try(out _, out why).ShouldBeFalse();
        why.Code.ShouldBe("template-sign-in");
    }

    [Theory]
    [InlineData(nameof(ChannelKind.WeCom), "https://a/send?key=k-1", "https://a/send?key={密钥}", "k-1")]
    [InlineData(nameof(ChannelKind.DingTalk), "https://a/send?access_token=t%2B1&x=1", "https://a/send?access_token={密钥}&x=1", "t+1")]
    [InlineData(nameof(ChannelKind.Feishu), "https://a/bot/v2/hook/h-1", "https://a/bot/v2/hook/{密钥}", "h-1")]
    [InlineData(nameof(ChannelKind.Feishu), "https://a/bot/v2/hook/{密钥}", "https://a/bot/v2/hook/{密钥}", null)]
    public void A_robots_address_is_kept_without_its_key(string kind, string pasted, string kept, string? key) =>
        RobotAddress.Split(Enum.Parse<ChannelKind>(kind), pasted).ShouldBe((kept, key));

    // Worked out with `printf '%s\n%s' <time> <key> | openssl dgst -sha256 -hmac <key> -binary | base64` and its like for Feishu.
    [Fact]
    public void Robots_are_signed_as_their_makers_ask()
    {
        using var dingTalk = new System.Security.Cryptography.HMACSHA256("SEC-test"u8.ToArray());
        RobotSignature.DingTalk(1763432000000, "SEC-test").ShouldBe(Convert.ToBase64String(dingTalk.ComputeHash("1763432000000\nSEC-test"u8.ToArray())));
        using var feishu = new System.Security.Cryptography.HMACSHA256("1763432000\nkey"u8.ToArray());
        RobotSignature.Feishu(1763432000, "key").ShouldBe(Convert.ToBase64String(feishu.ComputeHash([])));
    }

    private static MessageChannel Channel(string? from, string? to) =>
        new()
        {
            Id = "c",
            Kind = ChannelKind.WeCom,
            Name = "群",
            Settings = new(),
            QuietFrom = from,
            QuietTo = to,
            ChangedBy = "管理员",
        };
}
