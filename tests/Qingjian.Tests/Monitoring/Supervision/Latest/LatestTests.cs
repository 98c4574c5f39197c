using System.Text.Json;
using Qingjian.Monitoring.Contract;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Monitoring.Supervision.Orders;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Supervision.Latest;

/// <summary>The newest values of all outlets, held against the limits that the verdicts name.</summary>
public abstract class LatestTests(HostFixture host)
{
    [Fact]
    public async Task A_kiln_above_its_limit_comes_first_with_its_curve_and_only_within_its_area()
    {
        var scene = await SupervisionScene.Kiln(host);
        scene.Dust(7, 20m);
        scene.Dust(8, 29m);
        scene.Dust(9, 36m);
        await scene.Judge();
        using var officer = await scene.Officer();
        var row = await Row(officer, scene);
        (Text(row, "state"), Text(row, "worst"), Text(row, "at")).ShouldBe(("over", "a34013", "2026-11-18T09:00:00+08:00"));
        var dust = Value(row, "a34013");
        (dust.GetProperty("value").GetDecimal(), dust.GetProperty("limit").GetDecimal(), dust.GetProperty("share").GetDecimal()).ShouldBe((36m, 30m, 1.2m));
        Value(row, "a19001").GetProperty("limit").ValueKind.ShouldBe(JsonValueKind.Null);
        var curve = row.GetProperty("curve").EnumerateArray().ToList();
        curve.Count.ShouldBe(24);
        curve.TakeLast(4).Select(each => each.ValueKind == JsonValueKind.Null ? 0 : each.GetDecimal()).ShouldBe([0, 20m, 29m, 36m]);
        row.GetProperty("orderId").GetString().ShouldNotBeNull("an exceedance has its order");

        using var neighbour = await host.As(Role.SupervisionOfficer, "611026");
        (await neighbour.GetStringAsync("/api/readings/latest")).ShouldNotContain(scene.OutletId);
        using var enterprise = await scene.Enterprise();
        (await enterprise.GetFromJsonAsync<JsonElement>("/api/readings/latest")).GetProperty("total").GetInt32().ShouldBe(1);
        (await officer.GetAsync("/api/readings/latest/export?format=csv&state=over")).EnsureSuccessStatusCode();
    }

    [Fact]
    public async Task Water_is_held_against_its_day_and_what_does_not_count_is_marked()
    {
        var plant = await SupervisionScene.SewagePlant(host);
        plant.Hour(9, "w01018:Avg=41;w00000:Avg=60,Cou=216");
        await plant.Judge();
        using var officer = await plant.Officer();
        var row = await Row(officer, plant);
        (Text(row, "state"), Value(row, "w01018").GetProperty("share").GetDecimal()).ShouldBe(("near", 0.82m));

        var kiln = await SupervisionScene.Kiln(host);
        kiln.Dust(9, 90m, flag: 'C');
        await kiln.Judge();
        row = await Row(officer, kiln);
        (Text(row, "state"), Value(row, "a34013").GetProperty("share").ValueKind).ShouldBe(("marked", JsonValueKind.Null));
        Value(row, "a34013").GetProperty("word").GetString()!.ShouldContain("校准");

        var mixed = await SupervisionScene.Kiln(host);
        mixed.Hour(9, "a34013:Avg=90,ZsAvg=90,Flag=C;a21026:Avg=20,ZsAvg=20;a19001:Avg=10");
        await mixed.Judge();
        using var enterprise = await mixed.Enterprise();
        (await enterprise.GetFromJsonAsync<JsonElement>("/api/overview/today")).GetProperty("compared").GetInt32().ShouldBe(1);
    }

    [Fact]
    public async Task What_has_not_come_is_missing_since_its_last_hour_and_moments_are_shown_as_they_come()
    {
        var scene = await SupervisionScene.Kiln(host);
        scene.Dust(7, 20m);
        await scene.Judge();
        using var officer = await scene.Officer();
        var row = await Row(officer, scene);
        (Text(row, "state"), Text(row, "at")).ShouldBe(("missing", "2026-11-18T07:00:00+08:00"));
        row.GetProperty("note").GetString()!.ShouldContain("数采仪");

        scene.Store(PeriodKind.Realtime, new DateTime(2026, 11, 18, 9, 58, 0), "a34013:Rtd=12,ZsRtd=24.5;a19001:Rtd=9");
        row = await Row(officer, scene, "&kind=realtime");
        (Text(row, "state"), Value(row, "a34013").GetProperty("value").GetDecimal()).ShouldBe(("near", 24.5m));
    }

    [Fact]
    public async Task Several_outlets_are_drawn_in_one_answer_and_before_its_first_value_an_outlet_was_not_connected()
    {
        var (kiln, plant) = (await SupervisionScene.Kiln(host), await SupervisionScene.SewagePlant(host));
        foreach (var hour in new[] { 4, 5, 7, 8 })
            kiln.Dust(hour, 20m);
        plant.Hour(8, "w01018:Avg=41;w00000:Avg=60");
        using var officer = await kiln.Officer();
        // From the middle of an hour: what it belongs to lies before.
        var drawn = await officer.GetFromJsonAsync<JsonElement>(
            $"/api/readings/together?outlets={kiln.OutletId},{plant.OutletId}&kind=hour&from=2026-11-18T04:20:00%2B08:00&to=2026-11-18T09:20:00%2B08:00"
        );
        drawn.GetArrayLength().ShouldBe(2);
        Gaps(drawn[0], "a34013").ShouldBe(["missing 06:00-07:00"]);
        Gaps(drawn[1], "w01018").ShouldBe(["before 05:00-08:00"]);
        (await officer.GetAsync($"/api/readings/together?outlets={string.Join(',', Enumerable.Range(0, 13))}&kind=hour")).IsSuccessStatusCode.ShouldBeFalse();
    }

    private static List<string> Gaps(JsonElement outlet, string code) =>
        [
            .. outlet
                .GetProperty("series")
                .GetProperty("factors")
                .EnumerateArray()
                .Single(factor => Text(factor, "code") == code)
                .GetProperty("gaps")
                .EnumerateArray()
                .Select(gap => $"{Text(gap, "kind")} {Text(gap, "from")![11..16]}-{Text(gap, "until")![11..16]}"),
        ];

    private static async Task<JsonElement> Row(HttpClient client, SupervisionScene scene, string asked = "") =>
        (await client.GetFromJsonAsync<JsonElement>($"/api/readings/latest?size=5000{asked}"))
            .GetProperty("items")
            .EnumerateArray()
            .Single(row => Text(row, "id") == scene.OutletId);

    private static JsonElement Value(JsonElement row, string code) => row.GetProperty("values").EnumerateArray().Single(value => Text(value, "code") == code);

    private static string? Text(JsonElement part, string name) => part.GetProperty(name).GetString();
}

[Trait("run", "full")]
public sealed class LatestOnSqlite(SqliteHost host) : LatestTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class LatestOnPostgres(PostgresHost host) : LatestTests(host), IClassFixture<PostgresHost>;
