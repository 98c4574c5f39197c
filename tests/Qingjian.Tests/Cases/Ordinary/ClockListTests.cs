using System.Text.Json.Nodes;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases.Ordinary.TimeLimits;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Audit;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Ordinary;

/// <summary>All running clocks on one page, their reminders, and what would follow from another day.</summary>
public abstract class ClockListTests(HostFixture host)
{
    [Fact]
    public async Task A_clock_is_listed_reminded_of_once_and_once_more_when_missed()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        await story.AssessAndReport(150000);
        await story.ReviewAndNotify();
        (await Names("")).ShouldBe(["陈述申辩", "作出处理决定"]);
        (await Names("side=party")).ShouldBe(["陈述申辩"]);
        (await Names("state=near&mine=true&q=丹江")).ShouldBe(["陈述申辩"]);
        using var stranger = await host.As(Role.EnforcementOfficer, "611021");
        (await stranger.GetFromJsonAsync<JsonNode>("/api/clocks"))!["total"]!.GetValue<int>().ShouldBe(0);
        (await story.Legal.GetFromJsonAsync<JsonNode>("/api/clocks?mine=true"))!["total"]!.GetValue<int>().ShouldBe(0);

        (await Told(12, 11), await Urged()).ShouldBe((0, 0));
        (await Told(12, 12), await Urged()).ShouldBe((1, 1));
        var days = (await story.Officer.GetFromJsonAsync<JsonNode>("/api/clocks/days"))!.AsArray().Where(day => day!["count"]!.GetValue<int>() > 0);
        days.Select(day => day!["on"]!.GetValue<string>()).ShouldBe(["2026-12-15"]);
        (await Names("from=2026-12-15&to=2026-12-15")).ShouldBe(["作出处理决定"]);
        (await Told(12, 15), await Told(12, 16), await Told(12, 17)).ShouldBe((1, 2, 2));
        (await Names("state=overdue")).ShouldBe(["作出处理决定"], "nobody is late when the party lets its time pass");

        async Task<IEnumerable<string>> Names(string asked) =>
            (await story.Officer.GetFromJsonAsync<JsonNode>($"/api/clocks?{asked}"))!["items"]!.AsArray().Select(row => row!["name"]!.GetValue<string>());

        async Task<int> Urged() => (await story.Officer.GetFromJsonAsync<JsonNode>("/api/inbox?box=urged&kind=案件"))!["items"]!.AsArray().Count;

        Task<int> Told(int month, int day)
        {
            story.Day(month, day);
            return host.InScope(async all =>
            {
                await ActivatorUtilities.CreateInstance<WatchClocks>(all).Run(default);
                return await all.GetRequiredService<PlatformDb>().Set<AuditRow>().CountAsync(row => row.Kind == "deadline.warn");
            });
        }
    }

    [Fact]
    public async Task A_supposed_day_gives_every_limit_that_begins_with_it()
    {
        using var party = await host.As(Role.Enterprise, "611002", NewId.Make());
        (await Days("key=pay_fine&on=2026-03-02")).ShouldBe(["2026-03-17", "2026-05-06", "2026-09-02"]);
        (await Days("key=decision&on=2026-03-02&extensions=1&pausedDays=7")).ShouldBe(["2026-07-07"]);
        (await MattersScene.CodeOf(await party.GetAsync("/api/clocks/what-if?key=seizure&on=2026-03-02&extensions=2"))).ShouldBe("extension-not-listed");
        (await MattersScene.CodeOf(await party.GetAsync("/api/clocks/what-if?key=statement&on=2026-03-02&pausedDays=2"))).ShouldBe("pause-not-listed");

        async Task<IEnumerable<string>> Days(string asked) =>
            (await party.GetFromJsonAsync<JsonNode>($"/api/clocks/what-if?{asked}"))!.AsArray().Select(each => each!["dueOn"]!.GetValue<string>());
    }
}

[Trait("run", "full")]
public sealed class ClockListOnSqlite(SqliteHost host) : ClockListTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class ClockListOnPostgres(PostgresHost host) : ClockListTests(host), IClassFixture<PostgresHost>;
