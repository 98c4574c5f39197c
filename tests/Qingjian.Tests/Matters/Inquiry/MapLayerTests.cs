using System.Net;
using System.Text.Json;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Inquiry;

/// <summary>Open clues and tasks lie on the map where their source lies.</summary>
public abstract class MapLayerTests(HostFixture host)
{
    [Fact]
    public async Task An_open_clue_lies_at_its_source_until_it_is_dismissed()
    {
        var scene = await MattersScene.Set(host);
        host.Clock.SetBeijing(2026, 11, 18, 10);
        using var lead = await scene.Lead();
        var clue = (await scene.ClueFromExceedance(lead)).GetProperty("id").GetString();
        var mark = (await Marks(lead)).Where(one => one.GetProperty("enterpriseId").GetString() == scene.EnterpriseId).ShouldHaveSingleItem();
        (mark.GetProperty("path").GetString(), mark.GetProperty("state").GetString(), mark.GetProperty("tone").GetString()).ShouldBe(
            ($"/clues/{clue}", "待初核", "near")
        );
        mark.GetProperty("longitude").GetDouble().ShouldBe(109.94);

        using var elsewhere = await host.As(Role.EnforcementLead, "611021");
        (await Marks(elsewhere)).ShouldBeEmpty();
        using var firm = await host.As(Role.Enterprise, "611002", scene.EnterpriseId);
        (await firm.GetAsync("/api/sources/map/layers/clues")).StatusCode.ShouldBeOneOf(HttpStatusCode.NotFound, HttpStatusCode.Forbidden);

        await MattersScene.Post(lead, $"/api/clues/{clue}/dismiss", new { version = 1, reason = "重复反映" });
        (await Marks(lead)).ShouldNotContain(one => one.GetProperty("enterpriseId").GetString() == scene.EnterpriseId);
        (await lead.GetAsync("/api/sources/map/layers/tasks")).StatusCode.ShouldBe(HttpStatusCode.OK);
        (await lead.GetAsync("/api/sources/map/layers/nothing")).StatusCode.ShouldBe(HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task Officers_lie_at_the_source_that_they_are_sent_to()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        using var wang = await scene.Officer(scene.Wang, "王执法");
        var task = await scene.TaskFor(lead, (await scene.ClueFromExceedance(lead)).Id());
        await scene.Accepted(lead, wang, task);
        (await lead.GetAsync("/api/sources/map/layers/officers").Done()).Each("marks", "state").ShouldBe(["今日前往"]);
        await scene.Arrived(wang, task);
        (await lead.GetAsync("/api/sources/map/layers/officers").Done()).Each("marks", "state").ShouldBe(["正在现场"]);
    }

    [Fact]
    public async Task What_belongs_to_no_source_lies_where_it_was_seen()
    {
        await MattersScene.Set(host);
        host.Clock.SetBeijing(2026, 11, 18, 10);
        using var worker = await host.As(Role.GridWorker, "611022");
        using var lead = await host.As(Role.EnforcementLead, "611022");
        using var stranger = host.Anonymous();
        var seen = new
        {
            sourceCode = "routine_inspection",
            sourceSubcode = "grid",
            foundAt = host.Clock.GetUtcNow(),
            enterpriseId = "",
            outletId = "",
            target = "河滩",
            division = "611022",
            place = "桥下",
            element = "solid",
            content = "堆放渣土",
            fileIds = Array.Empty<string>(),
            longitude = 110.33,
            latitude = 33.69,
        };
        await MattersScene.Post(worker, "/api/clues", seen);
        (await Marks(worker)).ShouldHaveSingleItem().GetProperty("longitude").GetDouble().ShouldBe(110.33);
        (await worker.PostAsJsonAsync("/api/clues", seen with { latitude = 110.33 })).StatusCode.ShouldBe(HttpStatusCode.UnprocessableEntity);

        await MattersScene.Post(
            stranger,
            "/api/public/complaints",
            new
            {
                kind = "smell",
                lasting = "now",
                place = "桥头",
                text = "刺鼻",
                longitude = 110.33,
                latitude = 33.69,
            }
        );
        (await lead.GetFromJsonAsync<JsonElement>("/api/sources/map/layers/complaints")).GetProperty("marks").GetArrayLength().ShouldBe(1);
        (await lead.GetFromJsonAsync<JsonElement>("/api/sources/map/layers/complaints?division=611002")).GetProperty("marks").GetArrayLength().ShouldBe(0);
        (await worker.GetAsync("/api/sources/map/layers/complaints")).StatusCode.ShouldBe(HttpStatusCode.NotFound);
    }

    private static async Task<List<JsonElement>> Marks(HttpClient client) =>
        [.. (await client.GetFromJsonAsync<JsonElement>("/api/sources/map/layers/clues")).GetProperty("marks").EnumerateArray()];
}

[Trait("run", "full")]
public sealed class MapLayerOnSqlite(SqliteHost host) : MapLayerTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class MapLayerOnPostgres(PostgresHost host) : MapLayerTests(host), IClassFixture<PostgresHost>;
