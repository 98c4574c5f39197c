using System.Linq.Expressions;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Search;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Qingjian.Tests.Registry;
using Qingjian.Tests.Registry.Imports;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Search;

/// <summary>The one search over matters.</summary>
public abstract class SearchTests(HostFixture host)
{
    // They are opened from their sampler and from 案由库.
    private static readonly string[] WithoutList = ["sample", "cause-draft"];

    // Whoever reads these lists also reads the main list of their entities, which is queried in their place.
    private static readonly string[] Secondary = ["/api/outreach", "/api/clue-transfers"];

    [Fact]
    [Trait("run", "quick")]
    public async Task An_order_is_found_by_the_end_of_its_number_with_what_came_of_it_and_only_by_those_who_may_read_it()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        var order = await Order(lead, "SL2026121500123", "料场夜间装卸扬尘，来电人张三丰，电话13812345678");
        var other = await Order(lead, "SL2026121500123X9", "烧烤店的油烟");
        await lead.Take($"/api/complaints/{order.Id()}", "accept", new { matter = "砂石料露天堆放", enterpriseId = scene.EnterpriseId }).Done();
        var clue = (await lead.Read($"/api/complaints/{order.Id()}")).GetProperty("thing").Text("clueId");
        var task = await scene.TaskFor(lead, clue);

        var found = await Find(lead, "1500123");
        found.Each("hits", "id").First().ShouldBe(order.Id());
        found.GetProperty("hits")[0].GetProperty("facts").ToString().ShouldContain("SL2026121500123");
        found.Each("related", "id").ShouldBe([clue, task], ignoreOrder: true);
        found.Each("sources", "id").ShouldBe([scene.EnterpriseId]);
        (await lead.Read(found.GetProperty("hits")[0].Text("filePath"))).GetProperty("steps").GetArrayLength().ShouldBeGreaterThan(1);

        // Every number as it is typed on a keyboard, and words in any order.
        foreach (var hit in found.GetProperty("related").EnumerateArray().Prepend(found.GetProperty("hits")[0]))
        {
            var typed = hit.GetProperty("numbers")[0].GetString()!.Replace('〔', '[').Replace('〕', ']').TrimEnd('号');
            string[] ways =
            [
                typed,
                string.Concat(typed.Select(sign => char.IsAsciiLetterOrDigit(sign) ? (char)(sign + 0xFEE0) : sign)),
                typed.Replace("[", "字﹝", StringComparison.Ordinal).Replace("]", "﹞第", StringComparison.Ordinal),
                typed.Contains(']', StringComparison.Ordinal) ? typed.Replace("[", "", StringComparison.Ordinal).Replace(']', '-') + "号" : typed,
            ];
            foreach (var way in ways)
                (await Find(lead, way)).Each("hits", "id").FirstOrDefault().ShouldBe(hit.Id(), way);
        }
        (await Find(lead, "sl2026121500123x9")).Each("hits", "id").ShouldBe([other.Id()]);
        (await Find(lead, "装卸 12345")).Each("hits", "id").ShouldContain(order.Id());
        (await Find(lead, "装卸 烧烤")).Each("hits", "id").ShouldBeEmpty();
        var cut = await lead.Read("/api/search/matters?q=SL20261215001&most=1");
        cut.GetProperty("hits").GetArrayLength().ShouldBe(1);
        cut.GetProperty("total").GetInt32().ShouldBe((await lead.Read("/api/search/matters?q=SL20261215001&most=100")).GetProperty("hits").GetArrayLength());

        foreach (var secret in new[] { "张三丰", "13812345678", "１３８１２３４５６７８", "5678", "%%", "__" })
            (await Find(lead, secret)).Each("hits", "id").ShouldBeEmpty(secret);
        foreach (
            var (role, division, firm) in new (Role, string, string?)[]
            {
                (Role.EnforcementLead, "611021", null),
                (Role.GridWorker, "611002", null),
                (Role.Enterprise, "611002", scene.EnterpriseId),
                (Role.Police, "611000", null),
            }
        )
        {
            using var who = await host.As(role, division, firm);
            foreach (var text in new[] { "1500123", "砂石料", "2026" })
                (await Find(who, text)).Each("hits", "id").ShouldBeEmpty($"{role} {text}");
        }
    }

    [Fact]
    public async Task A_decision_is_listed_with_its_party()
    {
        var story = await CaseStory.Begin(host);
        await story.ToServed();
        var title = (await Find(story.Officer, "行政处罚决定书")).Each("hits", "title").First();
        title.ShouldStartWith("行政处罚决定书：演示丹江水质净化有限公司");
    }

    [Fact]
    public async Task Any_part_of_a_text_finds_it()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        using var lead = await (await MattersScene.Set(host)).Lead();
        var id = (await Order(lead, "QT77", "𠮷祥喷漆房（东区）VOCs超出30%_a")).Id();
        foreach (var text in new[] { "漆", "喷漆", "𠮷", "𠮷祥", "vocS", "房[东区]v", "喷漆 超出", "喷 超", "30%_", "qt77" })
            (await lead.Read($"/api/complaints?q={Uri.EscapeDataString(text)}")).Each("items", "id").ShouldBe([id], text);
        foreach (var text in new[] { "漆喷", "超出 喷漆", "喷漆超出" })
            (await lead.Read($"/api/complaints?q={Uri.EscapeDataString(text)}")).Each("items", "id").ShouldBeEmpty(text);
    }

    [Fact]
    public async Task A_common_word_finds_the_newest_matters_and_the_one_whose_number_ends_in_it()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        using var lead = await (await MattersScene.Set(host)).Lead();
        var ids = new List<string>();
        for (var at = 0; at < 203; at++)
        {
            host.Clock.SetBeijing(2026, 11, 18, 10 + (at / 60), at % 60);
            ids.Add((await Order(lead, at == 0 ? "K0W88" : $"W88K{at}", at == 0 ? "猪场恶臭，多次举报" : "猪场恶臭")).Id());
        }
        var found = await Find(lead, "猪场");
        (found.Each("hits", "id").First(), found.GetProperty("total").GetInt32(), found.GetProperty("more").GetBoolean()).ShouldBe((ids[^1], 200, true));
        (await Find(lead, "w88")).Each("hits", "id").First().ShouldBe(ids[0]);
        // All of them have this word as their kind, which alone finds nothing.
        (await Find(lead, "举报")).Each("hits", "id").ShouldContain(ids[0]);
    }

    [Fact]
    public async Task A_text_in_full_width_is_found_in_either_width()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        using var lead = await (await MattersScene.Set(host)).Lead();
        var id = (await Order(lead, "QT79", "海棠路１８号Ｂ座的油烟")).Id();
        foreach (var text in new[] { "海棠路１８号", "海棠路18号", "18号 油烟" })
            (await Find(lead, text)).Each("hits", "id").ShouldBe([id], text);
    }

    [Fact]
    public async Task What_an_earlier_build_stored_is_entered_as_a_commit_would_have()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        var id = (await Order(lead, "QT78", "旧版本存下的鸭棚")).Id();
        await lead.Take($"/api/complaints/{id}", "accept", new { matter = "鸭粪直排", enterpriseId = scene.EnterpriseId }).Done();
        var (database, written) = (host.Services.GetRequiredService<MainDatabase>(), await Rows());
        await database.Execute("DELETE FROM platform_search", default);
        (await Find(lead, "鸭棚")).Each("hits", "id").ShouldBeEmpty();
        await host.Migrate(DataMigration.SearchIndex);
        await host.Migrate(DataMigration.SearchIndex);
        (await Rows()).ShouldBe(written, ignoreOrder: true);
        (await Find(lead, "鸭棚")).Each("hits", "id").ShouldContain(id);

        Task<List<string>> Rows() =>
            host
                .Services.GetRequiredService<MainDatabase>()
                .Rows("SELECT thing || thing_id || area || words FROM platform_search", row => row.GetString(0), default);
    }

    [Fact]
    public async Task The_bureau_is_found_by_its_telephone_and_an_article_by_its_bare_number()
    {
        using var lead = await (await MattersScene.Set(host)).Lead();
        await host.InScope(all =>
            all.GetRequiredService<Qingjian.Registry.RegistryDb>().Organisations.ExecuteUpdateAsync(set => set.SetProperty(each => each.Phone, "0914-2312369"))
        );
        (await lead.Read("/api/search?q=2312369")).EnumerateArray().Select(hit => hit.Text("kind")).Distinct().ShouldBe(["机构"]);
        (await lead.Read("/api/statutes/search?q=1120")).GetProperty("hits")[0].GetProperty("article").Text("label").ShouldBe("第一千一百二十条");
    }

    [Fact]
    public async Task A_source_is_found_by_its_telephone_and_by_a_name_with_a_word_left_out()
    {
        await MattersScene.Set(host);
        using var engineer = await host.Engineer();
        await engineer.TakeIn(
            await Lists.AsPage(
                engineer,
                "enterprises",
                "企业名称,区划代码,地址,行业代码,无代码,联系电话\n山阳县同心水泥有限公司,611024,东路1号,3011,是,0914-8321777",
                changes: true
            )
        );
        foreach (
            var text in new[]
            {
                "山阳水泥",
                "山阳同心水泥",
                "山阳水泥厂",
                "山阳区同心水泥",
                "(0914) 832 1777",
                "0914-8321777",
                "8321777",
                "０９１４８３２１７７７",
            }
        )
            (await engineer.Read($"/api/search?q={Uri.EscapeDataString(text)}"))[0].Text("title").ShouldBe("山阳县同心水泥有限公司", text);
    }

    [Fact]
    public async Task Every_kind_of_matter_is_asked_about_and_the_index_holds_what_its_list_searches()
    {
        var kinds = host.Services.GetRequiredService<SearchedKinds>().All;
        host.Services.GetServices<EntityStore>().Except(kinds.Select(kind => kind.Life)).Select(life => life!.Type).ShouldBe(WithoutList, ignoreOrder: true);
        var lacking = await host.InScope(async all =>
        {
            // Each query is compiled anew, so the short run tries a third of the kinds.
            foreach (var kind in kinds.DistinctBy(kind => kind.List.Thing).Where(kind => Host.Abuse.Campaign.Asks(kind.Path)))
            {
                (await kind.List.Among(["none"], "没有这个词9", all, default)).ShouldBeEmpty(kind.Path);
                (await kind.List.Describe(["none"], all, default)).ShouldBeEmpty(kind.Path);
            }
            var tables = all.GetServices<SearchedTable>().ToList();
            return (
                from kind in kinds.Where(kind => !Secondary.Contains(kind.Path))
                let db = (kind.Life?.Db ?? tables.Single(table => table.Thing == kind.List.Thing).Db)(all)
                let held = SearchRow.FieldsOf(db.Model.FindEntityType(kind.List.Thing)!).Select(field => field.Name)
                from field in kind.List.Fields
                where field.Body is not MemberExpression { Expression: ParameterExpression } member || !held.Contains(member.Member.Name)
                select $"{kind.Path} {field}"
            ).ToList();
        });
        lacking.ShouldBeEmpty();
    }

    private static Task<JsonElement> Find(HttpClient who, string text) => who.Read($"/api/search/matters?q={Uri.EscapeDataString(text)}");

    private static Task<JsonElement> Order(HttpClient lead, string outerNumber, string text) =>
        lead.PostAsJsonAsync(
                "/api/complaints",
                new
                {
                    channel = "cityLine",
                    kind = "smell",
                    division = "611002",
                    place = "幸福小区东侧",
                    text,
                    outerNumber,
                }
            )
            .Done();
}

[Trait("run", "full")]
public sealed class SearchOnSqlite(SqliteHost host) : SearchTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class SearchOnPostgres(PostgresHost host) : SearchTests(host), IClassFixture<PostgresHost>;
