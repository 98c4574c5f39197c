using System.Text.Json;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Messaging.Messages;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Inbox;

[Trait("run", "quick")]
[Drives(typeof(RemindColleagues))]
public sealed class RemindColleaguesTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    [Fact]
    public async Task A_colleague_is_reminded_once_a_day_and_sees_it_until_the_step_is_taken()
    {
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        using var wang = await scene.Officer(scene.Wang, "王执法");
        using var stranger = await host.As(Role.EnforcementOfficer, "611000");
        var task = await scene.TaskFor(lead, (await scene.ClueFromExceedance(lead)).Id());
        await scene.Accepted(lead, wang, task);
        (await Remind(stranger, task).Code()).ShouldBe("nobody-to-remind", "he has not handled it");
        (await IsReminded()).ShouldBeFalse();

        (await Remind(lead, task, "unknown").Done()).Text("said").ShouldBe("已提醒王执法办理1件事项。1件目前不在等待同事办理，未提醒。");
        (await IsReminded()).ShouldBeTrue();
        (await Remind(lead, task).Code()).ShouldBe("nobody-to-remind");
        var received = (await Received(wang)).ShouldHaveSingleItem();
        (received.Text("byName"), received.Text("step"), received.Text("path")).ShouldBe(("支队长", "到达现场", $"/tasks/{task}"));
        (await Received(stranger)).ShouldBeEmpty();

        host.Clock.Advance(TimeSpan.FromDays(1));
        (await Remind(lead, task).Done()).GetProperty("reminded").GetInt32().ShouldBe(1);
        (await Received(wang)).ShouldHaveSingleItem();
        await scene.Arrived(wang, task);
        (await Received(wang)).ShouldBeEmpty();

        async Task<bool> IsReminded() =>
            (await lead.Read("/api/workbench/uncounted"))
                .GetProperty("waiting")
                .EnumerateArray()
                .Single(each => each.GetProperty("item").Id() == task)
                .GetProperty("reminded")
                .GetBoolean();
    }

    private static Task<HttpResponseMessage> Remind(HttpClient who, params string[] ids) => who.PostAsJsonAsync("/api/workbench/remind", new { ids });

    private static async Task<List<JsonElement>> Received(HttpClient who) =>
        [.. (await who.Read("/api/workbench/uncounted")).GetProperty("reminders").EnumerateArray()];
}
