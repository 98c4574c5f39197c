using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Insight.Publicity;

// What is public before there is a decision.
public sealed partial class PublicityOnSqlite
{
    [Fact]
    [Trait("run", "quick")]
    public async Task A_hearing_is_announced_unless_it_is_secret_by_art_64_and_the_notice_goes_with_its_day()
    {
        var story = await CaseStory.Begin(Host);
        await story.ToInvestigation();
        await story.AssessAndReport();
        await story.ReviewAndNotify();
        var post = $"/api/case-publicity/{story.Case}/hearing";
        await story.Officer.PostAsJsonAsync(post, new { open = true }).Refusal("no-hearing");
        await story.Act(story.Party, "hearing-request", new { reason = "对监测数据有异议" });
        await story.Refresh();
        await story.Act(
            story.Officer,
            "hearing/notice",
            new
            {
                at = "2026-10-27T09:00:00+08:00",
                place = "局听证室",
                chairId = story.DeputyId,
                recorderName = "李记",
            }
        );
        (await story.Officer.PostAsJsonAsync(post, new { open = false }).Refusal("hearing-closed")).ShouldContain("《行政处罚法》第六十四条");
        var first = (await story.Officer.PostAsJsonAsync(post, new { open = true }).Done()).Id();
        await story.Take(story.Officer, $"/api/announcements/{first}", "take-down", new { reason = "先核实是否涉及商业秘密" });
        (await story.Public("announcements?q=听证公告")).Rows().ShouldBeEmpty();
        var second = (await story.Officer.PostAsJsonAsync(post, new { open = true }).Done()).Id();
        await story.Sweep(2026, 10, 27, 8);
        (await story.Public("announcements?q=听证公告")).Rows().Single().Text("text").ShouldContain("地点：局听证室");
        await story.Sweep(2026, 10, 28);
        (await story.Thing($"/api/announcements/{second}")).Text("state").ShouldBe("ended");
    }

    [Fact]
    public async Task Everybody_reads_who_may_enforce_by_the_law_of_the_day_by_art_39()
    {
        var story = await CaseStory.Begin(Host);
        var certificate = $"enforcement/officers?q=DEMO{story.OfficerId[..8]}";
        using var lead = await Host.As(Role.EnforcementLead);
        var plan = (await lead.PostAsJsonAsync("/api/year-plans", new { year = 2026 }).Done()).Id();
        (await story.Public("enforcement")).Rows("plans").ShouldBeEmpty();
        await story.Leader.PostAsJsonAsync($"/api/year-plans/{plan}/approve", new { version = 1 }).Done();

        var charter = await story.Public("enforcement");
        charter.Rows("plans").ShouldContain(line => line.Text("area").Contains("商州区", StringComparison.Ordinal));
        charter.Rows("agencies").Single().Text("hearing").ShouldBe("公民5000元，法人或者其他组织20万元");
        charter.Rows("powers").ShouldContain(power => power.Text("basis").StartsWith("生态环境法典第1107条", StringComparison.Ordinal));
        charter.Rows("procedure").Single(step => step.Text("name") == "作出处理决定").Text("time").ShouldBe("90日内，经批准最长150日");
        charter.Rows("remedies").Single(way => way.Text("name") == "申请行政复议").Text("time").ShouldBe("60日内");
        charter.Rows("benchmarks").ShouldNotContain(table => table.Text("title").Contains("示例", StringComparison.Ordinal));
        var officer = (await story.Public(certificate)).Rows()[0];
        officer.EnumerateObject().Select(field => field.Name).ShouldBe(["name", "organisation", "certificate", "validTo"]);

        story.Day(8, 14);
        var before = (await story.Public("enforcement")).Rows("powers");
        before.ShouldNotContain(power => power.Text("basis").Contains("法典", StringComparison.Ordinal));
        before
            .Single(power => power.Text("basis") == "大气污染防治法第99条第2项" && power.Text("cause") == "超标或超总量排放大气污染物")
            .Text("fine")
            .ShouldBe("10万元以上100万元以下");
        Host.Clock.SetBeijing(2028, 3, 1, 10);
        (await story.Public(certificate)).Rows().ShouldBeEmpty();
    }
}
