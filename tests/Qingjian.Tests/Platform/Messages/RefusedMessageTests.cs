using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Messaging.Messages;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Messages;

/// <summary>What becomes of a message that a receiver does not take.</summary>
[Drives(typeof(MessageRecords))]
public abstract class RefusedMessageTests(HostFixture host) : MessageScenes(host)
{
    [Fact]
    public async Task The_refusal_of_a_mail_server_is_read_in_GBK()
    {
        using var mail = new SmtpReceiver { OfRecipient = "550 收件人不存在" };
        using var administrator = await Host.As(Role.SystemAdministrator);
        var channel = await Channel(
            administrator,
            "email",
            new
            {
                host = "127.0.0.1",
                port = mail.Port,
                from = "qingjian@example.test",
            }
        );
        var tried = await administrator.PostAsJsonAsync($"/api/messages/channels/{channel}/test", new { address = "wang@example.test" }).Done();
        tried.Text("fault").ShouldEndWith("550 收件人不存在");
    }

    [Fact]
    public async Task A_receiver_that_fails_gets_it_later_and_a_dead_message_can_be_sent_again()
    {
        using var web = new WebReceiver { Answer = (500, "") };
        using var administrator = await Host.As(Role.SystemAdministrator);
        var channel = await Channel(administrator, "weCom", new { url = $"{web.Address}/robot" });
        var group = await Subscribe(
            administrator,
            new
            {
                channelId = channel,
                kinds = new[] { "order.returned" },
                leastLevel = "",
                group = "值班群",
                division = "611024",
            }
        );
        await Tell(new OutsideNotice("order.returned", "blue", "退-1", "611024", null, []));
        (await Record(administrator, "退-1")).ShouldSatisfyAllConditions(
            row => row.GetProperty("state").GetString().ShouldBe("retrying"),
            row => row.GetProperty("fault").GetString()!.ShouldContain("500"),
            row => row.GetProperty("attempts").GetInt32().ShouldBe(1)
        );

        web.Answer = (200, "{\"errcode\":-1}");
        Host.Clock.Advance(TimeSpan.FromSeconds(31));
        await Send();
        (await Record(administrator, "退-1")).GetProperty("fault").GetString()!.ShouldContain("-1");
        for (var attempt = 0; attempt < 6; attempt++)
        {
            Host.Clock.Advance(TimeSpan.FromHours(13));
            await Send();
        }
        var dead = await Record(administrator, "退-1");
        dead.GetProperty("state").GetString().ShouldBe("dead");

        web.Answer = (200, "{\"errcode\":0}");
        (await administrator.PostAsJsonAsync($"/api/messages/records/{dead.GetProperty("id").GetString()}/resend", new { })).StatusCode.ShouldBe(
            HttpStatusCode.NoContent
        );
        await Send();
        (await Record(administrator, "退-1")).GetProperty("state").GetString().ShouldBe("sent");
        (await administrator.PostAsJsonAsync($"/api/messages/records/{dead.GetProperty("id").GetString()}/resend", new { })).StatusCode.ShouldBe(
            HttpStatusCode.UnprocessableEntity
        );
        (await administrator.DeleteAsync($"/api/messages/subscriptions/{group}")).StatusCode.ShouldBe(HttpStatusCode.NoContent);
        (await administrator.GetAsync("/api/messages/records/export?format=csv")).StatusCode.ShouldBe(HttpStatusCode.OK);
    }

    [Theory]
    [InlineData("")]
    [InlineData("{\"code\":40,\"msg\":\"余额不足\"}")]
    public async Task What_a_gateway_does_not_confirm_is_not_sent(string said)
    {
        using var web = new WebReceiver { Answer = (200, said) };
        var number = $"拒-{said.Length}";
        await Texting(web, "611027", "\"code\":0");
        await Tell(new OutsideNotice("order.issued", "blue", number, "611027", null, []));
        (await Record(number)).GetProperty("state").GetString().ShouldBe("retrying");
    }

    [Fact]
    public async Task Whatever_breaks_counts_as_an_attempt()
    {
        await Stored(ChannelKind.WeCom, new(Url: "no address"), "611029");
        await Tell(new OutsideNotice("order.issued", "blue", "坏-1", "611029", null, []));
        (await Record("坏-1")).ShouldSatisfyAllConditions(
            row => row.GetProperty("state").GetString().ShouldBe("retrying"),
            row => row.GetProperty("attempts").GetInt32().ShouldBe(1)
        );
    }

    [Theory]
    [InlineData(200, "{\"errcode\":93000}", "93000")]
    [InlineData(404, "", "404")]
    [InlineData(302, "", "最终的地址")]
    [InlineData(200, "", "可能已经送达")]
    public async Task A_refusal_that_stays_the_same_is_not_repeated_and_all_goes_out_once_it_is_mended(int status, string said, string told)
    {
        using var web = new WebReceiver { Answer = (status, said) };
        var number = $"定-{status}-{said.Length}";
        await Stored(ChannelKind.WeCom, new(Url: web.Address), "611033");
        await Tell(new OutsideNotice("order.issued", "blue", number, "611033", null, []));
        Host.Clock.Advance(TimeSpan.FromHours(1));
        await Send();
        web.Calls.Count.ShouldBe(1);
        (await Record(number)).ShouldSatisfyAllConditions(
            row => row.GetProperty("state").GetString().ShouldBe("dead"),
            row => row.GetProperty("fault").GetString()!.ShouldContain(told)
        );

        web.Answer = (200, "{\"errcode\":0}");
        using var administrator = await Host.As(Role.SystemAdministrator);
        var id = await Host.InScope(services =>
            Task.FromResult(services.GetRequiredService<PlatformDb>().Messages.Single(message => message.Number == number).ChannelId)
        );
        (await administrator.PostAsJsonAsync($"/api/messages/channels/{id}/resend", new { })).StatusCode.ShouldBe(HttpStatusCode.OK);
        await Send();
        (await Record(number)).GetProperty("state").GetString().ShouldBe("sent");
        (await administrator.PostAsJsonAsync($"/api/messages/channels/{id}/resend", new { })).StatusCode.ShouldBe(HttpStatusCode.UnprocessableEntity);
    }

    [Fact]
    public async Task A_gateway_that_names_the_time_is_asked_again_then_and_no_sooner()
    {
        using var web = new WebReceiver { Answer = (503, ""), Headers = { ["Retry-After"] = "300" } };
        await Texting(web, "611034", "errcode");
        await Tell(new OutsideNotice("order.issued", "blue", "缓-1", "611034", null, []));
        (await Record("缓-1")).GetProperty("attempts").GetInt32().ShouldBe(0);
        Host.Clock.Advance(TimeSpan.FromMinutes(4));
        await Send();
        web.Calls.Count.ShouldBe(1);
        web.Answer = (200, "errcode");
        Host.Clock.Advance(TimeSpan.FromMinutes(1));
        await Send();
        (await Record("缓-1")).GetProperty("state").GetString().ShouldBe("sent");
    }

    [Fact]
    public async Task A_number_out_of_service_is_not_tried_again_and_texts_begin_with_the_registered_signature()
    {
        using var web = new WebReceiver { Answer = (200, "{\"msg\":\"空号\"}") };
        await Stored(
            ChannelKind.Sms,
            new(Url: web.Address, Body: "{手机}{内容}", ContentType: "text/plain", Success: "ok", Final: "黑名单|空号", Signature: "某市生态环境局"),
            "611035"
        );
        await Tell(new OutsideNotice("order.issued", "blue", "空-1", "611035", null, []));
        (await Record("空-1")).GetProperty("state").GetString().ShouldBe("dead");
        web.Calls.ShouldHaveSingleItem().Body.ShouldStartWith("13800000000【某市生态环境局】督办单下发");
    }

    [Fact]
    public async Task A_certificate_that_ends_is_told_of_in_Chinese_and_in_the_inbox()
    {
        var now = DateTimeOffset.UtcNow;
        using var web = new UntrustedReceiver(now.AddYears(-2), now.AddYears(-1));
        await Stored(ChannelKind.WeCom, new(Url: $"https://localhost:{web.Port}/robot"), "611036");
        await Tell(new OutsideNotice("order.issued", "blue", "证-1", "611036", null, []));
        (await Record("证-1")).ShouldSatisfyAllConditions(
            row => row.GetProperty("state").GetString().ShouldBe("retrying"),
            row => row.GetProperty("fault").GetString()!.ShouldStartWith("localhost 的证书已于")
        );
        using var administrator = await Host.As(Role.SystemAdministrator);
        (await administrator.GetStringAsync("/api/inbox?kind=系统")).ShouldContain("localhost 的证书已于");
        (await administrator.GetStringAsync("/api/messages/channels")).ShouldContain("localhost 的证书已于");
    }
}

[Trait("run", "full")]
public sealed class RefusedMessageOnSqlite(SqliteHost host) : RefusedMessageTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class RefusedMessageOnPostgres(PostgresHost host) : RefusedMessageTests(host), IClassFixture<PostgresHost>;
