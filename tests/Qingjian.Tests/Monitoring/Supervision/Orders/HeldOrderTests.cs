using Microsoft.Extensions.DependencyInjection;
using Qingjian.Monitoring.Supervision.Orders;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Supervision.Orders;

/// <summary>No order rests on a shipped standard that nobody has confirmed, and no exceedance is lost while it waits.</summary>
public abstract class HeldOrderTests(HostFixture host)
{
    [Fact]
    public async Task Orders_wait_for_one_confirmation_of_the_standard_however_long_it_takes()
    {
        var scene = await SupervisionScene.Kiln(host, confirmed: false);
        using var officer = await scene.Officer();
        using var legal = await host.As(Role.LegalReviewer);
        scene.Dust(6, 45);
        scene.Dust(7, 50);
        scene.Dust(8, 60);
        await scene.Judge();
        scene.Dust(8, 10);
        await scene.Judge();
        await scene.Run<ReleaseHeldOrders>();
        (await scene.Orders(officer)).Each("items", "id").ShouldBeEmpty();
        foreach (var who in new[] { legal, officer })
            (await who.Read("/api/inbox?kind=督办暂缓")).Each("items", "title").ShouldBe(["排放标准尚未确认，2次超标暂未下发督办单"]);
        using var foreign = await scene.Officer("611026");
        (await foreign.Box("todo")).ShouldNotContain("held-orders");

        host.Clock.SetBeijing(2026, 11, 25, 10);
        var standard = (await officer.Read("/api/rules/needed")).EnumerateArray().Single(rule => rule.Text("kind") == "limits");
        await legal.PostAsJsonAsync($"/api/rules/{standard.Text("digest")}/confirm", new { source = "现行文本和修改单", note = "适用" }).Done();
        await scene.Run<ReleaseHeldOrders>();
        await scene.Run<ReleaseHeldOrders>();
        var order = await scene.Order(officer);
        (order.Text("state"), order.GetProperty("occurrences").GetArrayLength()).ShouldBe(("issued", 2));
        order.GetProperty("dueAt").GetDateTimeOffset().ShouldBeGreaterThan(host.Clock.GetUtcNow());
        (await legal.Box("todo")).ShouldNotContain("held-orders");

        scene.Dust(8, 45, day: 25);
        await scene.Judge();
        (await scene.Orders(officer)).Each("items", "id").Count.ShouldBe(2);

        // The standard was confirmed under a release that did not name its amendment yet.
        await host.Services.GetRequiredService<MainDatabase>().Execute("UPDATE monitoring_rule_confirmation SET known_changes = 0", default);
        (await State()).ShouldBe("waiting");
        await legal.PostAsJsonAsync($"/api/rules/{standard.Text("digest")}/confirm", new { source = "新的修改单", note = "限值不变" }).Done();
        (await State()).ShouldBe("confirmed");

        async Task<string> State() => (await officer.Read("/api/rules/needed")).EnumerateArray().Single(rule => rule.Text("kind") == "limits").Text("state");
    }
}

[Trait("run", "full")]
public sealed class HeldOrdersOnSqlite(SqliteHost host) : HeldOrderTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class HeldOrdersOnPostgres(PostgresHost host) : HeldOrderTests(host), IClassFixture<PostgresHost>;
