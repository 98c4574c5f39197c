using Microsoft.Extensions.DependencyInjection;
using Qingjian.Matters.CrossChecks.Comparing;
using Qingjian.Matters.CrossChecks.Hits;
using Qingjian.Matters.CrossChecks.Settings;
using Qingjian.Matters.CrossChecks.Tables;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry;
using Qingjian.Tests.Registry.Imports;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.CrossChecks;

/// <summary>The shipped checks with the worked example of each clause, and what their hits show.</summary>
public abstract class ShippedCheckTests(HostFixture host) : IAsyncLifetime
{
    private readonly List<string> imports = [];
    private HttpClient lead = null!,
        engineer = null!;

    public async ValueTask InitializeAsync()
    {
        host.Clock.SetBeijing(2027, 1, 4, 10);
        await MattersScene.Set(host);
        (lead, engineer) = (await host.As(Role.EnforcementLead, "611000"), await host.Engineer());
    }

    public async ValueTask DisposeAsync()
    {
        await UndoAll();
        await host.Compare();
        lead.Dispose();
        engineer.Dispose();
    }

    [Fact]
    public async Task Each_clause_finds_the_parties_of_its_worked_example_and_no_others()
    {
        var (checks, faults) = (host.Services.GetRequiredService<CrossLaw>().On(new(2027, 1, 4)).Select(file => file.Body).ToList(), new List<string>());
        checks.Count.ShouldBe(24);
        foreach (var check in checks)
        foreach (var example in check.Examples)
        {
            example.Clause.ShouldNotBeEmpty(check.Id);
            foreach (var (table, lines) in example.Tables)
                await Bring(table, [.. lines]);
            if (example.Tolerances is not null)
                await lead.PostAsJsonAsync("/api/cross-checks", new { code = check.Id, example.Tolerances }).Done();
            await host.Compare();
            var (hits, row) = (await lead.Hits(check.Id), await lead.Check(check.Id));
            var said = hits.ToDictionary(hit => hit.Text("party"), hit => hit.Text("sentence") + hit.Text("figure") + hit.Text("ruleText"));
            var unjudged = row.GetProperty("unjudged").GetInt32();
            if (
                row.Text("state") != "ran"
                || said.Count != example.Hits.Count
                || example.Hits.Any(hit => !said.GetValueOrDefault(hit.Key, "{").Contains(hit.Value, StringComparison.Ordinal))
                || said.Values.Any(text => text.Contains('{') || text.Contains("（未填）", StringComparison.Ordinal))
                || unjudged != (example.Unjudged ?? unjudged)
            )
                faults.Add(
                    $"{check.Id} {example.Clause} {row.Text("state")} {row.GetProperty("failure")}, {unjudged} unjudged: "
                        + string.Join(" | ", hits.Select(hit => $"{hit.Text("party")} {hit.Text("sentence")}"))
                );
            foreach (var hit in hits)
                await CheckDetail(check, hit.Id());
            if (example.Tolerances is not null)
                await lead.PostAsJsonAsync("/api/cross-checks", new { code = check.Id }).Done();
            await UndoAll();
        }
        string.Join('\n', faults).ShouldBeEmpty();
    }

    [Fact]
    public async Task A_hit_that_rests_on_absence_shows_the_nearest_names()
    {
        await Bring("纳税和购进", ["纳税人名称,所属期,环保税额,行业代码", "秦岭青禾特种水泥厂,2026年第3季度,100,3011"]);
        await Bring("排污许可证", ["单位名称,许可证编号,有效期限", "青禾特种水泥制品总厂,P1,2024-01-01至2028-12-31", "毫不相干的厂,P2,2024-01-01至2028-12-31"]);
        await host.Compare();
        var detail = await lead.Read($"/api/cross-hits/{(await lead.Hits("X02")).ShouldHaveSingleItem().Id()}/detail");
        var nearest = detail.GetProperty("nearest").EnumerateArray().ShouldHaveSingleItem();
        (nearest.Text("table"), nearest.GetProperty("names").EnumerateArray().Single().GetString()).ShouldBe(("排污许可证", "青禾特种水泥制品总厂"));
    }

    [Fact]
    public async Task Doubted_reports_count_once_for_their_body_and_year_and_an_old_hit_says_so_on_its_clue()
    {
        await Bring(
            "检测机构记录",
            [
                "检测机构,受检单位,报告编号,样品类别,项目,采样开始,采样结束,报告日期",
                "计数检测公司,某厂,1号,有组织废气,苯,2026-05-10 09:00,2026-05-10 09:10,2026-05-09",
                "计数检测公司,某厂,1号,有组织废气,甲苯,2026-05-10 09:00,2026-05-10 09:10,2026-05-09",
                "计数检测公司,某厂,2号,有组织废气,苯,2026-06-10 09:00,2026-06-10 09:10,2026-06-19",
                "计数检测公司,某厂,3号,废水,氨氮,2026-06-11 09:00,,2026-06-19",
                "计数检测公司,某厂,4号,废水,氨氮,2024-06-10 09:00,,2024-06-01",
                "别的检测公司,某厂,5号,废水,氨氮,2026-06-10 09:00,,2026-06-01",
            ]
        );
        await host.Compare();
        var shortSampling = $"/api/cross-hits/{(await lead.Hits("X16")).ShouldHaveSingleItem().Id()}";
        (await lead.Read($"{shortSampling}/detail")).Text("reports").ShouldBe("2024年1份、2026年2份");
        await lead.Take(shortSampling, "settle", new { reason = "方法另有规定" }).Done();
        (await host.InScope(all => all.GetRequiredService<DoubtedReports>().Describe(null, "计数检测公司", default))).ShouldBe("2024年1份、2026年1份");

        var old = (await lead.Hits("X15")).Single(hit => hit.Text("period") == "2024年").Id();
        await lead.Take($"/api/cross-hits/{old}", "raise").Done();
        var clue = await lead.Read($"/api/clues/{(await lead.Read($"/api/cross-hits/{old}")).GetProperty("thing").Text("clueId")}");
        clue.Text("content").ShouldContain("最后一行已过两年（2024年6月10日）");
        var onPhone = await host.InScope(all => all.GetRequiredService<IDoubtDetails>().LoadDetails(clue.Text("origin"), default));
        onPhone!.Rows.ShouldHaveSingleItem().Cells.ShouldContain("报告日期 2024-06-01");
        onPhone.Explanations.ShouldContain("表里填的是委托日期");
    }

    [Fact]
    public async Task A_patch_names_the_protected_zone_that_it_lies_in()
    {
        await engineer.TakeIn(await Lists.AsPage(engineer, "zones", "名称,类别,边界\n河湾水库,二级保护区,110.0 33.8 110.1 33.8 110.1 33.9 110.0 33.9\n"));
        await Bring("图斑和航拍发现", ["图斑编号,经度,纬度,发现日期", "内,110.05,33.85,2026-11-20", "外,110.15,33.85,2026-11-20"]);
        await host.Compare();
        var zones = new List<string>();
        foreach (var hit in await lead.Hits("X18"))
            zones.Add(hit.Text("party") + string.Concat((await lead.Read($"/api/cross-hits/{hit.Id()}/detail")).GetProperty("zones").EnumerateArray()));
        zones.ShouldBe(["图斑内河湾水库 二级保护区", "图斑外"], ignoreOrder: true);
    }

    [Fact]
    public async Task Usage_without_power_and_without_water_is_refused()
    {
        var batch = await lead.Offer("用电用水", ["户名,户号,年月,用电类别", "某厂,1,2026-03,大工业"]);
        batch.GetProperty("good").GetInt32().ShouldBe(0);
        Lists.Faults(batch).ShouldHaveSingleItem().ShouldContain("至少须有一项");
        await Bring("用电用水", ["户名,户号,年月,用水量（吨）", "某厂,1,2026-03,420"]);
    }

    /// <summary>Stored rows hold their values by the order of the fields, and are found again by those that identify them (*).</summary>
    [Theory]
    [InlineData("manifests", "联单编号* 废物代码* 承运单位 联单状态 | 移出日期 移出量 接受日期 接受量 代码号 跨省")]
    [InlineData("declarations", "申报期 废物代码* | 上年结存 产生量 自行利用处置量 委外转移量 年末贮存量 接收量 起* 止* 代码号 是计划*")]
    [InlineData("licences", "许可证编号* 经营方式* 核准类别* | 核准规模 有效期自* 有效期至")]
    [InlineData("crossings", "批准文号* 废物代码* | 批准重量 有效期自 有效期至")]
    [InlineData("approvals", "项目名称* 批复文号* 环评类别 项目代码 建设地点 | 批复日期")]
    [InlineData("projects", "项目名称* 项目代码* 环评类别 建设地点 建设状态* | 开工日期")]
    [InlineData("acceptances", "项目名称* 批复文号* 验收阶段* | 批复日期 竣工日期* 调试开始 验收日期 公开开始 公开结束 监测开始")]
    [InlineData("permits", "许可证编号* 管理类别 | 有效期自* 有效期至")]
    [InlineData("registrations", "许可证编号* 管理类别 | 有效期自* 有效期至")]
    [InlineData("usage", "户号* 时段 用电类别 地址 水电* | 用电量 用水量 起* 止*")]
    [InlineData("tax", "所属期 品名* 数量* 发票号码* | 环保税额 起* 止* 吨数 升数")]
    [InlineData("stops", "生产线* 措施 绩效等级 响应级别 | 开始时间* 结束时间")]
    [InlineData(
        "vehicle-tests",
        "报告编号* 检测线 号牌号码 车架号 车辆型号 发动机型号 检测方法 结果 CALID CVN | 检验日期 开始时间 结束时间 额定功率 轮边功率 只到分钟"
    )]
    [InlineData(
        "samples",
        "报告编号* 样品类别 点位* 项目* 采样人员 仪器编号 结果* | 采样日期* 采样开始* 采样结束 交样时间 分析日期 报告日期 点位经度 点位纬度 有效位数"
    )]
    [InlineData("patches", "批次* 疑似类型 核查结论 地址 发现手段 | 经度 纬度 发现日期 面积")]
    [InlineData("licensed-codes", " | 有效期自 有效期至 最小代码号 最大代码号")]
    [InlineData("presences", "人或仪器 称呼 | 开始时间 结束时间 在实验室 所在经度 所在纬度")]
    public void A_shipped_table_keeps_the_slots_of_its_stored_rows(string key, string slots)
    {
        var fields = CrossTables.Shipped.GetByKey(key).Fields.OrderBy(field => field.Slot);
        var names = fields.ToLookup(field => field.Kind == CrossKind.Text, field => field.Name + (field.Identifies ? "*" : ""));
        $"{string.Join(' ', names[true])} | {string.Join(' ', names[false])}".ShouldBe(slots);
    }

    private async Task CheckDetail(CrossCheck check, string id)
    {
        var detail = await lead.Read($"/api/cross-hits/{id}/detail");
        var lines = detail.GetProperty("sheets").EnumerateArray().Sum(sheet => sheet.GetProperty("lines").GetArrayLength());
        lines.ShouldBe(detail.GetProperty("named").GetInt32(), check.Id);
        if (check.Id == "X18")
            detail.Each("causes", "article").ShouldAllBe(article => article.Length > 0);
        detail.GetProperty("causes").GetArrayLength().ShouldBeGreaterThanOrEqualTo(check.Causes.DistinctBy(cause => cause.Split('/')[0]).Count(), check.Id);
    }

    private async Task Bring(string table, string[] lines)
    {
        if (table != CrossTables.Sources.Name)
        {
            imports.Add(await lead.Bring(table, lines));
            return;
        }
        var batch = await Lists.AsPage(engineer, "enterprises", string.Join('\n', lines), changes: true);
        Lists.Faults(batch).ShouldBeEmpty();
        await engineer.TakeIn(batch);
    }

    private async Task UndoAll()
    {
        foreach (var path in imports)
            await lead.PostAsJsonAsync($"{path}/undo", new { reason = "导错了" }).Done();
        imports.Clear();
    }
}

[Trait("run", "full")]
public sealed class ShippedCheckOnSqlite(SqliteHost host) : ShippedCheckTests(host), IClassFixture<SqliteHost>;

[Trait("run", "full")]
public sealed class ShippedCheckOnPostgres(PostgresHost host) : ShippedCheckTests(host), IClassFixture<PostgresHost>;
