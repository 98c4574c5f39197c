using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Cases.Collection;
using Qingjian.Tests.Cases.Redress;
using Qingjian.Tests.Cases.Transfers;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Ordinary;

/// <summary>What is typed days after it happened counts from the day on which it happened.</summary>
[Trait("run", "full")]
public sealed class EventDayTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    [Fact]
    public async Task The_new_time_to_decide_begins_on_the_day_of_the_remand()
    {
        var story = await MoneyStory.Served(host);
        var review = await story.Contest("begin-review");
        story.On("2026-12-15");
        var outcome = await story.Outcome("remanded", "procedure");
        story.On("2026-12-28");
        await story.Step(review, "conclude", outcome);
        $"{(await story.Clock("decision"))["startOn"]}".ShouldBe("2026-12-15");
    }

    [Fact]
    public async Task What_was_done_in_time_for_the_police_is_not_late_for_being_typed_late()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        using var police = await host.As(Role.Police);
        story.Day(9, 21);
        var track = await story.WithPolice(police);
        await police.Does(track, "ask-supplement", new { text = "请补充监测报告" });
        story.Day(10, 12);
        await story.Officer.MayNot(track, "supplement", new { text = "已送交", on = "2026-09-20" }, "event-day");
        await story.Officer.Does(track, "supplement", new { text = "已送交", on = "2026-09-22" });
        (await story.Clock(track, "crime_complete")).Result.ShouldBe("已补正");
        await police.Does(track, "file", new { text = "决定立案" });

        story.Day(10, 30);
        var goods = new
        {
            goods = "污泥样品两份",
            receiver = "韩立峰",
            fileIds = await story.Officer.Scan(),
            on = "2026-10-13",
        };
        await story.Officer.MayNot(track, "hand-over", goods with { on = "2026-10-11" }, "event-day");
        await story.Officer.Does(track, "hand-over", goods);
        (await story.Clock(track, "crime_handover")).Result.ShouldBe("已移交");
        await story.Officer.Does(track, "enter", new { entry = "LF2026-0040", on = "2026-09-22" });
        (await story.Clock(track, "crime_platform")).Result.ShouldBe("已录入");
    }

    [Fact]
    public async Task The_steps_of_an_emergency_are_due_from_the_call_and_not_from_its_entry()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        using var lead = await host.As(Role.EnforcementLead);
        var begun = new
        {
            title = "油罐车侧翻",
            level = "general",
            happenedAt = "2026-11-18T06:30:00+08:00",
            matter = "柴油入河",
            division = "611002",
            reportedAt = (string?)null,
        };
        async Task<DateTimeOffset> FirstDue(object body)
        {
            var id = (await lead.PostAsJsonAsync("/api/emergencies", body).Done()).Id();
            return (await lead.Read($"/api/emergencies/{id}")).GetProperty("thing").GetProperty("steps")[0].GetProperty("dueAt").GetDateTimeOffset();
        }
        (await FirstDue(begun) - await FirstDue(begun with { reportedAt = "2026-11-18T07:00:00+08:00" })).TotalHours.ShouldBe(3, 0.01);
        foreach (var wrong in new[] { "2026-11-18T06:00:00+08:00", "2026-11-18T11:00:00+08:00" })
            (await lead.PostAsJsonAsync("/api/emergencies", begun with { reportedAt = wrong }).Code()).ShouldBe("emergency-time");
    }
}
