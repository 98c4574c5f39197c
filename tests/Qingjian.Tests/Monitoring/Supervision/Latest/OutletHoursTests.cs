using System.Text.Json;
using Qingjian.Monitoring.Supervision.Latest;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Monitoring.Supervision.Orders;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Supervision.Latest;

/// <summary>How the outlets stood in each hour of a day.</summary>
public abstract class OutletHoursTests(HostFixture host)
{
    [Fact]
    public async Task Each_hour_of_a_day_has_the_state_that_its_own_values_give()
    {
        var scene = await SupervisionScene.Kiln(host);
        scene.Dust(6, 20m);
        scene.Dust(7, 29m);
        scene.Dust(9, 36m);
        await scene.Judge();
        using var officer = await scene.Officer();
        var row = await Row(officer, scene, "2026-11-18");
        // Ten o'clock: the hour of nine is the last that should have come.
        States(row).Skip(5).ShouldBe(["missing", "normal", "near", "missing", "over"]);
        row.GetProperty("longitude").GetDouble().ShouldBe(109.94);
        States(await Row(officer, scene, "2026-11-17")).ShouldBe(Enumerable.Repeat("missing", 24));

        using var neighbour = await host.As(Role.SupervisionOfficer, "611026");
        (await neighbour.GetStringAsync("/api/readings/latest/hours")).ShouldNotContain(scene.OutletId);
    }

    [Fact]
    public void Values_that_no_limit_binds_are_not_called_normal() =>
        GatherLatest.StateOf(plantStopped: false, [new("a19001", 10, null, null, null, null)], null, missing: false).ShouldBe(LatestState.NoLimit);

    private static async Task<JsonElement> Row(HttpClient client, SupervisionScene scene, string day) =>
        (await client.GetFromJsonAsync<JsonElement>($"/api/readings/latest/hours?day={day}"))
            .GetProperty("outlets")
            .EnumerateArray()
            .Single(row => row.GetProperty("id").GetString() == scene.OutletId);

    private static List<string?> States(JsonElement row) => [.. row.GetProperty("hours").EnumerateArray().Select(hour => hour.GetString())];
}

[Trait("run", "full")]
public sealed class OutletHoursOnSqlite(SqliteHost host) : OutletHoursTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class OutletHoursOnPostgres(PostgresHost host) : OutletHoursTests(host), IClassFixture<PostgresHost>;
