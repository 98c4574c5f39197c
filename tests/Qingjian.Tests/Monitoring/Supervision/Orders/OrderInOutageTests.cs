using Microsoft.Extensions.DependencyInjection;
using Qingjian.Monitoring.Supervision.Orders;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Supervision.Orders;

[Trait("run", "full")]
public sealed class OrderInOutageTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    [Fact]
    public async Task The_days_on_which_the_platform_was_down_do_not_make_an_answer_late()
    {
        var scene = await SupervisionScene.Kiln(host);
        scene.Dust(8, 35.2m);
        await scene.Judge();
        using var officer = await scene.Officer();
        var store = host.Services.GetRequiredService<MainDatabase>();
        var since = host.Clock.GetUtcNow().AddHours(1);
        const string outage =
            "INSERT INTO monitoring_outage (id, cause, since, ended_at, deducted, state, version) " + "VALUES ('down', 'NoGateway', @p0, @p1, TRUE, 'Ours', 1)";
        await store.Execute(outage, default, since.ToUnixTimeMilliseconds(), since.AddDays(9).ToUnixTimeMilliseconds());
        foreach (var (hours, level) in new[] { (2, 0), (49, 1) })
        {
            host.Clock.Set(since.AddDays(9).AddHours(hours));
            await scene.Run<WatchOrders>();
            (await scene.Order(officer)).GetProperty("level").GetInt32().ShouldBe(level, $"{hours} h after the outage");
        }
    }
}
