using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Listings;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry.Imports;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Listings;

[Drives(typeof(ProposeListing), typeof(AdmitListing), typeof(RemoveListing), typeof(ExpelListing))]
public abstract class ListingTests(HostFixture host)
{
    [Fact]
    public async Task A_firm_on_the_positive_list_is_exempt_from_visits_until_it_is_removed_with_a_reason()
    {
        using var engineer = await host.Engineer();
        using var lead = await host.As(Role.EnforcementLead, "611000");
        var firm = await engineer.NewEnterprise("正面一厂");
        var id = await Propose(engineer, firm, "positive");
        (await Exempt(firm)).ShouldBeNull();
        var grounds = (await lead.GetAsync($"/api/listings/{id}/grounds").Done()).EnumerateArray().ToList();
        grounds.Select(ground => ground.GetProperty("deeds").GetArrayLength()).ShouldBe([0, 0, 0, 0]);
        (await lead.PostAsJsonAsync($"/api/listings/{id}/admit", new { version = 1, reason = " " }).Refused()).Status.ShouldBe(
            422,
            "the reviewer's word stays beside the proposal"
        );
        await lead.PostAsJsonAsync($"/api/listings/{id}/admit", new { version = 1, reason = "核对无误" }).Done();
        (await Exempt(firm)).ShouldBe("监督执法正面清单");
        (await engineer.PostAsJsonAsync("/api/listings", Form(firm, "special")).Refused()).Problem.GetProperty("code").GetString().ShouldBe("listing-ground");

        (await lead.PostAsJsonAsync($"/api/listings/{id}/remove", new { version = 2, reason = "" }).Refused()).Status.ShouldBe(422);
        await lead.PostAsJsonAsync($"/api/listings/{id}/remove", new { version = 2, reason = "举报经查实" }).Done();
        (await Exempt(firm)).ShouldBeNull();
        (await lead.GetAsync($"/api/listings/{id}").Done()).GetProperty("thing").GetProperty("removedFor").GetString().ShouldBe("举报经查实");
        await Propose(engineer, firm, "positive");
    }

    [Fact]
    public async Task Whose_time_is_over_leaves_the_list_by_itself_and_may_be_proposed_again()
    {
        host.Clock.SetBeijing(2026, 9, 1);
        using var engineer = await host.Engineer();
        using var lead = await host.As(Role.EnforcementLead, "611000");
        var firm = await engineer.NewEnterprise("届满厂");
        var id = await Propose(engineer, firm, "positive");
        (await engineer.PostAsJsonAsync("/api/listings", Form(firm, "positive")).Refused()).Status.ShouldBe(422);
        await lead.PostAsJsonAsync($"/api/listings/{id}/admit", new { version = 1, reason = "核对无误" }).Done();

        host.Clock.SetBeijing(2028, 9, 1);
        await host.InScope(async services =>
        {
            await services.GetRequiredService<WatchListings>().Run(default);
            return true;
        });
        using var later = await host.As(Role.EnforcementLead, "611000");
        var thing = (await later.GetAsync($"/api/listings/{id}").Done()).GetProperty("thing");
        (thing.GetProperty("state").GetString(), thing.GetProperty("removedFor").GetString(), thing.GetProperty("until").GetString()).ShouldBe(
            ("removed", "期限届满", "2028-08-31")
        );
        host.Clock.SetBeijing(2026, 9, 1);
    }

    [Fact]
    public async Task Who_was_refused_may_be_proposed_again_and_nobody_decides_on_his_own_proposal()
    {
        using var engineer = await host.Engineer();
        using var lead = await host.As(Role.EnforcementLead, "611000");
        var firm = await engineer.NewEnterprise("再提厂");
        var id = await Propose(engineer, firm, "special");
        (await engineer.PostAsJsonAsync($"/api/listings/{id}/refuse", new { version = 1, reason = "理由不足" }).Refused()).Status.ShouldBe(403);
        await lead.PostAsJsonAsync($"/api/listings/{id}/refuse", new { version = 1, reason = "理由不足" }).Done();
        await Propose(engineer, firm, "special");
    }

    [Fact]
    public async Task A_list_with_categories_asks_for_one()
    {
        using var engineer = await host.Engineer();
        var firm = await engineer.NewEnterprise("名录厂");
        var (_, problem) = await engineer.PostAsJsonAsync("/api/listings", Form(firm, "key-unit")).Refused();
        problem.GetProperty("errors").GetProperty("category")[0].GetString()!.ShouldStartWith("请选择类别");
        await Propose(engineer, firm, "key-unit", "大气环境");
        (await engineer.GetAsync($"/api/listings?q={Uri.EscapeDataString("名录厂")}").Done())
            .GetProperty("items")[0]
            .GetProperty("listName")
            .GetString()
            .ShouldBe("重点排污单位名录（大气环境）");
    }

    [Fact]
    public async Task A_yearly_list_lists_known_sources_and_says_what_to_do_about_the_others()
    {
        host.Clock.SetBeijing(2026, 9, 1);
        using var engineer = await host.Engineer();
        var (coded, named) = (await engineer.NewEnterprise("年度甲厂"), await Untagged("年度乙厂"));
        var code = (await engineer.GetAsync($"/api/sources/{coded}").Done()).Text("creditCode");
        const string head = "单位名称,统一社会信用代码,地市,行业类别\n";
        var list = $"{head}改了名的甲厂,{code},商洛,水泥\n年度乙厂,-,商洛,水泥\n年度丙厂,-,商洛,水泥\n年度乙厂,91611002MA0000999X,商洛,水泥\n";

        var batch = await Year(list, 2026);
        (batch.GetProperty("good").GetInt32(), batch.GetProperty("bad").GetInt32()).ShouldBe((2, 2), batch.ToString());
        Lists.Faults(batch)[0].ShouldBe("行4 企业名称：管辖范围内未登记“年度丙厂”，请先登记企业，或核对代码和名称。");
        Lists.Faults(batch)[1].ShouldContain("不同，请核对");
        await engineer.TakeIn(batch);
        (await Standing(coded)).ShouldBe([("水环境", 2026, "listed", "2027-03-31"), ("大气环境", 2026, "listed", "2027-03-31")], ignoreOrder: true);
        (await Standing(named)).Count.ShouldBe(2);

        // Whoever is on the list is a key unit everywhere, with or without the tag.
        foreach (var path in new[] { "/api/sources?tag=重点排污单位", "/api/disclosures?year=2026" })
            (await engineer.GetAsync($"{path}&q={Uri.EscapeDataString("年度乙厂")}").Done()).GetProperty("total").GetInt32().ShouldBe(1, path);
        (await engineer.GetAsync($"/api/disclosures?year=2025&q={Uri.EscapeDataString("年度乙厂")}").Done()).GetProperty("total").GetInt32().ShouldBe(0);
        (await host.InScope(services => services.GetRequiredService<ISources>().ListKeyUnitIds(default))).ShouldContain(named);

        // Who is on it already is not listed twice, and an old list is history at once.
        await engineer.TakeIn(await Year(list, 2026));
        (await Standing(coded)).Count.ShouldBe(2);
        var old = await Year($"{head}年度甲厂,,,\n", 2023);
        old.GetProperty("canBeUndone").GetBoolean().ShouldBeTrue();
        await engineer.TakeIn(old);
        (await Standing(coded)).ShouldContain(("水环境", 2023, "removed", "2024-03-31"));

        await engineer.PostAsJsonAsync($"/api/imports/batches/{old.Id()}/undo", new { reason = "年度填错" }).Done();
        (await Standing(coded)).Count.ShouldBe(2);

        async Task<string> Untagged(string name)
        {
            var form = JsonSerializer.SerializeToNode(RegistryHosts.Enterprise(name))!;
            form["tags"] = new System.Text.Json.Nodes.JsonArray();
            return (await engineer.PostAsJsonAsync("/api/sources", form).Done()).Id();
        }

        Task<JsonElement> Year(string content, int year) =>
            Lists.AsPage(
                engineer,
                "listings",
                System.Text.Encoding.UTF8.GetBytes(content),
                "名录.csv",
                new()
                {
                    ["given"] = JsonSerializer.Serialize(
                        new Dictionary<string, string>
                        {
                            ["年度"] = $"{year}",
                            ["名录类别"] = "水环境、大气环境",
                            ["依据文件"] = $"关于公布{year}年重点排污单位名录的通知",
                        }
                    ),
                }
            );

        async Task<List<(string, int, string, string)>> Standing(string firm) =>
            [
                .. (await engineer.GetAsync($"/api/listings?size=100&q={Uri.EscapeDataString("年度")}").Done())
                    .GetProperty("items")
                    .EnumerateArray()
                    .Where(row => row.Text("enterpriseId") == firm)
                    .Select(row => (row.Text("listName").Split('（', '）')[1], row.GetProperty("year").GetInt32(), row.Text("state"), row.Text("until"))),
            ];
    }

    [Fact]
    public async Task A_published_list_ticks_its_categories_in_columns_of_their_own()
    {
        host.Clock.SetBeijing(2026, 9, 1);
        using var engineer = await host.Engineer();
        await engineer.NewEnterprise("打勾甲厂");
        await engineer.NewEnterprise("打勾乙厂");
        const string list = "序号,企业名称,水环境,大气环境,年度,依据文件\n1,打勾甲厂,√,√,2026,演环发〔2026〕3号\n2,打勾乙厂,,√,2026,演环发〔2026〕3号\n";
        var batch = await Lists.AsPage(engineer, "listings", list);
        Lists.Faults(batch).ShouldBeEmpty(batch.ToString());
        await engineer.TakeIn(batch);
        (await engineer.GetAsync($"/api/listings?q={Uri.EscapeDataString("打勾")}").Done())
            .GetProperty("items")
            .EnumerateArray()
            .Select(row => $"{row.Text("enterpriseName")} {row.Text("listName").Split('（', '）')[1]}")
            .ShouldBe(["打勾甲厂 水环境", "打勾甲厂 大气环境", "打勾乙厂 大气环境"], ignoreOrder: true);
    }

    private Task<string?> Exempt(string firm) => host.InScope(services => services.GetRequiredService<IListings>().FindExemptingList(firm, default));

    private static object Form(string firm, string list, string? category = null) =>
        new
        {
            enterpriseId = firm,
            list,
            category,
            reason = "两年内没有违法，自动监测稳定",
        };

    private static async Task<string> Propose(HttpClient engineer, string firm, string list, string? category = null) =>
        (await engineer.PostAsJsonAsync("/api/listings", Form(firm, list, category)).Done()).Id();
}

[Trait("run", "quick")]
public sealed class ListingOnSqlite(SqliteHost host) : ListingTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class ListingOnPostgres(PostgresHost host) : ListingTests(host), IClassFixture<PostgresHost>;
