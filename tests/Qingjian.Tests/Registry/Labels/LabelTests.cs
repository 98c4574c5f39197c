using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Operations.Schedule;
using Qingjian.Registry.Labels;
using Qingjian.Registry.Risk;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Labels;

[Drives(typeof(LabelActions))]
public abstract class LabelTests(HostFixture host)
{
    [Fact]
    public async Task A_source_bears_a_label_while_it_meets_the_condition_and_labels_combine()
    {
        using var engineer = await host.Engineer();
        var kiln = await engineer.NewEnterprise("沿江水泥厂");
        await engineer.NewEnterprise("山上水泥厂");
        var near = await Label(engineer, "沿江", new { q = "沿江" });
        await Label(engineer, "沿江重点", new { tag = "沿江,重点排污单位" });
        (await Bearing(engineer, "沿江重点")).ShouldBe([kiln]);
        (await engineer.GetAsync($"/api/sources/{kiln}").Done())
            .GetProperty("labels")
            .EnumerateArray()
            .Select(name => name.GetString())
            .ShouldBe(["沿江", "沿江重点"]);

        (await engineer.PostAsJsonAsync("/api/labels", new { name = "沿江", rule = new { q = "水泥" } }).Refused()).Status.ShouldBe(422);
        (await engineer.PostAsJsonAsync("/api/labels", new { name = "全部", rule = new { } }).Refused()).Status.ShouldBe(422);
        await engineer
            .PutAsJsonAsync(
                $"/api/labels/{near}",
                new
                {
                    name = "沿江",
                    rule = new { q = "山上" },
                    version = 1,
                }
            )
            .Done();
        await Run<PutLabels>();
        (await Bearing(engineer, "沿江重点")).ShouldNotContain(kiln);

        using var officer = await host.As(Role.EnforcementOfficer, "611000");
        (await officer.DeleteAsync($"/api/labels/{near}").Refused()).Status.ShouldBe(403);
        await engineer.DeleteAsync($"/api/labels/{near}").Done();
        (await Bearing(engineer, "沿江")).ShouldBeEmpty();
    }

    [Fact]
    public async Task What_chooses_by_a_label_follows_it_to_its_new_name()
    {
        using var engineer = await host.Engineer();
        using var lead = await host.As(Role.EnforcementLead, "611000");
        var mill = await engineer.NewEnterprise("白河纸厂");
        var rule = new { q = "白河" };
        var label = await Label(engineer, "白河", rule);
        await Label(engineer, "白河重点", new { tag = "重点排污单位,白河" });
        var alert = (await lead.PostAsJsonAsync("/api/alert-modes", new { title = "枯水期", label = "白河" }).Done()).Id();

        (
            await engineer
                .PutAsJsonAsync(
                    $"/api/labels/{label}",
                    new
                    {
                        name = "白河,沿岸",
                        rule,
                        version = 1,
                    }
                )
                .Code()
        ).ShouldBe("label-comma");
        await engineer
            .PutAsJsonAsync(
                $"/api/labels/{label}",
                new
                {
                    name = "白河沿岸",
                    rule,
                    version = 1,
                }
            )
            .Done();
        await host.DeliverEvents();
        await Run<PutLabels>();

        (await Bearing(engineer, "白河重点")).ShouldBe([mill]);
        (await lead.GetAsync($"/api/alert-modes/{alert}").Done()).GetProperty("thing").Text("label").ShouldBe("白河沿岸");
    }

    [Fact]
    public async Task The_risk_of_a_source_shows_what_it_is_made_of()
    {
        using var engineer = await host.Engineer();
        var plant = await engineer.NewEnterprise("风险一厂");
        await engineer
            .PostAsJsonAsync(
                $"/api/sources/{plant}/entries",
                new
                {
                    kind = "risk",
                    answers = new { level = "重大" },
                    origin = "bureau",
                    from = "2026-01-01",
                }
            )
            .Done();
        await Run<CountRisk>();
        var risk = (await engineer.GetAsync($"/api/sources/{plant}/credit").Done()).GetProperty("risk");
        risk.GetProperty("parts")
            .EnumerateArray()
            .Select(part => $"{part.Text("name")} {part.GetProperty("points")}")
            .ShouldBe(["重大环境风险 20", "重点排污单位 10"]);
        (risk.Text("level"), risk.GetProperty("points").GetInt32()).ShouldBe(("moderate", 30));
        (await engineer.GetAsync("/api/sources?risk=moderate").Done()).GetProperty("items").EnumerateArray().Select(row => row.Id()).ShouldContain(plant);
    }

    private Task<bool> Run<TJob>()
        where TJob : IRecurringJob =>
        host.InScope(async services =>
        {
            await services.GetRequiredService<TJob>().Run(default);
            return true;
        });

    private static async Task<string> Label(HttpClient engineer, string name, object rule) =>
        (await engineer.PostAsJsonAsync("/api/labels", new { name, rule }).Done()).Id();

    private static async Task<IEnumerable<string>> Bearing(HttpClient client, string label) =>
        (await client.GetAsync($"/api/sources?tag={Uri.EscapeDataString(label)}").Done()).GetProperty("items").EnumerateArray().Select(row => row.Id());
}

[Trait("run", "quick")]
public sealed class LabelOnSqlite(SqliteHost host) : LabelTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class LabelOnPostgres(PostgresHost host) : LabelTests(host), IClassFixture<PostgresHost>;
