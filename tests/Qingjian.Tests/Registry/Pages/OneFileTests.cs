using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Matters;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Pages;

/// <summary>一源一档: a fact is the same wherever it is read, and what happens anywhere stands in the file.</summary>
public abstract class OneFileTests(HostFixture host)
{
    [Fact]
    public async Task A_changed_name_and_place_stand_alike_on_file_list_map_and_export()
    {
        host.Clock.SetBeijing(2026, 9, 1, 10);
        using var engineer = await host.Engineer();
        var id = await engineer.NewEnterprise("一处水泥厂");
        var code = (await engineer.GetAsync($"/api/sources/{id}").Done()).Text("creditCode");
        await engineer.PutAsJsonAsync($"/api/sources/{id}", RegistryHosts.Enterprise("一处新材料厂", code, lon: 109.94, lat: 33.87, version: 1)).Done();

        var file = await engineer.GetAsync($"/api/sources/{id}").Done();
        var row = (await engineer.GetAsync("/api/sources?q=一处").Done()).GetProperty("items").EnumerateArray().Single();
        var spot = (await engineer.GetAsync("/api/sources/map?q=一处").Done()).GetProperty("spots").EnumerateArray().Single();
        var sheet = await engineer.GetStringAsync("/api/sources/export?q=一处&format=csv");
        file.Text("name").ShouldBe("一处新材料厂");
        foreach (var fact in new[] { "name", "divisionName", "condition" })
        {
            (row.Text(fact), spot.Text(fact)).ShouldBe((file.Text(fact), file.Text(fact)));
            sheet.ShouldContain(file.Text(fact));
        }
    }

    [Fact]
    public async Task The_list_tells_the_bureau_the_last_visit_the_open_problems_and_the_end_of_the_permit()
    {
        host.Clock.SetBeijing(2026, 10, 13, 10);
        var scene = await MattersScene.Set(host);
        using var engineer = await host.Engineer();
        using var lead = await scene.Lead();
        using var firm = await host.As(Role.Enterprise, "611002", scene.EnterpriseId);
        (await Standing(lead)).ShouldBe(("", "0", ""));

        var answers = new
        {
            number = "91611000MA6TGX0P1L001P",
            level = "重点管理",
            valid_to = "2028-06-30",
        };
        await engineer.PostAsJsonAsync($"/api/sources/{scene.EnterpriseId}/entries", new { kind = "permit", answers }).Done();
        await MattersScene.Post(
            lead,
            "/api/problems",
            new
            {
                source = "superior",
                matter = "料场未封闭",
                enterpriseId = scene.EnterpriseId,
            }
        );
        var task = await scene.TaskFor(lead, (await scene.ClueFromExceedance(lead)).Id());
        (await Standing(lead)).ShouldBe(("", "1", "2028-06-30"), "a visit that is only planned is none");
        await host.InScope(services =>
            services
                .GetRequiredService<MattersDb>()
                .Tasks.Where(each => each.Id == task)
                .ExecuteUpdateAsync(set => set.SetProperty(each => each.InspectionId, "record").SetProperty(each => each.FeedbackAt, host.Clock.GetUtcNow()))
        );
        (await Standing(lead)).ShouldBe(("2026-10-13", "1", "2028-06-30"));
        (await Standing(firm)).ShouldBe(("", "", "2028-06-30"));

        async Task<(string, string, string)> Standing(HttpClient who)
        {
            var row = (await who.Read("/api/sources?size=200")).GetProperty("items").EnumerateArray().Single(each => each.Id() == scene.EnterpriseId);
            return ($"{row.GetProperty("lastVisitOn")}", $"{row.GetProperty("openProblems")}", $"{row.GetProperty("permitUntil")}");
        }
    }

    [Fact]
    public async Task Lists_problems_and_complaints_stand_on_the_time_line_for_those_who_may_read_them()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        var scene = await MattersScene.Set(host);
        using var engineer = await host.Engineer();
        using var lead = await scene.Lead();
        using var worker = await host.As(Role.GridWorker, "611002");
        var firm = scene.EnterpriseId;
        var listing = await MattersScene.Post(
            engineer,
            "/api/listings",
            new
            {
                enterpriseId = firm,
                list = "positive",
                category = "",
                reason = "两年没有违法记录",
            }
        );
        await MattersScene.Post(lead, $"/api/listings/{listing.Id()}/admit", new { version = 1, reason = "符合条件" });
        await MattersScene.Post(
            lead,
            "/api/problems",
            new
            {
                source = "superior",
                matter = "料场未封闭",
                enterpriseId = firm,
            }
        );
        var complaint = await MattersScene.Post(
            lead,
            "/api/complaints",
            new
            {
                channel = "hotline",
                kind = "smell",
                division = "611002",
                place = "我家楼下",
                text = "刺鼻",
            }
        );
        await MattersScene.Post(
            lead,
            $"/api/complaints/{complaint.Id()}/accept",
            new
            {
                version = 1,
                matter = "夜间有异味",
                enterpriseId = firm,
            }
        );

        (await lead.GetAsync($"/api/sources/{firm}").Done()).GetProperty("lists")[0].GetProperty("exemptsFromVisit").GetBoolean().ShouldBeTrue();
        var pages = await Pages(lead);
        (pages.Contains("listings"), pages.Contains("problems"), pages.Contains("complaints")).ShouldBe((true, true, true));
        (await worker.GetAsync($"/api/sources/{firm}/history").Code()).ShouldBe("no-duty");
        (await lead.GetStringAsync($"/api/sources/{firm}/history")).ShouldNotContain("我家楼下");

        async Task<List<string>> Pages(HttpClient who) =>
            [
                .. (await who.GetAsync($"/api/sources/{firm}/history").Done())
                    .EnumerateArray()
                    .Select(line => line.GetProperty("path").GetString()?.Split('/')[1])
                    .OfType<string>()
                    .Distinct(),
            ];
    }
}

[Trait("run", "quick")]
public sealed class OneFileOnSqlite(SqliteHost host) : OneFileTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class OneFileOnPostgres(PostgresHost host) : OneFileTests(host), IClassFixture<PostgresHost>;
