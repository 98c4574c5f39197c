using System.Text.Json;
using Qingjian.Ambient.Release;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Ambient.Sites.SiteDesk;

namespace Qingjian.Tests.Ambient.Release;

[Drives(typeof(DraftRelease), typeof(ExplainDifference), typeof(SubmitRelease), typeof(ApproveRelease))]
public abstract class DataReleaseTests(HostFixture host)
{
    [Fact]
    public async Task A_month_is_released_once_each_difference_between_departments_is_explained()
    {
        using var engineer = await host.As(Role.MonitoringEngineer, personId: "both-posts");
        using var himself = await host.As(Role.EnforcementLead, personId: "both-posts");
        using var leader = await host.As(Role.BureauLeader);
        // 0.004° to the north are 445 m; 0.02° are beyond the kilometre within which two sections are one place.
        var own = await Register(engineer, "W1", "water");
        var near = await Register(engineer, "SL1", "water", department: "水利", latitude: 33.904);
        var far = await Register(engineer, "SL2", "water", department: "水利", latitude: 33.92);
        await Send(engineer, own, "hour", "2026-10-01 00:00 w21003=0.4 w01001=7", "2026-10-31 20:00 w21003=0.6 w01001=7", "2026-11-01 00:00 w21003=9").Done();
        await Send(engineer, near, "sample", "2026-10-12 09:30 w21003=0.7 w01001=7.5").Done();
        // By activity the pH of 6 and 8 is 6.297.
        await Send(engineer, far, "sample", "2026-10-12 10:30 w21003=3 w01001=6", "2026-10-13 10:30 w01001=8").Done();

        // Ammonia may differ by a fifth of 0.6; the pH differs by exactly what it may.
        var compared = (await Read(leader, "/api/site-differences")).GetProperty("lines").EnumerateArray().ToList();
        compared
            .Select(line => (line.GetProperty("differs").GetBoolean(), Number(line, "place", "spread"), Number(line, "place", "allowed")))
            .ShouldBe([(true, 0.2m, 0.12m), (false, 0.5m, 0.5m)]);
        var place = compared[0].GetProperty("place");
        place
            .GetProperty("figures")
            .EnumerateArray()
            .Select(figure => (figure.Text("period"), Number(figure, "values"), Number(figure, "metres")))
            .ShouldBe([("hour", 2m, 0m), ("sample", 1m, 445m)]);

        (await engineer.PostAsJsonAsync("/api/data-releases", new { month = "2026-11-01" }).Code()).ShouldBe("release-month");
        (await engineer.PostAsJsonAsync("/api/data-releases", new { month = "2026-09-01" }).Code()).ShouldBe("release-empty");
        var id = (await engineer.PostAsJsonAsync("/api/data-releases", new { month = "2026-10-15" }).Done()).Id();
        var (path, explanation) = (
            $"/api/data-releases/{id}",
            new
            {
                key = place.Text("key"),
                holds = near,
                reason = "自动站试剂过期",
            }
        );
        (await engineer.PostAsJsonAsync("/api/data-releases", new { month = "2026-10-01" }).Code()).ShouldBe("release-known");
        (await engineer.Take(path, "submit").Code()).ShouldBe("release-unexplained");
        (await engineer.Take(path, "explain", explanation with { holds = far }).Code()).ShouldBe("release-holds");
        await engineer.Take(path, "explain", explanation).Done();
        await engineer.Take(path, "submit").Done();
        (await leader.Box("todo")).ShouldContain(id);
        (await himself.Take(path, "approve").Code()).ShouldBe("release-own");

        // A figure that changes after its explanation has none.
        await Send(engineer, near, "sample", "2026-10-12 09:30 w21003=0.8").Done();
        (await leader.Take(path, "approve").Code()).ShouldBe("release-unexplained");
        await leader.Take(path, "send-back", new { reason = "数据已更正" }).Done();
        await engineer.Take(path, "explain", explanation).Done();
        await engineer.Take(path, "submit").Done();
        await leader.Take(path, "approve").Done();

        await Send(engineer, near, "sample", "2026-10-12 09:30 w21003=0.5").Done();
        (await Read(leader, $"{path}/lines"))
            .EnumerateArray()
            .Select(line => (line.GetProperty("holds").Text("siteId"), Number(line, "holds", "mean")))
            .ShouldBe([(near, 0.8m), (own, 7m), (far, 6.297m), (far, 3m)]);
        (await leader.GetStringAsync($"{path}/lines/export?format=csv")).ShouldContain("自动站试剂过期");

        await leader.Take(path, "withdraw", new { reason = "水利部门更正了数据" }).Done();
        var second = (await engineer.PostAsJsonAsync("/api/data-releases", new { month = "2026-10-01" }).Done()).Id();
        await engineer.Take($"/api/data-releases/{second}", "drop", new { reason = "等待复测" }).Done();
    }

    private static decimal Number(JsonElement answer, params string[] path) => path.Aggregate(answer, (part, name) => part.GetProperty(name)).GetDecimal();
}

[Trait("run", "quick")]
public sealed class DataReleaseOnSqlite(SqliteHost host) : DataReleaseTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class DataReleaseOnPostgres(PostgresHost host) : DataReleaseTests(host), IClassFixture<PostgresHost>;
