using System.Net;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Matters.CrossChecks.Hits;
using Qingjian.Matters.CrossChecks.Settings;
using Qingjian.Matters.CrossChecks.Tables;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Files.Sheets;
using Qingjian.Tests.Exchange.Upward;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry;
using Qingjian.Tests.Registry.Imports;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.CrossChecks;

/// <summary>数据碰撞 from the import to the clue. Its comparisons are written in SQL, so both stores run all of it.</summary>
[Drives(
    typeof(RaiseCrossHit),
    typeof(SettleCrossHit),
    typeof(ReopenCrossHit),
    typeof(IdentifyCrossParty),
    typeof(RenewCrossHit),
    typeof(LapseCrossHit),
    typeof(ChangeChecks)
)]
public abstract class CrossCheckTests(HostFixture host) : IAsyncLifetime
{
    private const string Manifests = "危险废物转移联单",
        Heads = "产废单位,经营单位,国家联单编号,废物代码,移出时间,移出量,接受时间,接受量,单位,状态";

    private readonly List<string> imports = [];
    private HttpClient lead = null!;

    public async ValueTask InitializeAsync()
    {
        host.Clock.SetBeijing(2027, 1, 4, 10);
        await MattersScene.Set(host);
        lead = await host.As(Role.EnforcementLead, "611000");
    }

    public async ValueTask DisposeAsync()
    {
        await UndoAll();
        lead.Dispose();
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task A_hit_follows_its_exports_until_a_person_makes_it_a_clue()
    {
        using var engineer = await host.Engineer();
        using var county = await host.As(Role.EnforcementOfficer, "611021");
        await engineer.Sources("碰撞电镀有限公司,611002,东路8号");
        (await Standing("X14")).ShouldBe("missing -");
        string[] first =
        [
            Heads,
            Load("碰撞电镀有限公司", 1, 9240, 5120),
            Load("无档案的厂", 2, 8000, 8000),
            Load("作废的厂", 3, 9000, 100, "已作废"),
            "未出厂的厂,处置公司,9,336-064-17,,1,,,吨,待移出",
        ];
        await Bring(Manifests, first, "2026-12-01");
        (await Standing("X14")).ShouldBe("running -");
        await host.Compare();
        var hit = (await lead.Hits("X14")).ShouldHaveSingleItem();
        var at = $"/api/cross-hits/{hit.Id()}";
        hit.Text("sentence").ShouldBe("危险废物（336-064-17）1车次，共移出9.24吨，接受单位记载收到5.12吨");
        (await Standing("X14"), await Standing("X04")).ShouldBe(("ran 1", "missing -"));
        (await county.GetAsync($"{at}/detail")).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        (await lead.GetStringAsync($"/api/source-doubts/{hit.Text("enterpriseId")}")).ShouldContain("9.24吨");
        (await lead.Box("todo")).ShouldNotContain(hit.Id());

        // A later export corrects the weight. When it is taken back, the first counts again.
        var corrected = await Bring(Manifests, [Heads, Load("碰撞电镀有限公司", 1, 9240, 9200)], "2026-12-02");
        (await StateOf(at)).ShouldBe("lapsed");
        await Undo(corrected);
        (await StateOf(at)).ShouldBe("open");

        await lead.Take(at, "settle", new { reason = "连包装一起称了" }).Done();
        await Bring(Manifests, first, "2026-12-03");
        (await StateOf(at)).ShouldBe("usual");
        await lead.Take(at, "reopen", new { reason = "再看看" }).Done();
        await lead.Take(at, "settle", new { reason = "确是包装" }).Done();
        await Bring(Manifests, [Heads, Load("碰撞电镀有限公司", 4, 8880, 4600)]);
        (await StateOf(at)).ShouldBe("open");

        await lead.Take(at, "raise").Done();
        var clue = await lead.Read($"/api/clues/{(await lead.Read(at)).GetProperty("thing").Text("clueId")}");
        clue.Text("content").ShouldContain("危险废物（336-064-17）2车次，共移出18.12吨");
        clue.GetProperty("factTo").GetDateTimeOffset().Year.ShouldBe(2026);
        (await lead.Take(at, "reopen", new { reason = "点错了" }).Code()).ShouldBe("cross-clue");
        (await lead.Check("X14")).GetProperty("clues").GetInt32().ShouldBe(1);
        host.Clock.SetBeijing(2027, 6, 1);
        using var later = await host.As(Role.EnforcementLead, "611000");
        (await later.Check("X14")).Text("state").ShouldBe("stale");
        host.Clock.SetBeijing(2027, 1, 4, 10);
        await UndoAll();
        (await StateOf(at)).ShouldBe("raised");
        SheetReader
            .ReadAll(new MemoryStream(await lead.GetByteArrayAsync($"/api/files/{clue.Each("files", "id").Single()}")))
            .Try(out var frozen, out _)
            .ShouldBeTrue();
        frozen![1].Rows.Skip(1).Select(row => row.Cell(4)).ShouldBe(["20266199000001", "20266199000004"]);
    }

    [Fact]
    public async Task Absence_counts_only_where_the_other_list_is_complete_and_names_are_asked_about()
    {
        using var engineer = await host.Engineer();
        await engineer.Sources("相近水泥有限公司,611002,南路1号");
        var asked = await lead.Offer("纳税和购进", ["纳税人名称,所属期,环保税额", "相近县水泥有限公司,2026年第3季度,100", "毫不相干的厂,2026年第3季度,100"]);
        (asked.Each("doubts", "typed").Single(), asked.GetProperty("good").GetInt32()).ShouldBe(("相近县水泥有限公司", 1));

        await Bring(
            "纳税和购进",
            ["纳税人名称,所属期,环保税额,行业代码,区县", "原名水泥厂,2026年第3季度,100,3011,商州区", "洛南水泥厂,2026年第3季度,100,C3011,洛南县"]
        );
        await Bring("排污许可证", ["单位名称,许可证编号,有效期限", "相近水泥有限公司,P1,2024-01-01至2028-12-31"], area: "商州区");
        await host.Compare();
        var hit = (await lead.Hits("X02")).ShouldHaveSingleItem();
        (hit.Text("party"), hit.Text("division"), (await lead.Check("X02")).GetProperty("unjudged").GetInt32()).ShouldBe(("原名水泥厂", "611002", 1));

        var (at, firm) = ($"/api/cross-hits/{hit.Id()}", (await lead.Read("/api/sources?q=相近水泥")).Each("items", "id").Single());
        await lead.Take(at, "identify", new { enterpriseId = firm }).Done();
        (await StateOf(at)).ShouldBe("lapsed");
        await lead.Take(at, "identify").Done();
        (await StateOf(at)).ShouldBe("open");

        using var county = await host.As(Role.EnforcementLead, "611021");
        (await county.Check("X02")).Text("state").ShouldBe("missing");
        string[] permits = ["单位名称,许可证编号", "某厂,P2"];
        Lists.Faults(await county.Offer("排污许可证", permits)).ShouldHaveSingleItem().ShouldContain("覆盖地区");
        Lists.Faults(await lead.Offer("排污许可证", permits, exported: "2027-02-01")).ShouldHaveSingleItem().ShouldContain("不能晚于今天");
        (await county.PostAsJsonAsync("/api/cross-checks", new { code = "X02", paused = true }).Code()).ShouldBe("cross-shared");
    }

    [Fact]
    public async Task A_county_neither_changes_the_rows_of_the_city_nor_takes_over_its_hit()
    {
        string[] loads = [Heads, Load("市里查的厂", 1, 9240, 5120), Load("市里查的厂", 2, 9000, 5000)];
        await Bring(Manifests, loads);
        (await lead.Offer(Manifests, [Heads, loads[1], Load("市里查的厂", 2, 9000, 9000)])).Each("effects", "text").Count.ShouldBe(2);
        using var county = await host.As(Role.EnforcementLead, "611021");
        Lists
            .Faults(await county.Offer(Manifests, [Heads, Load("市里查的厂", 1, 9240, 9240)], area: "洛南县"))
            .ShouldHaveSingleItem()
            .ShouldContain("无权修改");
        imports.Add(await county.Bring(Manifests, [Heads, Load("市里查的厂", 3, 9000, 9000)], area: "洛南县"));
        await host.Compare();
        (await lead.Hits("X14")).ShouldHaveSingleItem().Text("division").ShouldBe("611000");
        (await county.PostAsJsonAsync($"{imports[^1]}/undo", new { reason = "导错了" })).EnsureSuccessStatusCode();
        imports.RemoveAt(imports.Count - 1);
    }

    [Fact]
    public async Task A_sample_without_its_time_cannot_be_judged_and_a_patch_is_visited_as_a_place()
    {
        await Bring("检测机构记录", ["检测机构,受检单位,报告编号,采样日期,采样人员,分析日期", "某检测公司,某厂,1号,2026-10-11,甲一,2026.10.12-2026.10.17"]);
        await Bring("图斑和航拍发现", ["图斑编号,经度,纬度,发现日期,地址", "T7,109.962,33.861,2026-11-20,河湾村"]);
        await host.Compare();
        (await lead.Check("X07")).GetProperty("unjudged").GetInt32().ShouldBe(1);
        var at = $"/api/cross-hits/{(await lead.Hits("X18")).ShouldHaveSingleItem().Id()}";
        await lead.Take(at, "raise").Done();
        var clue = await lead.Read($"/api/clues/{(await lead.Read(at)).GetProperty("thing").Text("clueId")}");
        new[] { clue.Text("target"), clue.Text("place") }.ShouldAllBe(text => text == "河湾村（东经109.962°，北纬33.861°）");
    }

    [Fact]
    public async Task A_missing_permit_is_asked_about_once()
    {
        using var engineer = await host.Engineer();
        string[] firms = ["在产的缺证水泥厂", "名单里有证的水泥厂", "没有动静的缺证水泥厂"];
        await engineer.Sources([.. firms.Select(name => $"{name},611002,北路1号")]);
        (await Lacks()).ShouldBe(["needed", "needed", "needed"]);
        await Bring("排污许可证", ["单位名称,许可证编号,有效期限", $"{firms[1]},P7,2024-01-01至2028-12-31", $"{firms[2]},P8,2019-01-01至2023-12-31"]);
        var tax = await Bring("纳税和购进", ["纳税人名称,所属期,环保税额", $"{firms[0]},2026年第3季度,100"]);
        await host.Compare();
        (await Lacks()).ShouldBe(["", "incomplete", "needed"]);
        var hit = (await lead.Hits("X02")).ShouldHaveSingleItem();
        (await lead.Read($"/api/source-doubts/{hit.Text("enterpriseId")}")).ToString().ShouldNotContain("/permits/");
        await Undo(tax);
        await host.Compare();
        (await Lacks()).ShouldBe(["needed", "incomplete", "needed"]);

        async Task<IEnumerable<string>> Lacks()
        {
            var rows = (await lead.Read("/api/permit-missing?q=水泥厂&tab=all")).GetProperty("items").EnumerateArray().ToList();
            var listed = rows.Single(row => row.Text("enterpriseName") == firms[1]);
            (await lead.Read($"/api/permit-missing?enterpriseId={listed.Text("enterpriseId")}&tab=all")).Each("items", "lack").ShouldBe([listed.Text("lack")]);
            return firms.Select(name => string.Concat(rows.Where(row => row.Text("enterpriseName") == name).Select(row => row.Text("lack"))));
        }
    }

    [Fact]
    public async Task A_bureau_tries_and_changes_a_tolerance()
    {
        await Bring(Manifests, [Heads, Load("甲容差厂", 1, 9000, 6000), Load("乙容差厂", 2, 9000, 4000), Load("乙容差厂", 3, 30000, 30000)]);
        var looser = new { code = "X14", tolerances = new Dictionary<string, decimal> { ["相差比例"] = 40 } };
        (await lead.PostAsJsonAsync("/api/cross-checks/try", looser).Done()).GetProperty("shares")[0].Each("first", "party").ShouldBe(["乙容差厂"]);
        await host.Compare();
        (await Standing("X14")).ShouldBe("ran 2");
        await Save(looser);
        (await lead.Hits("X14")).ShouldHaveSingleItem().Text("ruleText").ShouldContain("相差40%以上");
        await Save(new { code = "X14", paused = true });
        (await Standing("X14")).ShouldBe("paused -");
        await Save(new { code = "X14" });
        (await Standing("X14")).ShouldBe("ran 2");
        (await lead.PostAsJsonAsync("/api/cross-checks", new { code = "X14", tolerances = new { 相差比例 = -1 } }).Code()).ShouldBe("cross-tolerance");
    }

    [Fact]
    public async Task Names_of_households_and_samplers_are_not_stored()
    {
        await Bring(
            "用电用水",
            [
                "户名,户号,年月,用电量（万千瓦时）,纳税人识别号",
                "欧阳保密,77,202603,1.5,61100219800101123X",
                "王保密（出租）,78,202603,1.5,",
                "宏达汽修,79,202603,1.5,",
            ]
        );
        await Bring("检测机构记录", ["检测机构,受检单位,报告编号,采样开始,采样人员", "某检测公司,某厂,1号,2026-03-01 09:00,司马保密、保密二"]);
        var (rows, names) = await host.InScope(all =>
        {
            var db = all.GetRequiredService<Qingjian.Matters.MattersDb>();
            return Task.FromResult((db.Set<CrossRow>().ToList(), db.Set<CrossName>().ToList()));
        });
        JsonSerializer.Serialize(new { rows, names }, Qingjian.Platform.Core.Law.OwnLaw.Json).ShouldNotMatch("保密|19800101");
        rows.First(row => row.TableKey == "usage").N0.ShouldBe(15_000);
        names.ShouldContain(name => name.Name == "宏达汽修");
    }

    private static JsonSerializerOptions Web { get; } =
        new(JsonSerializerDefaults.Web) { Converters = { new System.Text.Json.Serialization.JsonStringEnumConverter(JsonNamingPolicy.CamelCase) } };

    private static string Load(string firm, int month, int sent, int came, string state = "已办结") =>
        $"{firm},处置公司,2026619900000{month},336-064-17,2026/{month + 1}/14 9:30,{sent},2026/{month + 1}/14 15:00,{came},千克,{state}";

    private async Task<JsonElement> Save(object request)
    {
        var saved = await lead.PostAsJsonAsync("/api/cross-checks", request, Web).Done();
        await host.Compare();
        return saved;
    }

    private async Task<string> Standing(string code) =>
        await lead.Check(code) is var check
            ? $"{check.Text("state")} {(check.GetProperty("open").ValueKind == JsonValueKind.Null ? "-" : check.GetProperty("open"))}"
            : "";

    private async Task<string> StateOf(string hit)
    {
        await host.Compare();
        return (await lead.Read(hit)).GetProperty("thing").Text("state");
    }

    private async Task<string> Bring(string table, string[] lines, string exported = "2027-01-04", string area = "商洛市")
    {
        imports.Add(await lead.Bring(table, lines, exported, area));
        return imports[^1];
    }

    private Task<JsonElement> Undo(string import)
    {
        imports.Remove(import);
        return lead.PostAsJsonAsync($"{import}/undo", new { reason = "导错了" }).Done();
    }

    private async Task UndoAll()
    {
        while (imports.Count > 0)
            await Undo(imports[0]);
        await host.Compare();
    }
}

[Trait("run", "full")]
public sealed class CrossCheckOnSqlite(SqliteHost host) : CrossCheckTests(host), IClassFixture<SqliteHost>;

[Trait("run", "full")]
public sealed class CrossCheckOnPostgres(PostgresHost host) : CrossCheckTests(host), IClassFixture<PostgresHost>;

public sealed class WasteCodeTests
{
    [Theory]
    [InlineData("HW08", "900-214-08", "900-041-49")]
    [InlineData("HW08废矿物油（900-214-08、900-249-08）；HW49", "900-249-08 900-041-49", "900-201-08")]
    [InlineData("HW08（900-249-08除外）、HW09", "900-214-08 900-007-09", "900-249-08")]
    [InlineData("HW49（除309-001-49、900-044-49外）", "900-041-49", "900-044-49 309-001-49")]
    [InlineData("HW49（不含900-044-49）HW50", "900-041-49 772-007-50", "900-044-49")]
    [InlineData("336-052-17～336-064-17", "336-052-17 336-063-17", "336-066-17")]
    [InlineData("HW02至HW06", "900-402-06 271-001-02", "900-214-08")]
    public void A_licence_covers_what_its_cell_names(string cell, string covered, string others)
    {
        var ranges = WasteCodes.ParseCoveredRanges(Qingjian.Vocabulary.UserInput.ToHalfWidth(cell));
        $"{covered} {others}"
            .Split(' ')
            .Where(code => ranges.Exists(range => range.From <= WasteCodes.NumberOf(code) && WasteCodes.NumberOf(code) <= range.To))
            .ShouldBe(covered.Split(' '));
    }
}
