using System.Net;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Messaging.Messages;
using Qingjian.Tests.Fixtures;
using Shouldly;

namespace Qingjian.Tests.Platform.Messages;

/// <summary>What the tests of outside messages do over and over: a channel, somebody who listens, a notice, and what the records say of it.</summary>
public abstract class MessageScenes(HostFixture host)
{
    private protected HostFixture Host { get; } = host;

    private protected Task<bool> Texting(WebReceiver web, string division, string success) =>
        Stored(ChannelKind.Sms, new(Url: $"{web.Address}/sms", Body: "{\"to\":\"{手机}\",\"say\":\"{内容}\"}", Success: success), division);

    /// <summary>A channel as it lies in the store, whatever would be refused today, with a work group that hears all of a county.</summary>
    private protected Task<bool> Stored(ChannelKind kind, ChannelSettings settings, string division) =>
        Host.InScope(async services =>
        {
            var db = services.GetRequiredService<PlatformDb>();
            var channel = new MessageChannel
            {
                Id = NewId.Make(),
                Kind = kind,
                Name = $"通道{division}",
                Enabled = true,
                Settings = settings,
                ChangedBy = "测试",
            };
            db.Channels.Add(channel);
            // Whoever listened to the county in an earlier case of the test does so no more.
            db.Subscriptions.RemoveRange(db.Subscriptions.Where(s => s.Division == division));
            db.Subscriptions.Add(
                new MessageSubscription
                {
                    Id = NewId.Make(),
                    ChannelId = channel.Id,
                    Level = "group",
                    Division = division,
                    Contact = "群",
                    Address = "13800000000",
                    LeastLevel = "",
                }
            );
            await db.Commit(new AuditRecord("test.channel", "message-channel", channel.Id, "测试"), default);
            return true;
        });

    private protected async Task Tell(OutsideNotice notice)
    {
        await Place(notice);
        await Send();
    }

    private protected async Task Place(OutsideNotice notice)
    {
        await Host.InScope(async services =>
        {
            await services.GetRequiredService<PlatformDb>().Commit(new AuditRecord("test.notice", "order", notice.Number, "测试").Publish(notice), default);
            return true;
        });
        await Host.DeliverEvents();
    }

    private protected Task Send()
    {
        // Robots get one message in four seconds.
        Host.Clock.Advance(TimeSpan.FromSeconds(4));
        return Host.Services.GetRequiredService<SendMessages>().Step(default);
    }

    private protected static async Task<string> Channel(
        HttpClient administrator,
        string kind,
        object settings,
        string? token = null,
        string? key = null,
        bool quiet = false,
        bool enabled = true
    )
    {
        var answer = await administrator.PostAsJsonAsync(
            "/api/messages/channels",
            new
            {
                version = 0,
                kind,
                name = $"通道{kind}",
                enabled,
                settings,
                token,
                signingKey = key,
                quietFrom = quiet ? "22:00" : null,
                quietTo = quiet ? "07:00" : null,
                quietPasses = "orange",
            }
        );
        answer.StatusCode.ShouldBe(HttpStatusCode.OK, await answer.Content.ReadAsStringAsync());
        return (await answer.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("id").GetString()!;
    }

    private protected static async Task<string> Subscribe(HttpClient client, object request)
    {
        var answer = await client.PostAsJsonAsync("/api/messages/subscriptions", request);
        answer.StatusCode.ShouldBe(HttpStatusCode.OK, await answer.Content.ReadAsStringAsync());
        return (await answer.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("id").GetString()!;
    }

    private protected async Task<JsonElement> Record(string number)
    {
        using var administrator = await Host.As(Role.SystemAdministrator);
        return await Record(administrator, number);
    }

    private protected static async Task<JsonElement> Record(HttpClient administrator, string number) =>
        (await administrator.GetFromJsonAsync<JsonElement>($"/api/messages/records?q={number}")).GetProperty("items").EnumerateArray().Single();
}
