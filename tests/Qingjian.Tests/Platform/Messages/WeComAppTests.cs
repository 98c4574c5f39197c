using System.Net;
using System.Text.Json;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Messaging.Messages;
using Qingjian.Registry.People.SignIn;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Messages;

/// <summary>Messages to one person in WeCom.</summary>
[Drives(typeof(WeComContacts))]
public abstract class WeComAppTests(HostFixture host) : MessageScenes(host)
{
    private const string Token = """{"errcode":0,"errmsg":"ok","access_token":"t/1","expires_in":7200}""";

    [Fact]
    public async Task The_people_of_an_enterprise_are_told_in_person_with_a_link()
    {
        using var web = new WebReceiver { Answer = (200, Token) };
        Host.Services.GetRequiredService<IConfiguration>()["Site:PublicAddress"] = "https://bureau.example.test/";
        using var administrator = await Host.As(Role.SystemAdministrator);
        var settings = new
        {
            userName = "ww1",
            application = "1000002",
            url = web.Address,
        };
        await Channel(administrator, "weComApp", settings, token: "s&1");
        using var clerk = await Host.As(Role.EnterpriseClerk, "611002", "firm-1", name: "张三");
        using var other = await Host.As(Role.Enterprise, "611002", "firm-2");
        (await Enter(clerk, "@all")).ShouldBe(HttpStatusCode.UnprocessableEntity);
        (await Enter(clerk, " zhangsan ")).ShouldBe(HttpStatusCode.NoContent);
        (await Enter(other, "lisi")).ShouldBe(HttpStatusCode.NoContent);
        (await clerk.GetFromJsonAsync<JsonElement>("/api/session/wecom")).GetProperty("account").GetString().ShouldBe("zhangsan");

        await Tell(Order("微-1"));
        web.Calls.Select(call => call.Url).ShouldBe(["/cgi-bin/gettoken?corpid=ww1&corpsecret=s%261", "/cgi-bin/message/send?access_token=t%2F1"]);
        var sent = web.Calls.Last().Body;
        sent.ShouldContain("督办单下发");
        var message = JsonSerializer.Deserialize<JsonElement>(sent);
        message.GetProperty("touser").GetString().ShouldBe("zhangsan");
        message.GetProperty("agentid").GetInt32().ShouldBe(1000002);
        message.GetProperty("text").GetProperty("content").GetString()!.ShouldEndWith("\nhttps://bureau.example.test/orders/1");

        // The token is reused, and the administrator of accounts may take the account away.
        await Tell(Order("微-2"));
        web.Calls.Count.ShouldBe(3);
        using var desk = await Host.As(Role.SecurityAdministrator, "61");
        var account = (await desk.GetFromJsonAsync<JsonElement>("/api/accounts?q=张三")).GetProperty("items")[0];
        account.GetProperty("weCom").GetString().ShouldBe("zhangsan");
        var path = $"/api/accounts/{account.GetProperty("id").GetString()}/wecom";
        (await desk.PostAsJsonAsync(path, new { })).StatusCode.ShouldBe(HttpStatusCode.NoContent);
        await Tell(Order("微-3"));
        web.Calls.Count.ShouldBe(3);

        static OutsideNotice Order(string number) => new("order.issued", "blue", number, "611002", "firm-1", ["enterprise"]) { Path = "/orders/1" };
        static async Task<HttpStatusCode> Enter(HttpClient who, string account) =>
            (await who.PostAsJsonAsync("/api/session/wecom", new { account })).StatusCode;
    }

    [Fact]
    public async Task A_token_that_holds_no_more_is_fetched_again()
    {
        var (given, refused) = (0, 0);
        using var web = new WebReceiver();
        web.By = url =>
            url.StartsWith("/cgi-bin/gettoken", StringComparison.Ordinal) ? Token.Replace("t/1", $"t{++given}", StringComparison.Ordinal)
            : url.EndsWith("=t1", StringComparison.Ordinal) && ++refused > 0 ? """{"errcode":42001,"errmsg":"access_token expired"}"""
            : """{"errcode":0,"errmsg":"ok"}""";
        await Stored(ChannelKind.WeComApp, new(UserName: "ww2", Application: "1", Url: web.Address), "611021");
        await Tell(new OutsideNotice("order.issued", "blue", "微-旧", "611021", null, []));
        (await Record("微-旧")).GetProperty("state").GetString().ShouldBe("sent");
        (given, refused).ShouldBe((2, 1));

        // Before it runs out, too.
        Host.Clock.Advance(TimeSpan.FromHours(2));
        await Tell(new OutsideNotice("order.issued", "blue", "微-新", "611021", null, []));
        given.ShouldBe(3);
    }

    [Theory]
    [InlineData("""{"errcode":81013,"errmsg":"user & party & tag all invalid"}""", "dead", 1, "可见范围")]
    [InlineData("""{"errcode":0,"errmsg":"ok","invaliduser":"zhangsan"}""", "dead", 1, "可见范围")]
    [InlineData("""{"errcode":60020,"errmsg":"not allow to access from your ip"}""", "dead", 1, "可信IP")]
    [InlineData("""{"errcode":45009,"errmsg":"api freq out of limit"}""", "retrying", 0, "过于频繁")]
    [InlineData("""{"errcode":-1,"errmsg":"system busy"}""", "retrying", 1, "忙")]
    [InlineData("<html>", "dead", 1, "未说明")]
    public async Task A_refusal_is_repeated_only_where_that_may_help(string answer, string state, int attempts, string told)
    {
        using var web = new WebReceiver { Answer = (200, answer) };
        web.By = url => url.StartsWith("/cgi-bin/gettoken", StringComparison.Ordinal) ? Token : null;
        var number = $"微-{answer.Length:D3}";
        await Stored(ChannelKind.WeComApp, new(UserName: $"ww-{number}", Application: "1", Url: web.Address), "611022");
        await Tell(new OutsideNotice("order.issued", "blue", number, "611022", null, []));
        (await Record(number)).ShouldSatisfyAllConditions(
            row => row.GetProperty("state").GetString().ShouldBe(state),
            row => row.GetProperty("attempts").GetInt32().ShouldBe(attempts),
            row => row.GetProperty("fault").GetString()!.ShouldContain(told)
        );
    }
}

[Trait("run", "full")]
public sealed class WeComAppOnSqlite(SqliteHost host) : WeComAppTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class WeComAppOnPostgres(PostgresHost host) : WeComAppTests(host), IClassFixture<PostgresHost>;
