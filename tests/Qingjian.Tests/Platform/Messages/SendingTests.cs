using System.Text.Json;
using System.Web;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Messaging.Messages;
using Qingjian.Tests.Fixtures;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Messages;

/// <summary>From a notice to a real receiver, through HTTP.</summary>
[Drives(typeof(SubscriptionActions))]
public abstract class SendingTests(HostFixture host) : MessageScenes(host)
{
    [Fact]
    public async Task Mail_text_message_and_robots_get_a_notice_signed_and_without_content()
    {
        Host.Clock.SetBeijing(2026, 11, 18, 10);
        using var mail = new SmtpReceiver();
        using var web = new WebReceiver();
        using var administrator = await Host.As(Role.SystemAdministrator);
        var mailChannel = await Channel(
            administrator,
            "email",
            new
            {
                host = "127.0.0.1",
                port = mail.Port,
                from = "qingjian@example.test",
            }
        );
        var text = await Channel(
            administrator,
            "sms",
            new
            {
                url = $"{web.Address}/sms?key={{密钥}}",
                body = "{\"to\":\"{手机}\",\"say\":\"{内容}\"}",
                success = "errcode",
            },
            token: "k/1"
        );
        var weCom = await Channel(administrator, "weCom", new { url = $"{web.Address}/wecom?key={{密钥}}" }, token: "w1");
        var dingTalk = await Channel(administrator, "dingTalk", new { url = $"{web.Address}/ding?access_token={{密钥}}" }, token: "d1", key: "SECabc");
        var feishu = await Channel(administrator, "feishu", new { url = $"{web.Address}/feishu/{{密钥}}" }, token: "f1", key: "fkey");
        foreach (var robot in new[] { weCom, dingTalk, feishu })
            await Subscribe(
                administrator,
                new
                {
                    channelId = robot,
                    kinds = Array.Empty<string>(),
                    leastLevel = "",
                    group = "商州工作群",
                    division = "611002",
                }
            );
        using var officer = await Host.As(Role.SupervisionOfficer, "611002", name: "科员甲");
        await Subscribe(
            officer,
            new
            {
                channelId = mailChannel,
                address = "duty@example.test",
                kinds = new[] { "order.issued" },
                leastLevel = "yellow",
            }
        );
        using var enterprise = await Host.As(Role.Enterprise, "611002", enterpriseId: "e-one", name: "环保专员");
        await Subscribe(
            enterprise,
            new
            {
                channelId = text,
                address = "13800000000",
                kinds = Array.Empty<string>(),
                leastLevel = "",
            }
        );

        await Tell(new OutsideNotice("order.issued", "yellow", "督〔2026〕00077号", "611002", "e-one", ["enterprise", "county"]));

        var letter = mail.Mails.ShouldHaveSingleItem();
        letter.To.ShouldContain("duty@example.test");
        letter.Body.ShouldBe("【清鉴】督办单下发（黄色）督〔2026〕00077号，11月18日10:00。请登录平台查看办理。");
        letter.Head.ShouldContain("Message-ID");
        var calls = web.Calls.ToArray();
        calls.Length.ShouldBe(4);
        calls
            .Single(call => call.Url.StartsWith("/sms", StringComparison.Ordinal))
            .ShouldSatisfyAllConditions(
                call => call.Url.ShouldBe("/sms?key=k%2F1"),
                call => JsonElement.Parse(call.Body).GetProperty("to").GetString().ShouldBe("13800000000")
            );
        calls.Single(call => call.Url == "/wecom?key=w1").Body.ShouldContain("msgtype");
        var ding = HttpUtility.ParseQueryString(new Uri(web.Address + calls.Single(call => call.Url.StartsWith("/ding", StringComparison.Ordinal)).Url).Query);
        ding["sign"].ShouldBe(RobotSignature.DingTalk(long.Parse(ding["timestamp"]!, System.Globalization.CultureInfo.InvariantCulture), "SECabc"));
        var bird = JsonElement.Parse(calls.Single(call => call.Url == "/feishu/f1").Body);
        bird.GetProperty("sign")
            .GetString()
            .ShouldBe(RobotSignature.Feishu(long.Parse(bird.GetProperty("timestamp").GetString()!, System.Globalization.CultureInfo.InvariantCulture), "fkey"));

        // Another county, another enterprise, a lower level, another kind: each is somebody else's.
        await Tell(new OutsideNotice("order.issued", "blue", "督〔2026〕00078号", "611021", "e-two", ["enterprise", "county"]));
        await Tell(new OutsideNotice("order.overdue", "red", "督〔2026〕00079号", "611002", "e-two", ["city"]));
        (mail.Mails.Count, web.Calls.Count).ShouldBe((1, 7));
    }

    [Fact]
    public async Task In_quiet_hours_a_message_is_held_and_leaves_at_their_end()
    {
        using var web = new WebReceiver();
        using var administrator = await Host.As(Role.SystemAdministrator);
        Host.Clock.SetBeijing(2027, 3, 18, 23);
        var channel = await Channel(administrator, "weCom", new { url = $"{web.Address}/quiet" }, quiet: true);
        await Subscribe(
            administrator,
            new
            {
                channelId = channel,
                kinds = Array.Empty<string>(),
                leastLevel = "",
                group = "夜间群",
                division = "611025",
            }
        );
        await Tell(new OutsideNotice("order.issued", "blue", "夜-1", "611025", null, []));
        await Tell(new OutsideNotice("order.issued", "red", "夜-2", "611025", null, []));
        (await Record(administrator, "夜-1")).GetProperty("state").GetString().ShouldBe("held");
        (await Record(administrator, "夜-2")).GetProperty("state").GetString().ShouldBe("sent");
        Host.Clock.SetBeijing(2027, 3, 19, 7);
        await Send();
        (await Record(administrator, "夜-1")).GetProperty("state").GetString().ShouldBe("sent");
        Host.Clock.SetBeijing(2026, 11, 18, 10);
    }

    [Fact]
    public async Task A_gateway_that_answers_in_GBK_gets_a_message_once()
    {
        using var web = new WebReceiver
        {
            Answer = (200, "{\"msg\":\"发送成功\"}"),
            Encoding = EncodedText.Gb18030,
            ContentType = "text/html; charset=GBK",
        };
        await Texting(web, "611026", "发送成功");
        await Tell(new OutsideNotice("order.issued", "blue", "国-1", "611026", null, []));
        Host.Clock.Advance(TimeSpan.FromMinutes(5));
        await Send();
        web.Calls.Count.ShouldBe(1);
        (await Record("国-1")).GetProperty("state").GetString().ShouldBe("sent");
    }

    [Fact]
    public async Task A_robot_that_was_too_fast_rests_and_gets_its_messages_one_by_one()
    {
        using var web = new WebReceiver { Answer = (200, "{\"errcode\":130101,\"errmsg\":\"send too fast\"}") };
        await Stored(ChannelKind.DingTalk, new(Url: web.Address), "611030");
        foreach (var number in new[] { "快-1", "快-2", "快-3" })
            await Tell(new OutsideNotice("order.issued", "blue", number, "611030", null, []));
        web.Calls.Count.ShouldBe(1);
        (await Record("快-1")).GetProperty("attempts").GetInt32().ShouldBe(0);

        web.Answer = (200, "{\"errcode\":0}");
        Host.Clock.Advance(TimeSpan.FromMinutes(10));
        foreach (var calls in new[] { 2, 3, 4 })
        {
            await Send();
            web.Calls.Count.ShouldBe(calls);
        }
        (await Record("快-1")).GetProperty("state").GetString().ShouldBe("sent");
    }

    [Fact]
    public async Task A_slow_receiver_holds_up_nobody_else()
    {
        var held = new TaskCompletionSource();
        using var slow = new WebReceiver { Until = held.Task };
        using var quick = new WebReceiver();
        await Texting(slow, "611031", "errcode");
        await Texting(quick, "611032", "errcode");
        var sending = new List<Task>();
        foreach (var division in new[] { "611031", "611032" })
        {
            await Place(new OutsideNotice("order.issued", "blue", $"慢-{division}", division, null, []));
            sending.Add(Send());
        }
        var begun = System.Diagnostics.Stopwatch.StartNew();
        // Just short of the time after which the slow one is given up.
        while (quick.Calls.IsEmpty && begun.Elapsed < TimeSpan.FromSeconds(18))
            await Task.Delay(20);
        quick.Calls.Count.ShouldBe(1);
        held.SetResult();
        await Task.WhenAll(sending);
        (await Record("慢-611031")).GetProperty("state").GetString().ShouldBe("sent");
    }
}

[Trait("run", "full")]
public sealed class SendingOnSqlite(SqliteHost host) : SendingTests(host), IClassFixture<SqliteHost>;

[Trait("run", "full")]
public sealed class SendingOnPostgres(PostgresHost host) : SendingTests(host), IClassFixture<PostgresHost>;
