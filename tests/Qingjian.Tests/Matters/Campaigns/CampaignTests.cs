using System.Net;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Matters;
using Qingjian.Matters.Campaigns;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Campaigns;

/// <summary>绿色护考: schools, what lies around them, rounds in the night, a bulletin; and an enterprise that is inspected for it.</summary>
[Drives(
    typeof(BeginCampaign),
    typeof(ChangeGroups),
    typeof(AddPoints),
    typeof(RestorePoint),
    typeof(RecordPoint),
    typeof(InspectPoint),
    typeof(RecheckProblem),
    typeof(Qingjian.Matters.Campaigns.EndPoint),
    typeof(IssueBulletin),
    typeof(EndCampaign),
    typeof(DiscoverSource)
)]
public abstract class CampaignTests(HostFixture host)
{
    [Fact]
    public async Task Schools_are_kept_quiet_before_an_examination()
    {
        host.Clock.SetBeijing(2026, 11, 1, 10);
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        using var wang = await scene.Officer(scene.Wang, "王执法");

        object Begin(string until) =>
            new
            {
                kind = "exams",
                title = "2026年绿色护考",
                scheme = "考点周边500米内的工地夜间停工",
                from = "2026-11-01",
                until,
            };
        (await lead.PostAsJsonAsync("/api/campaigns", Begin("2026-10-01")).Refused()).Problem.Text("code").ShouldBe("campaign-days");
        var id = (await lead.PostAsJsonAsync("/api/campaigns", Begin("2026-11-10")).Done()).Id();
        var at = $"/api/campaigns/{id}";
        (await Add(lead, at, "一中\t33.87\t109.94").Refused()).Problem.Text("code").ShouldBe("campaign-places");
        var added = await Add(lead, at, "名称\t经度\t纬度\n一中\t109.9401\t33.8701\n\n二中　１０９．５　33°54′", 500).Done();
        added.GetProperty("added").GetInt32().ShouldBe(3);
        (await Add(lead, at, "一 中,109.9401,33.8701").Done()).GetProperty("known").GetInt32().ShouldBe(1);

        var points = (await lead.GetAsync($"/api/campaign-points?campaignId={id}").Done())
            .GetProperty("items")
            .EnumerateArray()
            .ToDictionary(point => point.Text("name"));
        var works = points.Values.Single(point => point.GetProperty("enterpriseId").ValueKind == JsonValueKind.String);
        works.Text("near").ShouldBe("一中");
        (await Add(lead, at, $"{works.Text("name")},109.9401,33.8701").Done()).GetProperty("known").GetInt32().ShouldBe(1, "its name means the enterprise");
        (await Record(lead, points["一中"].Id(), "clean").Refused()).Problem.Text("code").ShouldBe("campaign-not-running");
        using var reviewer = await host.As(Role.LegalReviewer);
        (await Knows(lead), await Knows(wang), await Knows(reviewer)).ShouldBe((true, false, false));
        await lead.PostAsJsonAsync(
                $"{at}/group",
                new
                {
                    version = await Version(lead, at),
                    name = "夜间组",
                    members = "王执法",
                }
            )
            .Done();
        await lead.PostAsJsonAsync($"{at}/start", new { version = await Version(lead, at) }).Done();
        (await Knows(wang), await Knows(reviewer)).ShouldBe((true, false));

        (await Add(lead, at, "三中,109.9,33.9").Done()).GetProperty("added").GetInt32().ShouldBe(1);
        var third = (await lead.GetAsync($"/api/campaign-points?campaignId={id}&q=三中").Done()).GetProperty("items")[0].Id();
        await lead.PostAsJsonAsync($"/api/campaign-points/{third}/remove", new { version = 1, reason = "没有考场" }).Done();
        await Record(wang, points["一中"].Id(), "clean").Done();
        (await Record(wang, points["二中"].Id(), "found").Refused()).Problem.Text("code").ShouldBe("point-note");
        await Record(wang, points["二中"].Id(), "found", "门口工地夜间浇筑").Done();
        (await lead.PostAsJsonAsync($"/api/campaign-points/{points["一中"].Id()}/inspect", new { version = 2 }).Refused()).Status.ShouldBe(422);
        await lead.PostAsJsonAsync($"/api/campaign-points/{works.Id()}/inspect", new { version = 1 }).Done();
        var task = (await lead.GetAsync($"/api/campaign-points/{works.Id()}").Done()).GetProperty("thing").Text("taskId");
        (await Knows(wang), await Knows(reviewer)).ShouldBe((false, false));
        await MattersScene.Post(
            lead,
            $"/api/tasks/{task}/dispatch",
            new
            {
                version = 1,
                lead = scene.Wang,
                second = scene.Li,
            }
        );
        await MattersScene.Post(wang, $"/api/tasks/{task}/accept", new { version = 2 });
        var record = await scene.Arrived(wang, task);
        await scene.Filled(wang, record, found: false);
        (await scene.Seal(wang, record)).EnsureSuccessStatusCode();
        (await Knows(reviewer)).ShouldBeTrue();

        var progress = await lead.GetAsync($"{at}/progress").Done();
        var totals = progress.GetProperty("totals");
        (
            totals.GetProperty("points").GetInt32(),
            totals.GetProperty("done").GetInt32(),
            totals.GetProperty("found").GetInt32(),
            totals.GetProperty("problems").GetInt32()
        ).ShouldBe((3, 3, 1, 1));
        (await lead.GetStringAsync("/api/problems?q=浇筑")).ShouldContain("二中");

        // A recheck is secret until its officers arrive, and what is still wrong is not listed twice.
        var again = new { problemId = (await Finding(lead)).Id() };
        var recheck = (await lead.PostAsJsonAsync($"{at}/rechecks", again).Done()).Id();
        (await lead.PostAsJsonAsync($"{at}/rechecks", again).Code()).ShouldBe("recheck-open");
        (await Finding(wang)).GetProperty("recheck").ValueKind.ShouldBe(JsonValueKind.Null);
        host.Clock.SetBeijing(2026, 11, 1, 15);
        await lead.Take($"/api/tasks/{recheck}", "dispatch", new { lead = scene.Wang, second = scene.Li }).Done();
        (await Finding(wang)).GetProperty("recheck").Text("visitOn").ShouldBe("2026-11-01");
        await wang.Take($"/api/tasks/{recheck}", "accept").Done();
        await scene.Arrived(wang, recheck);
        var refused = await host.InScope(async services =>
        {
            var visit = await services.GetRequiredService<MattersDb>().Tasks.FindAsync(recheck);
            return await services.GetRequiredService<Workflow<FieldTask>>().Run<TakeFeedback, Visit>(visit!, new(true, "仍在夜间浇筑", ""), default);
        });
        refused.ShouldBeNull();
        (await Finding(lead)).GetProperty("recheck").GetProperty("found").GetBoolean().ShouldBeTrue();
        await lead.PostAsJsonAsync($"{at}/rechecks", again).Done();

        await lead.PostAsJsonAsync(
                $"{at}/bulletin",
                new
                {
                    version = await Version(lead, at),
                    from = "2026-11-01",
                    until = "2026-11-01",
                    next = "考试当天全天值守",
                }
            )
            .Done();
        await lead.PostAsJsonAsync($"{at}/end", new { version = await Version(lead, at), summary = "考试期间没有噪声投诉" }).Done();
        (await lead.GetAsync(at).Done()).GetProperty("papers").GetArrayLength().ShouldBe(1);
        (await Add(lead, at, "三中,109.9,33.9").Refused()).Problem.Text("code").ShouldBe("campaign-ended");
        (await lead.GetAsync("/api/campaigns/totals").Done())
            .EnumerateArray()
            .Single(each => each.Text("campaignId") == id)
            .GetProperty("done")
            .GetInt32()
            .ShouldBe(3);

        async Task<JsonElement> Finding(HttpClient who) => (await who.Read($"{at}/board")).GetProperty("problems").EnumerateArray().ShouldHaveSingleItem();

        // The list of points and the enterprise's history agree.
        async Task<bool> Knows(HttpClient who)
        {
            var listed = (await who.Read($"/api/campaign-points?campaignId={id}")).Each("items", "id").Contains(works.Id());
            (await who.GetStringAsync($"/api/sources/{works.Text("enterpriseId")}/history")).Contains(id, StringComparison.Ordinal).ShouldBe(listed);
            return listed;
        }
    }

    [Fact]
    public async Task A_county_surveys_its_stretch_for_the_city_and_what_it_finds_gets_a_file()
    {
        host.Clock.SetBeijing(2026, 11, 2, 10);
        using var city = await host.As(Role.EnforcementLead, "611000");
        using var county = await host.As(Role.EnforcementLead, "611022");
        using var other = await host.As(Role.EnforcementLead, "611026");
        var id = (
            await city.PostAsJsonAsync(
                    "/api/campaigns",
                    new
                    {
                        kind = "survey",
                        title = "丹江排口排查",
                        scheme = "沿河步行",
                        from = "2026-11-01",
                        until = "2026-11-30",
                    }
                )
                .Done()
        ).Id();
        var at = $"/api/campaigns/{id}";
        await Add(city, at, "丹凤段,110.33,33.69\n商州段,109.94,33.87").Done();
        await city.Take(at, "start").Done();

        (await other.GetAsync(at)).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        (await county.Box("todo")).ShouldContain(id);
        (await county.Take(at, "end", new { summary = "我们查完了" }).Code()).ShouldBe("guest-watches");
        var point =
            $"/api/campaign-points/{(await county.GetAsync($"/api/campaign-points?campaignId={id}").Done()).Each("items", "id").ShouldHaveSingleItem()}";
        var found = new
        {
            kind = "outfall",
            name = "龙驹寨桥下排污口",
            longitude = 110.331,
            latitude = 33.691,
            fileIds = new[] { await MattersScene.Upload(county, "排口.png", 5) },
            owner = "某砂场",
        };
        (await county.Take(point, "discover", found with { longitude = 109.94, latitude = 33.87 }).Code()).ShouldBe("survey-place");
        await county.Take(point, "discover", found).Done();
        (await county.Take(point, "discover", found).Code()).ShouldBe("survey-known");
        await county.Take(point, "record", new { result = "clean" }).Done();
        await host.DeliverEvents();

        var source = (await county.GetAsync("/api/sources?q=龙驹寨").Done()).GetProperty("items")[0];
        (source.Text("kind"), source.Text("division")).ShouldBe(("river-outfall", "611022"));
        (await county.GetStringAsync($"/api/sources/{source.Id()}/history")).ShouldContain("某砂场");
        var discovered = (await city.GetAsync($"/api/campaign-points?campaignId={id}&state=discovered").Done()).Each("items", "id").Single();
        (await city.GetByteArrayAsync($"/api/campaign-points/{discovered}/photos/{found.fileIds[0]}")).ShouldNotBeEmpty();
        (await city.GetAsync($"/api/campaign-points?campaignId={id}&state=waiting").Done()).Each("items", "name").ShouldBe(["商州段"]);
    }

    [Fact]
    public async Task Places_of_one_name_far_apart_are_two_and_a_removed_one_comes_back_once()
    {
        host.Clock.SetBeijing(2026, 11, 1, 10);
        using var lead = await host.As(Role.EnforcementLead, "611000");
        var id = (
            await lead.PostAsJsonAsync(
                    "/api/campaigns",
                    new
                    {
                        kind = "exams",
                        title = "中考护考",
                        scheme = "查噪声",
                        from = "2026-11-01",
                        until = "2026-11-10",
                    }
                )
                .Done()
        ).Id();
        const string schools = "城关中学,109.94,33.87\n城关中学,110.15,34.09\n城关中学,109.9402,33.8701";
        (await Added()).ShouldBe(2);
        var point = (await lead.GetAsync($"/api/campaign-points?campaignId={id}").Done()).Each("items", "id")[0];
        await lead.Take($"/api/campaign-points/{point}", "remove", new { reason = "点错了" }).Done();
        await lead.Take($"/api/campaign-points/{point}", "restore").Done();
        (await Added()).ShouldBe(0);
        await lead.Take($"/api/campaign-points/{point}", "remove", new { reason = "又点错了" }).Done();
        (await Added()).ShouldBe(1);
        (await lead.Take($"/api/campaign-points/{point}", "restore").Code()).ShouldBe("point-known");

        async Task<int> Added() => (await Add(lead, $"/api/campaigns/{id}", schools).Done()).GetProperty("added").GetInt32();
    }

    private static async Task<long> Version(HttpClient who, string at) => (await who.GetAsync(at).Done()).GetProperty("version").GetInt64();

    private static Task<HttpResponseMessage> Add(HttpClient who, string at, string places, int? around = null) =>
        who.PostAsJsonAsync($"{at}/points", new { places, around });

    private static Task<HttpResponseMessage> Record(HttpClient who, string point, string result, string? note = null) =>
        who.PostAsJsonAsync(
            $"/api/campaign-points/{point}/record",
            new
            {
                version = 1,
                result,
                note,
            }
        );
}

[Trait("run", "quick")]
public sealed class CampaignOnSqlite(SqliteHost host) : CampaignTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class CampaignOnPostgres(PostgresHost host) : CampaignTests(host), IClassFixture<PostgresHost>;
