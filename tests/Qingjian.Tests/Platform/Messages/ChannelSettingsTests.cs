using System.Net;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Messaging.Messages;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Messages;

/// <summary>What an administrator enters for a channel, and its test button.</summary>
[Drives(typeof(ChannelActions), typeof(TemplateActions), typeof(TestChannel))]
public abstract class ChannelSettingsTests(HostFixture host) : MessageScenes(host)
{
    [Fact]
    public async Task A_key_does_not_follow_its_channel_to_another_address()
    {
        using WebReceiver gateway = new(),
            other = new();
        using var administrator = await Host.As(Role.SystemAdministrator);
        var (first, second) = ($"{gateway.Address}/t/{{密钥}}", $"{other.Address}/t/{{密钥}}");
        var id = await Channel(administrator, "feishu", new { url = first }, token: "very-secret", key: "hidden-key", enabled: false);
        var version = 1L;

        (await Edit(first, null), gateway.Calls.Last().Url).ShouldBe((false, "/t/very-secret"));
        (await Edit(second, null), other.Calls.Last().Url).ShouldBe((true, "/t/"));
        other.Calls.Last().Body.ShouldNotContain("sign");
        (await Edit(first, "typed-again"), gateway.Calls.Last().Url).ShouldBe((false, "/t/typed-again"));

        async Task<bool> Edit(string url, string? token)
        {
            var channel = new
            {
                version,
                kind = "feishu",
                name = "改名",
                enabled = false,
                settings = new { url },
                token,
                quietPasses = "red",
            };
            var changed = await (await administrator.PutAsJsonAsync($"/api/messages/channels/{id}", channel)).Content.ReadFromJsonAsync<JsonElement>();
            version = changed.GetProperty("version").GetInt64();
            (await administrator.PostAsJsonAsync($"/api/messages/channels/{id}/test", new { })).EnsureSuccessStatusCode();
            return changed.GetProperty("keyDropped").GetBoolean();
        }
    }

    [Fact]
    public async Task The_test_button_says_what_came_of_it_and_secrets_never_come_out()
    {
        using var web = new WebReceiver { Answer = (403, "no") };
        using var administrator = await Host.As(Role.SystemAdministrator);
        var id = await Channel(administrator, "feishu", new { url = $"{web.Address}/t/{{密钥}}" }, token: "very-secret", key: "hidden-key", enabled: false);
        var refused = await (await administrator.PostAsJsonAsync($"/api/messages/channels/{id}/test", new { })).Content.ReadFromJsonAsync<JsonElement>();
        (refused.GetProperty("sent").GetBoolean(), refused.GetProperty("fault").GetString()).ShouldBe((false, "机器人答复 403"));
        web.Answer = (200, "{\"code\":0}");
        (await (await administrator.PostAsJsonAsync($"/api/messages/channels/{id}/test", new { })).Content.ReadFromJsonAsync<JsonElement>())
            .GetProperty("sent")
            .GetBoolean()
            .ShouldBeTrue();

        var shown = await administrator.GetStringAsync("/api/messages/channels");
        shown.ShouldNotContain("very-secret");
        shown.ShouldNotContain("hidden-key");
        (
            await Host.InScope(services => Task.FromResult(services.GetRequiredService<PlatformDb>().Channels.Single(c => c.Id == id).SealedToken))
        )!.ShouldNotContain("very-secret");

        var view = JsonElement.Parse(shown).EnumerateArray().Single(c => c.GetProperty("id").GetString() == id);
        var edited = await administrator.PutAsJsonAsync(
            $"/api/messages/channels/{id}",
            new
            {
                version = view.GetProperty("version").GetInt64(),
                kind = "feishu",
                name = "改名",
                enabled = false,
                settings = new { url = web.Address },
                quietPasses = "red",
            }
        );
        edited.StatusCode.ShouldBe(HttpStatusCode.OK);
        (
            await administrator.PutAsJsonAsync("/api/messages/templates/order.answered", new { version = 0, text = "{编号}待核查，请登录平台。" })
        ).StatusCode.ShouldBe(HttpStatusCode.OK);
        (
            await administrator.PutAsJsonAsync("/api/messages/templates/order.answered", new { version = 1, text = "{企业}待核查，请登录平台。" })
        ).StatusCode.ShouldBe(HttpStatusCode.UnprocessableEntity);
        using var officer = await Host.As(Role.EnforcementOfficer);
        (
            await officer.PostAsJsonAsync(
                "/api/messages/subscriptions",
                new
                {
                    channelId = id,
                    kinds = Array.Empty<string>(),
                    leastLevel = "",
                }
            )
        ).StatusCode.ShouldBe(HttpStatusCode.UnprocessableEntity);
    }

    [Fact]
    public async Task A_gateway_without_a_word_of_success_is_not_enabled_and_an_older_one_says_what_to_add()
    {
        using var web = new WebReceiver { Answer = (200, "余额不足") };
        using var administrator = await Host.As(Role.SystemAdministrator);
        var settings = new { url = $"{web.Address}/sms", body = "{手机}{内容}" };
        var request = new
        {
            version = 0,
            kind = "sms",
            name = "短信",
            enabled = true,
            settings,
            quietPasses = "orange",
        };
        var refused = await administrator.PostAsJsonAsync("/api/messages/channels", request);
        refused.StatusCode.ShouldBe(HttpStatusCode.UnprocessableEntity);
        (await refused.Content.ReadAsStringAsync()).ShouldContain("channel-success");
        // Switched off it can be kept and tried out: the answer shows which word it is.
        var off = await Channel(administrator, "sms", settings, enabled: false);
        var test = await administrator.PostAsJsonAsync($"/api/messages/channels/{off}/test", new { address = "13800000000" });
        var tried = await test.Content.ReadFromJsonAsync<JsonElement>();
        (tried.GetProperty("sent").GetBoolean(), tried.GetProperty("fault").GetString()!.Contains("余额不足", StringComparison.Ordinal)).ShouldBe(
            (false, true)
        );

        // Enabled before the word was asked for.
        await Texting(web, "611028", "");
        await Tell(new OutsideNotice("order.issued", "blue", "旧-1", "611028", null, []));
        Host.Clock.Advance(TimeSpan.FromHours(1));
        await Send();
        (await Record("旧-1")).ShouldSatisfyAllConditions(
            row => row.GetProperty("state").GetString().ShouldBe("dead"),
            row => row.GetProperty("attempts").GetInt32().ShouldBe(1),
            row => row.GetProperty("fault").GetString()!.ShouldContain("请填写“成功的标志”")
        );
        var channels = await administrator.GetFromJsonAsync<JsonElement>("/api/messages/channels");
        channels
            .EnumerateArray()
            .Single(c => c.GetProperty("name").GetString() == "通道611028")
            .GetProperty("missing")
            .GetString()!
            .ShouldContain("成功的标志");
    }

    [Fact]
    public async Task The_key_in_the_whole_address_of_a_robot_is_cut_out_and_sealed()
    {
        using var administrator = await Host.As(Role.SystemAdministrator);
        var id = await Channel(administrator, "weCom", new { url = "https://qyapi.weixin.qq.com/cgi-bin/webhook/send?key=whole-secret" }, enabled: false);
        var shown = await administrator.GetStringAsync("/api/messages/channels");
        shown.ShouldNotContain("whole-secret");
        var channel = JsonElement.Parse(shown).EnumerateArray().Single(each => each.GetProperty("id").GetString() == id);
        channel.GetProperty("settings").GetProperty("url").GetString().ShouldBe("https://qyapi.weixin.qq.com/cgi-bin/webhook/send?key={密钥}");
        channel.GetProperty("hasToken").GetBoolean().ShouldBeTrue();
    }
}

[Trait("run", "full")]
public sealed class ChannelSettingsOnSqlite(SqliteHost host) : ChannelSettingsTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class ChannelSettingsOnPostgres(PostgresHost host) : ChannelSettingsTests(host), IClassFixture<PostgresHost>;
