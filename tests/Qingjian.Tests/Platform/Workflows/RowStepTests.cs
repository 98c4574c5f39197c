using System.Text.Json;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Workflows;

/// <summary>A list names the next step of each row, and can be narrowed to the rows that wait for the reader.</summary>
public abstract class RowStepTests(HostFixture host)
{
    [Fact]
    public async Task A_row_offers_its_step_to_whom_it_waits_for_and_names_the_awaited_step_to_others()
    {
        host.Clock.SetBeijing(2026, 12, 15, 9);
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        using var wang = await scene.Officer(scene.Wang, "王执法");
        using var clerk = await host.As(Role.OfficeClerk, "611002");
        var (fresh, dispatched, declined) = (await Enter("北门"), await Enter("南门"), await Enter("东门"));
        var crew = new
        {
            matter = "夜间扬尘",
            enterpriseId = scene.EnterpriseId,
            lead = scene.Wang,
            second = scene.Li,
        };
        await lead.Take($"/api/complaints/{dispatched}", "accept-dispatch", crew).Done();
        await lead.Take($"/api/complaints/{declined}", "decline", new { reason = "不属于生态环境部门的职责" }).Done();
        var task = (await lead.Read($"/api/complaints/{dispatched}/progress")).GetProperty("task").Id();

        Describe(await Next(lead, "complaints", fresh)).ShouldBe(("受理", $"/complaints/{fresh}", true));
        Describe(await Next(clerk, "complaints", fresh)).ShouldBe(("受理", $"/complaints/{fresh}", false));
        (await Next(lead, "complaints", declined)).ValueKind.ShouldBe(JsonValueKind.Null);
        (await Next(wang, "complaints", dispatched)).Text("path").ShouldBe($"/tasks/{task}");
        (await Next(clerk, "complaints", dispatched)).Text("path").ShouldBe($"/complaints/{dispatched}", "a clerk may not know of a planned visit");

        var mine = await lead.Read("/api/complaints?waitsForMe=true");
        mine.Each("items", "id").ShouldBe([fresh, dispatched], ignoreOrder: true);
        mine.GetProperty("counts").TryGetProperty("declined", out _).ShouldBeFalse();
        (await clerk.Read("/api/complaints?waitsForMe=true")).GetProperty("total").GetInt32().ShouldBe(0);
        foreach (var reader in new[] { lead, wang })
            (await reader.Read("/api/tasks/stages?waitsForMe=true"))
                .EnumerateArray()
                .Sum(stage => stage.GetProperty("count").GetInt32())
                .ShouldBe((await reader.Read("/api/tasks?waitsForMe=true")).GetProperty("total").GetInt32());
        var export = await lead.GetStringAsync("/api/complaints/export?waitsForMe=true&format=csv");
        export.ShouldContain("北门");
        export.ShouldNotContain("东门");

        var unfinished = await lead.Read("/api/complaints?state=unfinished&sort=deadline&cells=true");
        unfinished.Each("items", "id").ShouldBe([fresh, dispatched], ignoreOrder: true);
        unfinished.GetProperty("counts").GetProperty("unfinished").GetInt32().ShouldBe(2);
        unfinished.GetProperty("counts").GetProperty("declined").GetInt32().ShouldBe(1);
        unfinished.Each("items", "id")[0].ShouldBe(fresh, "its acceptance is due before the answer to the other");
        List<string> paged = [];
        for (var page = 1; page <= 4; page++)
            paged.AddRange((await lead.Read($"/api/complaints?sort=deadline&size=1&page={page}")).Each("items", "id"));
        paged.ShouldBe([fresh, dispatched, declined], "the finished rows follow, although this one is the latest");
        var unfinishedExport = await lead.GetStringAsync("/api/complaints/export?state=unfinished&sort=deadline&format=csv");
        unfinishedExport.IndexOf("北门", StringComparison.Ordinal).ShouldBeInRange(0, unfinishedExport.IndexOf("南门", StringComparison.Ordinal));
        unfinishedExport.ShouldNotContain("东门");

        async Task<string> Enter(string place)
        {
            var order = new
            {
                channel = "cityLine",
                kind = "dust",
                division = "611002",
                place,
                text = $"{place}粉尘很大",
            };
            return (await lead.PostAsJsonAsync("/api/complaints", order).Done()).Id();
        }
    }

    private static (string, string, bool) Describe(JsonElement next) => (next.Text("step"), next.Text("path"), next.GetProperty("mine").GetBoolean());

    private static async Task<JsonElement> Next(HttpClient reader, string list, string id)
    {
        var page = await reader.Read($"/api/{list}?cells=true");
        return page.GetProperty("cells")[page.Each("items", "id").IndexOf(id)].GetProperty("next");
    }
}

[Trait("run", "full")]
public sealed class RowStepsOnSqlite(SqliteHost host) : RowStepTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class RowStepsOnPostgres(PostgresHost host) : RowStepTests(host), IClassFixture<PostgresHost>;
