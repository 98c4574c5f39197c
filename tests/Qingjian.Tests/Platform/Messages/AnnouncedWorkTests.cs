using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases;
using Qingjian.Cases.Ordinary;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Messaging.Messages;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Messages;

/// <summary>From an inbox entry to a mock of a text gateway.</summary>
public abstract class AnnouncedWorkTests(HostFixture host) : MessageScenes(host), IDisposable
{
    private readonly WebReceiver gateway = new();

    public void Dispose()
    {
        gateway.Dispose();
        GC.SuppressFinalize(this);
    }

    [Fact]
    public async Task A_new_matter_is_announced_to_its_crew_once_and_without_content()
    {
        var channel = await OpenChannel(day: 9);
        var scene = await MattersScene.Set(Host);
        using var lead = await scene.Lead();
        using var wang = await scene.Officer(scene.Wang, "王明");
        using var li = await scene.Officer(scene.Li, "李华");
        using var colleague = await Host.As(Role.EnforcementOfficer);
        await SubscribeAll(channel, wang, li, colleague, lead);
        await SubscribeNumber(channel, wang, "13800000000");
        await Announce();

        // Two tasks at one outlet are one matter, as on the badge.
        foreach (var _ in new[] { 1, 2 })
            await Dispatch(scene, lead);
        var sent = await Announce();
        sent.Where(text => text.StartsWith("13800000000", StringComparison.Ordinal))
            .ShouldBe(["13800000000【清鉴】您有1件新的待办（9月9日10:20）。请登录平台查看办理。"]);
        sent.ShouldAllBe(text => !text.StartsWith("13800000002") && !text.StartsWith("13800000003"), "one is not in the crew, and one dispatched them");
        await Host.Restart();
        (await Announce()).ShouldBeEmpty();
    }

    [Fact]
    public async Task A_reminder_is_one_message_with_the_count_for_each_colleague()
    {
        var channel = await OpenChannel(day: 10);
        var scene = await MattersScene.Set(Host);
        using var lead = await scene.Lead();
        using var wang = await scene.Officer(scene.Wang, "王明");
        using var colleague = await Host.As(Role.EnforcementOfficer);
        await SubscribeNumber(channel, wang, "13800000000", RemindColleagues.Kind.Code);
        await SubscribeNumber(channel, colleague, "13800000001", RemindColleagues.Kind.Code);
        foreach (var _ in new[] { 1, 2 })
            await Dispatch(scene, lead);
        var ids = (await lead.Read("/api/workbench/box?box=waiting")).Each("items", "id");
        await lead.PostAsJsonAsync("/api/workbench/remind", new { ids }).Done();
        (await Announce()).ShouldBe(["13800000000【清鉴】同事提醒您办理2件事项（9月10日10:00）。请登录平台查看办理。"]);
    }

    [Fact]
    public async Task A_signature_waits_for_the_morning_and_its_result_reaches_whoever_asked()
    {
        var story = await CaseStory.Begin(Host);
        var channel = await OpenChannel(day: 16);
        await SubscribeAll(channel, story.Officer, story.Leader);
        await Announce();

        Host.Clock.SetBeijing(2026, 9, 16, 23);
        using var lead = await Host.As(Role.EnforcementLead);
        await story.ProposeFiling();
        await story.Act(lead, "endorse-filing", new { opinion = "建议立案" });
        (await Announce()).ShouldBeEmpty();
        await Host.Bear(CasesModule.StateMachine, CaseState.Filing);
        (await Announce()).ShouldBeEmpty();
        Host.Clock.SetBeijing(2026, 9, 17, 7);
        (await Announce()).ShouldBe(["13800000001【清鉴】有2件新事项等您签批（9月17日07:10）。请登录平台查看办理。"]);

        await story.Act(story.Leader, "approve-filing", new { opinion = "同意立案" });
        (await Announce()).ShouldBe(["13800000000【清鉴】您经办的1件事项有了结果或新进展（9月17日07:20）。请登录平台查看办理。"]);
    }

    [Fact]
    public async Task Joined_posts_are_announced_but_not_other_kinds_or_what_had_its_own_message()
    {
        var channel = await OpenChannel(day: 21);
        (await Host.As(Role.BureauLeader, personId: "two-posts")).Dispose();
        using var joined = await Host.As(Role.OfficeClerk, personId: "two-posts");
        using var choosy = await Host.As(Role.BureauLeader);
        using var county = await Host.As(Role.BureauLeader, "611099");
        await SubscribeAll(channel, joined, county);
        await SubscribeNumber(channel, choosy, "13900000000", AnnounceWork.Result.Code);
        await Announce();

        await Host.Bear(CasesModule.StateMachine, CaseState.Filing);
        (await Announce()).ShouldHaveSingleItem().ShouldStartWith("13800000000【清鉴】有1件新事项等您签批");

        var told = await Host.Bear(CasesModule.StateMachine, CaseState.Filing);
        await Place(new("order.issued", "", told.Title, "611000", EnterpriseId: null, ["city"]));
        (await Announce()).ShouldHaveSingleItem().ShouldContain("督办单下发");
    }

    private static async Task Dispatch(MattersScene scene, HttpClient lead)
    {
        var task = await scene.TaskFor(lead, (await scene.ClueFromExceedance(lead)).Id());
        var triage = new
        {
            priority = "normal",
            alert = false,
            instruction = "查治污设施",
        };
        await lead.Take($"/api/tasks/{task}", "triage", triage).Done();
        await lead.Take($"/api/tasks/{task}", "dispatch", new { lead = scene.Wang, second = scene.Li }).Done();
    }

    private async Task<string> OpenChannel(int day)
    {
        Host.Clock.SetBeijing(2026, 9, day, 10);
        // The gateway of an earlier test is closed.
        await Host.InScope(services => services.GetRequiredService<PlatformDb>().Subscriptions.ExecuteDeleteAsync());
        using var administrator = await Host.As(Role.SystemAdministrator);
        var settings = new
        {
            url = $"{gateway.Address}/sms",
            body = "{\"to\":\"{手机}\",\"say\":\"{内容}\"}",
            success = "errcode",
        };
        return await Channel(administrator, "sms", settings, quiet: true);
    }

    private static async Task SubscribeAll(string channel, params HttpClient[] people)
    {
        foreach (var (at, person) in people.Index())
            await SubscribeNumber(channel, person, $"1380000000{at}");
    }

    private static Task<string> SubscribeNumber(string channelId, HttpClient person, string address, params string[] kinds) =>
        Subscribe(
            person,
            new
            {
                channelId,
                address,
                kinds,
                leastLevel = "",
            }
        );

    // Returns each text that the gateway got, after its number.
    private async Task<List<string>> Announce()
    {
        await Host.DeliverEvents();
        Host.Clock.Advance(AnnounceWork.Every);
        await Host.InScope(async services =>
        {
            await services.GetRequiredService<AnnounceWork>().Run(default);
            return 0;
        });
        await Send();
        List<string> texts = [.. gateway.Calls.Select(call => JsonElement.Parse(call.Body)).Select(body => body.Text("to") + body.Text("say"))];
        gateway.Calls.Clear();
        return texts;
    }
}

[Trait("run", "full")]
public sealed class AnnouncedWorkOnSqlite(SqliteHost host) : AnnouncedWorkTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class AnnouncedWorkOnPostgres(PostgresHost host) : AnnouncedWorkTests(host), IClassFixture<PostgresHost>;
