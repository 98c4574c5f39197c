using Qingjian.Platform.Core.Access;
using Qingjian.Registry.Disclosures;
using Qingjian.Registry.Grids;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Disclosures;

[Drives(typeof(KeepDisclosures), typeof(GridActions), typeof(PatrolActions))]
public abstract class DisclosureTests(HostFixture host)
{
    private static readonly string[] Items = ["basic", "management", "discharge", "carbon", "emergency", "violation", "temporary", "other"];

    [Fact]
    public async Task A_key_unit_says_what_it_has_published_and_its_county_gets_a_rate()
    {
        host.Clock.SetBeijing(2026, 3, 16, 10);
        using var engineer = await host.Engineer();
        var plant = await engineer.NewEnterprise("披露一厂", "611021");
        await engineer.NewEnterprise("披露二厂", "611021");
        using var firm = await host.As(Role.Enterprise, "611021", plant);
        (await firm.PostAsJsonAsync("/api/disclosures/own", Said(Items[..1], "javascript:alert(1)")).Refused()).Status.ShouldBe(422);
        await firm.PostAsJsonAsync("/api/disclosures/own", Said(Items[..6])).Done();
        var row = (await engineer.GetAsync("/api/disclosures?year=2025&division=611021&q=%E6%8A%AB%E9%9C%B2%E4%B8%80").Done())
            .GetProperty("items")
            .EnumerateArray()
            .ShouldHaveSingleItem();
        (row.GetProperty("done").GetInt32(), row.GetProperty("late").GetBoolean(), row.Text("missing")).ShouldBe(
            (6, true, "本年度临时环境信息依法披露情况、法律法规规定的其他环境信息")
        );
        await firm.PostAsJsonAsync("/api/disclosures/own", Said(Items[..7])).Done();
        await engineer.PostAsJsonAsync("/api/disclosures", Said(Items[7..], enterpriseId: plant)).Done();
        var county = (await engineer.GetAsync("/api/disclosures/rates?year=2025").Done()).EnumerateArray().Single(each => each.Text("division") == "611021");
        (county.GetProperty("units").GetInt32(), county.GetProperty("rate").GetDecimal()).ShouldBe((2, 50m));
        (await engineer.GetAsync("/api/disclosures?year=2025&division=611021&state=whole").Done()).GetProperty("total").GetInt32().ShouldBe(1);
        host.Clock.SetBeijing(2026, 11, 18, 10);
    }

    [Fact]
    public async Task A_grid_worker_walks_and_reports_but_neither_inspects_nor_draws_grids()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        using var engineer = await host.Engineer();
        var county = await Grid(engineer, "商州区网格", "611002", null);
        var town = await Grid(engineer, "城关网格", "611002001", county);
        (await engineer.PutAsJsonAsync($"/api/grids/{county}", Form("商州区网格", "611002", town) with { Version = 1 }).Refused()).Status.ShouldBe(422);
        await engineer.PutAsJsonAsync($"/api/grids/{town}", Form("城关一网格", "611002001", county) with { Version = 1 }).Done();
        using var worker = await host.As(Role.GridWorker, "611002");
        var walk = new
        {
            at = "2026-11-18T09:00:00+08:00",
            minutes = 40,
            seen = "沿河走访三家砂厂，一家露天堆料",
            problems = 1,
        };
        await worker.PostAsJsonAsync($"/api/grids/{town}/patrols", walk).Done();
        (await worker.PostAsJsonAsync("/api/grids", Form("私设网格", "611002", null)).Refused()).Status.ShouldBe(403);
        (await worker.PostAsJsonAsync("/api/tasks/none/accept", new { version = 1 }).Refused()).Status.ShouldBe(403);
        var rows = (await engineer.GetAsync("/api/grids?division=611002").Done()).GetProperty("items").EnumerateArray().ToDictionary(row => row.Id());
        (rows[town].GetProperty("problems").GetInt32(), rows[town].GetProperty("late").GetBoolean(), rows[county].GetProperty("late").GetBoolean()).ShouldBe(
            (1, false, true)
        );
        (await engineer.GetAsync($"/api/grids/{town}/patrols").Done()).EnumerateArray().ShouldHaveSingleItem().Text("seen").ShouldContain("露天堆料");
    }

    private sealed record GridForm(string Name, string Division, string Keeper, string? ParentId, long Version = 0);

    private static GridForm Form(string name, string division, string? parent) => new(name, division, "王网格", parent);

    private static async Task<string> Grid(HttpClient engineer, string name, string division, string? parent) =>
        (await engineer.PostAsJsonAsync("/api/grids", Form(name, division, parent)).Done()).Id();

    private static object Said(string[] items, string address = "https://example.test/2025.pdf", string? enterpriseId = null) =>
        new
        {
            year = 2025,
            items,
            publishedOn = "2026-03-10",
            address,
            enterpriseId,
        };
}

[Trait("run", "quick")]
public sealed class DisclosureOnSqlite(SqliteHost host) : DisclosureTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class DisclosureOnPostgres(PostgresHost host) : DisclosureTests(host), IClassFixture<PostgresHost>;
