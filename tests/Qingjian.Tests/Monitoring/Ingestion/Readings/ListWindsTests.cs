using System.Net;
using System.Text.Json;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Monitoring.Supervision.Orders;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Ingestion.Readings;

[Trait("run", "full")]
public sealed class ListWindsTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    [Fact]
    public async Task A_logger_that_reports_wind_is_offered_with_the_hours_that_had_one()
    {
        var (scene, silent) = (await SupervisionScene.Kiln(host), await SupervisionScene.Kiln(host));
        scene.Hour(7, "a01008:Avg=315;a01007:Avg=2.1");
        scene.Hour(8, "a01008:Avg=90;a01007:Avg=0.1");
        scene.Hour(9, "a01008:Avg=300");
        silent.Dust(8, 20m);
        using var officer = await scene.Officer();
        const string day = "2026-11-18T";
        var stations = await officer.GetFromJsonAsync<JsonElement>($"/api/readings/winds?from={day}07:00:00%2B08:00&until={day}10:00:00%2B08:00");
        stations
            .EnumerateArray()
            .ShouldHaveSingleItem()
            .GetProperty("hours")
            .EnumerateArray()
            .Select(hour => hour.GetProperty("degrees").GetDecimal())
            .ShouldBe([315m, 300m]);
        host.Clock.SetBeijing(2026, 11, 18, 10);
        (await officer.GetFromJsonAsync<JsonElement>("/api/sources/map/layers/winds")).Each("marks", "state").ShouldBe(["西北风"]);
        (await officer.GetAsync($"/api/readings/winds?from={day}07:00:00%2B08:00&until={day}07:00:00%2B08:00")).StatusCode.ShouldBe(
            HttpStatusCode.UnprocessableEntity
        );
    }
}
