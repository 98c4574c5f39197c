using System.Net;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Cases.Transfers;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Monitoring.Supervision.Orders;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Exchange;

[Trait("run", "full")]
public sealed class ReadMatterTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    [Fact]
    public async Task A_key_follows_an_order_only_with_the_permission_for_orders_and_in_its_area()
    {
        var kiln = await SupervisionScene.Kiln(host);
        kiln.Dust(7, 45);
        await kiln.Judge();
        using HttpClient officer = await kiln.Officer(),
            firm = await kiln.Enterprise(),
            key = await host.SignInWithKey("611002", "readOrders");
        var order = await kiln.Order(officer);
        var path = $"/api/matters/order/{order.Id()}";
        (await key.Read(path)).GetProperty("dueAt").GetDateTimeOffset().ShouldBeGreaterThan(host.Clock.GetUtcNow());
        host.Clock.SetBeijing(2026, 11, 18, 11);
        await kiln.Answer(firm).Done();

        var matter = await key.Read(path);
        (matter.Text("number"), matter.Text("state"), matter.Text("link")).ShouldBe((order.Text("number"), "answered", $"/orders/{order.Id()}"));
        (matter.Text("createdAt"), matter.Text("changedAt")).ShouldBe(("2026-11-18T10:00:00+08:00", "2026-11-18T11:00:00+08:00"));

        HttpClient[] others =
        [
            firm,
            await host.SignInWithKey("611026", "readOrders"),
            await host.SignInWithKey("611002", "readClues", "readCases", "readReports"),
            await host.As(Role.SystemAdministrator),
            await host.As(Role.Police),
            await host.As(Role.GridWorker, "611002"),
        ];
        foreach (var other in others)
            (await other.GetAsync(path)).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        foreach (var kind in new[] { "problem", "api-key", "none" })
            (await key.GetAsync($"/api/matters/{kind}/{order.Id()}")).StatusCode.ShouldBe(HttpStatusCode.NotFound, kind);
    }

    [Fact]
    public async Task A_confidential_case_and_its_clue_are_read_by_its_team_alone()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        using var key = await host.SignInWithKey("611000", "readCases", "readClues");
        string[] paths = [$"/api/matters/case/{story.Case}", $"/api/matters/clue/{story.Clue}"];
        foreach (var path in paths)
            (await key.Read(path)).Text("number").ShouldNotBeNullOrEmpty();
        await story.Begins(
            "begin-special",
            new
            {
                name = "丹江专案",
                aim = "查清废水去向",
                @sealed = true,
            },
            story.Leader
        );
        foreach (var path in paths)
            ((await key.GetAsync(path)).StatusCode, (await story.Leader.GetAsync(path)).StatusCode).ShouldBe((HttpStatusCode.NotFound, HttpStatusCode.OK));
    }
}
