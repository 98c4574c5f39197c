using System.Text;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Registry.Imports;
using Qingjian.Tests.Cases.ImportedHistory;
using Qingjian.Tests.Exchange.Upward;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Registry.Imports.ImportSamples;

namespace Qingjian.Tests.Registry.Imports;

/// <summary>The program's own exports, and the tables of the state, come in as they are.</summary>
[Trait("run", "full")]
public sealed class TablesAsTheyAreTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    private const string Reported = "reported-faults-2";

    // These have no list with an export. That of fines tells of debts, not of payments.
    private static readonly string[] WithoutExport =
    [
        .. "outlets limits zones rivers receipts payments accredited-items assignments old-decisions".Split(' '),
        .. "emission-standard noise-standard card-rule enforcement-matters reward-rule plan-targets".Split(' '),
    ];

    [Fact]
    public async Task Every_export_that_has_an_import_comes_back_and_changes_nothing()
    {
        var samples = await Of(host);
        var kinds = await host.InScope(all => Task.FromResult(all.GetRequiredService<ImportKinds>().Mine.Select(kind => kind.Key).ToList()));
        var listed = kinds.Except(WithoutExport).Where(kind => !kind.StartsWith("cross-", StringComparison.Ordinal)).ToList();
        foreach (var kind in listed)
            await Import(samples.All[kind].Who, kind, samples.All[kind].Table);
        var exports = await Exports(samples, listed);
        listed.Except(exports.Select(each => each.Kind)).ShouldBeEmpty("Each kind names its export, or says that it has none.");

        List<string> faults = [];
        foreach (var (kind, path) in exports)
        foreach (var format in new[] { "xlsx", "csv" })
            try
            {
                var who = samples.All[kind].Who;
                var file = await (kind == "people" ? samples.Lead : who).GetByteArrayAsync($"/api/{path}{(path.Contains('?') ? '&' : '?')}format={format}");
                var batch = await Lists.AsPage(who, kind, file, $"导出.{format}", new() { ["changes"] = "true" });
                faults.AddRange(Rows(batch).Where(row => row.Text("outcome") != "known").Take(2).Select(row => $"{path} as {kind}, {format}: {Told(row)}"));
            }
            catch (Exception fault) when (fault is ShouldAssertException or HttpRequestException)
            {
                faults.Add($"{path} as {kind}, {format}: {fault.Message}");
            }
        string.Join('\n', faults).ShouldBeEmpty();

        static string Told(JsonElement row) =>
            string.Join(
                ' ',
                [
                    row.Text("outcome"),
                    .. row.GetProperty("faults").EnumerateArray().Select(fault => fault.Text("message")),
                    row.GetProperty("changes").ToString(),
                ]
            );
    }

    [Fact]
    public async Task Key_units_come_in_under_their_full_names_and_as_columns_of_ticks()
    {
        var engineer = (await Of(host)).Engineer;
        await engineer.Sources("名录一厂,611002,北路1号", "名录二厂,611002,北路2号");
        const string ticks = "序号,行政区,企业详细名称,水环境重点排污单位,噪声重点排污单位,环境风险重点管控单位,年度,依据文件";
        await Import(engineer, "listings", $"{ticks}\n1,商州区,名录一厂,√,,是,2025,通知");
        await Import(engineer, "listings", "企业名称,名录类别,年度,依据文件\n名录二厂,声环境、土壤环境污染重点监管单位、其他,2022,通知");
        (await Listed(engineer, "名录一厂")).ShouldBe(["水环境", "环境风险管控"], ignoreOrder: true);
        (await Listed(engineer, "名录二厂")).ShouldBe(["噪声", "土壤污染监管", "其他"], ignoreOrder: true);
    }

    [Fact]
    public async Task The_positive_list_is_imported_by_the_head_of_enforcement_and_takes_nobody_who_was_fined()
    {
        var samples = await Of(host);
        await samples.Engineer.Sources("守法一厂,611002,南路1号");
        var table = Encoding.UTF8.GetBytes(
            $"序号,县区,企业名称,所属行业,纳入类别,纳入时间\n1,商州区,守法一厂,水泥,民生保障,2026-01-05\n2,商州区,{Firm},污水,民生保障,2026-01-05"
        );
        Task<JsonElement> Send(HttpClient who) =>
            Lists.AsPage(who, "listings", table, "正面清单.csv", new() { ["given"] = """{"名单":"监督执法正面清单","依据文件":"演环函〔2026〕3号"}""" });

        Lists.Faults(await Send(samples.Engineer)).ShouldAllBe(fault => fault.Contains("请由执法机构负责人导入"));
        var unnamed = await Lists.AsPage(samples.Lead, "listings", "企业名称,依据文件\n守法一厂,通知");
        Lists.Faults(unnamed).ShouldHaveSingleItem().ShouldContain("无法判断名单");
        var batch = await Send(samples.Lead);
        Lists.Faults(batch).ShouldHaveSingleItem().ShouldContain("不符合监督执法正面清单的条件");
        await samples.Lead.TakeIn(batch);
        var entry = (await samples.Lead.Read("/api/listings?q=守法一厂")).GetProperty("items")[0];
        (entry.Text("state"), entry.Text("from"), entry.Text("until")).ShouldBe(("listed", "2026-01-05", "2028-01-04"));
        Rows(await Send(samples.Lead))[0].Text("outcome").ShouldBe("known");
    }

    [Fact]
    public async Task A_file_of_the_credit_platform_gives_the_party_s_code_and_never_the_authority_s()
    {
        var lead = (await Of(host)).Lead;
        const string rest = "行政相对人名称,行政相对人类别,行政处罚决定书文号,违法事实,处罚金额/万元,处罚决定日期,处罚机关统一社会信用代码";
        const string row = "王某,自然人,演双环罚〔2024〕7号,露天焚烧秸秆,0.05,2024/05/20,11611000MB29000018";
        var batch = await Lists.AsPage(lead, "old-decisions", $"{rest}\n{row}");
        Lists.Faults(batch).ShouldBeEmpty();
        (Cell(batch, "统一社会信用代码"), Cell(batch, "罚款金额"), Cell(batch, "当事人类别")).ShouldBe(("", "500元", "个人"));
        batch = await Lists.AsPage(
            lead,
            "old-decisions",
            $"{rest},行政相对人代码_1(统一社会信用代码),行政相对人代码_3(组织机构代码)\n{row},916110228490KE277K,"
        );
        Cell(batch, "统一社会信用代码").ShouldBe("916110228490KE277K");

        const string slip = "当事人,当事人类别,决定书文号,违法事实,罚款金额（万元）,决定日期\n某砂场,法人,演双环罚〔2024〕8号,未批先建,52000,2024-05-20";
        batch = await Lists.AsPage(lead, "old-decisions", slip);
        Cell(batch, "当事人类别").ShouldBe("单位");
        Rows(batch)[0].GetProperty("notes").EnumerateArray().ShouldContain(note => note.Text("message").Contains("将记为52000万元"));
    }

    [Fact]
    public async Task The_published_table_of_the_inspectorate_tells_day_and_channel_by_its_numbers()
    {
        var lead = (await Of(host)).Lead;
        const string head = "序号,受理编号,交办问题基本情况,行政区域,污染类型,调查核实情况,是否属实,处理和整改情况,是否办结";
        const string row = "石料厂夜间生产扰民,商洛市商州区,噪音,夜间确有生产,属实,已责令改正";
        var batch = await Lists.AsPage(lead, "past-complaints", $"{head}\n1,X3SY202506010011,{row},已办结\n2,D3SY202506010012,{row},未办结");
        (Cell(batch, "收到日期"), Cell(batch, "渠道")).ShouldBe(("2025-06-01", "上级交办"));
        Rows(batch).Select(each => each.Text("outcome")).ShouldBe(["added", "refused"]);
        batch = await Lists.AsPage(lead, "past-complaints", $"{head},满意度\n1,X3SY202506010011,{row},已办结,未评价");
        Lists.Faults(batch).ShouldBeEmpty();
    }

    [Fact]
    public async Task A_register_of_assets_asks_for_its_departments_and_takes_a_month_of_purchase()
    {
        var lead = (await Of(host)).Lead;
        const string head = "资产编号,资产名称,规格型号,使用部门,价值（元）,取得日期";
        var batch = await Lists.AsPage(lead, "equipment", $"{head}\nZC-1,B15,甲型,市局,\"26,800.00\",2019年6月\nZC-2,B15,甲型,一中队,100,2019.1");
        (Cell(batch, "购置日期"), Cell(batch, "单价（元）").Replace(",", "")[..5]).ShouldBe(("2019-06-01", "26800"));
        Lists.Faults(batch).Select(fault => fault.Split('：')[0]).ShouldBe(["行3 所属单位", "行3 购置日期"], ignoreOrder: true);
        batch.GetProperty("doubts")[0].Text("typed").ShouldBe("一中队");
    }

    [FactWithShared(Reported)]
    public async Task Reported_tables_of_the_state()
    {
        const string plant = "演示丹凤古渡污水处理有限公司";
        var samples = await Of(host);
        await Import(samples.Engineer, "enterprises", $"企业名称,统一社会信用代码,区划代码,地址,行业代码\n{plant},916110228490KE277K,611022,东路,4620");
        await Take(samples.Engineer, "listings", "listings-six-categories.csv");
        (await Listed(samples.Engineer, plant)).ShouldBe(["水环境", "地下水", "大气环境", "噪声", "土壤污染监管", "环境风险管控"], ignoreOrder: true);

        Cell(await Take(samples.Lead, "old-decisions", "old-decisions-credit-platform.csv"), "统一社会信用代码").ShouldBe("916110228490KE277K");
        (await samples.Lead.ReadImportedFines("〔2024〕31号")).ShouldBe([20_000]);

        var before = host.Clock.GetUtcNow();
        host.Clock.SetBeijing(2026, 12, 3);
        await Take(samples.Lead, "complaints", "complaints-inspection-batch.csv");
        var complaint = (await samples.Lead.Read("/api/complaints?q=D3SY202612010001")).GetProperty("items").EnumerateArray().ShouldHaveSingleItem();
        "division kind channel text"
            .Split(' ')
            .Select(field => complaint.Text(field))
            .ShouldBe(["611002", "noise", "superior", "演示镇一家石料厂夜间生产噪声扰民"]);
        complaint.GetProperty("receivedAt").GetDateTimeOffset().ShouldBe(new DateTimeOffset(2026, 12, 1, 0, 0, 0, TimeSpan.FromHours(8)));
        host.Clock.Set(before);

        static async Task<JsonElement> Take(HttpClient who, string kind, string file)
        {
            // Only the demo calls its city 演示市.
            var table = await File.ReadAllTextAsync(SharedData.PathOf($"{Reported}/{file}"));
            var batch = await Lists.AsPage(who, kind, table.Replace("演示市商州区", "商洛市商州区", StringComparison.Ordinal));
            Lists.Faults(batch).ShouldBeEmpty(file);
            await who.TakeIn(batch);
            return batch;
        }
    }

    private static async Task<List<(string Kind, string Path)>> Exports(ImportSamples samples, List<string> kinds)
    {
        const string day = "from=2026-03-01&to=2026-03-02";
        var sites = (await samples.Engineer.Read("/api/sites?size=100")).GetProperty("items").EnumerateArray().Where(site => site.Text("code") != "S99");
        var outlet = (await samples.Engineer.Read("/api/readings/sources?q=总排口")).EnumerateArray().First().Text("outletId");
        var drill = (await samples.Lead.Read("/api/drills")).GetProperty("items")[0].Id();
        return
        [
            .. "listings people ledgers complaints problems exam-questions equipment staff-files sites offsite-findings emission-cuts"
                .Split(' ')
                .Select(kind => (kind, $"{kind}/export")),
            ("enterprises", "sources/export"),
            ("enterprises", "sources/incomplete/export"),
            ("vehicles", "vehicles/export?every=true"),
            ("departments", "departments/export"),
            ("official-forecasts", "official-forecasts/export"),
            ("permit-reports", "permit-reports/export"),
            ("monitors", "links/export"),
            ("results", "manual-results/export"),
            ("series", $"readings/export?outlet={outlet}&kind=hour&from=2026-03-01T00:00:00Z&to=2026-03-02T00:00:00Z"),
            ("open-cases", "cases/export"),
            ("past-inspections", "tasks/export"),
            ("past-inspections", "inspections/export"),
            ("past-complaints", "complaints/export"),
            ("past-problems", "problems/export"),
            ("drill-scores", $"drills/{drill}/ranks/export"),
            .. sites.Select(site => ($"site-values-{site.Text("kind")}", $"sites/{site.Id()}/values/export?{day}")),
            .. kinds.Where(kind => kind.StartsWith("entry-", StringComparison.Ordinal)).Select(kind => (kind, $"entries/export?kind={kind[6..]}")),
        ];
    }

    private static List<JsonElement> Rows(JsonElement batch) => [.. batch.GetProperty("rows").EnumerateArray()];

    // What will be stored for a cell of the first row.
    private static string Cell(JsonElement batch, string title)
    {
        var (row, at) = (Rows(batch)[0], batch.GetProperty("columns").EnumerateArray().Select(column => column.GetString()).ToList().IndexOf(title));
        var stored = row.GetProperty("stored").EnumerateArray().Where(value => value.GetProperty("column").GetInt32() == at);
        return stored.Select(value => value.Text("value")).FirstOrDefault() ?? row.GetProperty("cells")[at].GetString()!;
    }

    private static async Task<IEnumerable<string>> Listed(HttpClient who, string firm) =>
        (await who.Read($"/api/listings?q={firm}")).Each("items", "listName").Select(name => name!.Split('（', '）')[1]);
}
