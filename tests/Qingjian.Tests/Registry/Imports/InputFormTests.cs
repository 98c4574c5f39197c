using System.Globalization;
using System.Text;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Registry;
using Qingjian.Registry.Imports;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Imports;

/// <summary>Files as people save them, sent up as the page does: what is stored is what the writer sees on the screen, or the row comes back with the
/// cause.</summary>
[Trait("run", "full")]
[Drives(typeof(ImportSheets))]
public sealed class InputFormTests(SqliteHost host) : IClassFixture<SqliteHost>, IAsyncLifetime
{
    private static readonly (string Name, string Outlet, string Medium)[] Owners =
    [
        ("演示商州鹤鸣污水处理有限公司", "DW001", "water"),
        ("演示丹凤古渡污水处理有限公司", "DW001", "water"),
        ("演示商州九成生活垃圾焚烧发电有限公司", "DA001", "air"),
    ];

    public async ValueTask InitializeAsync()
    {
        using var engineer = await host.Engineer();
        if ((await engineer.GetFromJsonAsync<JsonElement>("/api/sources?q=鹤鸣")).GetProperty("total").GetInt32() > 0)
            return;
        foreach (var (name, outlet, medium) in Owners)
        {
            var made = await engineer.PostAsJsonAsync("/api/sources", RegistryHosts.Enterprise(name)).Done();
            await engineer.PostAsJsonAsync($"/api/sources/{made.Id()}/outlets", RegistryHosts.Outlet(outlet, medium)).Done();
        }
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    /// <summary>name | industry | longitude | latitude | telephone of each enterprise that is in afterwards.</summary>
    [Theory]
    [InlineData("enterprises-fullwidth-digits.csv", "样例一号水泥有限公司|3011|109.93865|33.87036|13900000001")]
    [InlineData(
        "enterprises-degrees-minutes-seconds.csv",
        "样例二号水泥有限公司|3011|109.938639|33.870361|13900000001",
        "样例三号水泥有限公司|3011|109.938639|33.870361|13900000001",
        "样例四号水泥有限公司|3011|109.93865|33.87036|13900000001"
    )]
    [InlineData("enterprises-equals-text.csv", "样例五号水泥有限公司|3011|109.93865|33.87036|13900000001")]
    [InlineData("enterprises-placeholders.csv", "样例六号水泥有限公司|3011|||", "样例七号水泥有限公司|3011|||")]
    [InlineData("enterprises-industry-names.csv", "样例十三号水泥有限公司|3011|||", "样例十四号水泥有限公司|3011|||")]
    [InlineData("enterprises-unicode-text.csv", 2)]
    [InlineData("enterprises-page-saved-as.xls", "样例十七号水泥有限公司|3011|109.93865|33.87036|13900000001")]
    [InlineData("enterprises-several-sheets.xlsx", 3)]
    [InlineData("enterprises-two-heading-rows.xlsx", 2, "甲某|13900000001|109.93865|33.87036")]
    [InlineData(
        "reported-enterprises-degrees-minutes-seconds.csv",
        "演示青石度分建材有限公司|3011|109.94|33.87|",
        "演示青石分秒建材有限公司|3011|109.94|33.87|"
    )]
    public async Task Enterprises_are_stored_as_they_are_read_on_the_screen(string file, params object[] expected)
    {
        using var engineer = await host.Engineer();
        var batch = await AsPage(engineer, "enterprises", file);
        batch.GetProperty("bad").GetInt32().ShouldBe(0, batch.GetProperty("rows").ToString());
        var known = await Enterprises();
        await Take(engineer, batch);
        var made = (await Enterprises()).Where(e => !known.Select(k => k.Id).Contains(e.Id)).ToList();
        made.Count.ShouldBe(expected[0] is int count ? count : expected.Length);
        var texts = made.Select(e => string.Join('|', e.Name, e.Industry, Text(e.Longitude), Text(e.Latitude), e.ContactPhone)).ToList();
        if (expected[0] is string)
            texts.ShouldBe(expected.Cast<string>(), ignoreOrder: true);
        else if (expected.Length > 1)
            made.Select(e => $"{e.ContactName}|{e.ContactPhone}|{Text(e.Longitude)}|{Text(e.Latitude)}").Distinct().ShouldBe([(string)expected[1]]);

        static string Text(double? degrees) => degrees?.ToString(CultureInfo.InvariantCulture) ?? "";
    }

    [Theory]
    [InlineData("enterprises-code-became-number.csv", "统一社会信用代码", "末几位已经丢失")]
    [InlineData("enterprises-code-became-number.xlsx", "统一社会信用代码", "末几位已经丢失")]
    [InlineData("enterprises-error-cell.xlsx", "地址", "#N/A")]
    [InlineData("limits-ph-became-date.xlsx", "限值上限", "转换为日期")]
    public async Task What_an_office_program_spoilt_comes_back_with_the_cause_alone(string file, string column, string said)
    {
        using var engineer = await host.Engineer();
        var batch = await AsPage(engineer, file.Split('-')[0], file);
        var fault = batch.GetProperty("rows").EnumerateArray().SelectMany(row => row.GetProperty("faults").EnumerateArray()).ShouldHaveSingleItem();
        batch.GetProperty("columns")[fault.GetProperty("column").GetInt32()].GetString().ShouldBe(column);
        fault.GetProperty("message").GetString()!.ShouldContain(said);
    }

    /// <summary>code lower-upper unit from, for each good row; the rows handed back stand as their number.</summary>
    [Theory]
    [InlineData("limits-factor-names.csv", "w01018 -50 mg/L 2026-01-05", "w21003 -5 mg/L 2026-01-05", "w21011 -0.5 mg/L 2026-01-05", "5")]
    [InlineData("limits-no-break-space.csv", "w01018 -50 mg/L 2026-01-05")]
    [InlineData("limits-ranges.csv", "w01001 6-9  2026-01-05", "w01018 -50 mg/L 2026-01-05")]
    [InlineData("limits-dates-from-1904.xlsx", "w01018 -40 mg/L 2027-01-05")]
    [InlineData("limits-merged-cells.xlsx", "w01018 -40 mg/L 2027-01-05", "w21003 -4 mg/L 2027-01-05")]
    [InlineData("limits-semicolons.csv", "w01018 -40 mg/L 2027-01-05")]
    [InlineData("limits-tabs-utf16.txt", "w01018 -40 mg/L 2027-01-05")]
    [InlineData("limits-full-width-digits.csv", "w01018 -40.5 mg/L 2027-01-05")]
    public async Task Limits_mean_what_their_table_shows(string file, params string[] expected)
    {
        using var engineer = await host.Engineer();
        var batch = await AsPage(engineer, "limits", file);
        var back = batch
            .GetProperty("rows")
            .EnumerateArray()
            .Where(row => row.GetProperty("faults").GetArrayLength() > 0)
            .Select(row => row.GetProperty("number").GetInt32().ToString(CultureInfo.InvariantCulture));
        await Take(engineer, batch);
        var made = await host.InScope(async scope =>
        {
            var db = scope.GetRequiredService<RegistryDb>();
            var limits = await db.Limits.ToListAsync();
            db.Limits.RemoveRange(limits);
            await db.Commit(new Qingjian.Platform.Core.Storage.AuditRecord("test.clear", "outlet", "all", "清理"), default);
            return limits;
        });
        string Text(decimal? value) => value?.ToString("0.###", CultureInfo.InvariantCulture) ?? "";
        made.Select(l => $"{l.Code} {Text(l.Lower)}-{Text(l.Upper)} {l.Unit} {l.From:yyyy-MM-dd}").Concat(back).ShouldBe(expected, ignoreOrder: true);
    }

    [Fact]
    public async Task Outlets_under_a_merged_owner_with_days_and_percents_of_any_writing()
    {
        using var engineer = await host.Engineer();
        foreach (var (file, good, bad) in new[] { ("outlets-merged-owner.xlsx", 3, 0), ("outlets-percent-cell.xlsx", 1, 0), ("outlets-dates.csv", 3, 1) })
        {
            var batch = await AsPage(engineer, "outlets", file);
            (batch.GetProperty("good").GetInt32(), batch.GetProperty("bad").GetInt32()).ShouldBe((good, bad), batch.GetProperty("rows").ToString());
            await Take(engineer, batch);
        }
        var outlets = await host.InScope(scope =>
            scope.GetRequiredService<RegistryDb>().Outlets.Where(o => o.Code.StartsWith("DA02") || o.Code.StartsWith("DA03")).ToDictionaryAsync(o => o.Code)
        );
        outlets.Keys.Order().ShouldBe(["DA021", "DA022", "DA023", "DA024", "DA031", "DA032", "DA033"]);
        outlets["DA024"].ReferenceOxygen.ShouldBe(11);
        outlets.Values.Where(o => o.Code.StartsWith("DA03", StringComparison.Ordinal)).ShouldAllBe(o => o.BuiltOn == new DateOnly(2016, 5, 3));
    }

    [Fact]
    public async Task A_yearly_list_goes_in_with_its_industry_named_once()
    {
        using var engineer = await host.Engineer();
        var batch = await AsPage(
            engineer,
            "enterprises",
            "enterprises-yearly-list.xlsx",
            new Dictionary<string, string> { ["行业代码"] = "2614 有机化学原料制造" }
        );
        batch.GetProperty("good").GetInt32().ShouldBe(2, batch.ToString());
        batch.GetProperty("rows")[0].GetProperty("cells").EnumerateArray().Select(cell => cell.GetString()).ShouldContain("商州区");
    }

    [Fact]
    public async Task A_real_list_of_key_units_knows_only_cities_and_broad_industries()
    {
        using var nation = await host.Engineer("000000");
        var batch = await AsPage(nation, "enterprises", "enterprises-key-units.csv", new Dictionary<string, string> { ["无代码"] = "是" });
        var columns = batch.GetProperty("columns").EnumerateArray().Select(c => c.GetString()!).ToList();
        var faults = batch
            .GetProperty("rows")
            .EnumerateArray()
            .SelectMany(row => row.GetProperty("faults").EnumerateArray())
            .Select(fault => columns[fault.GetProperty("column").GetInt32()])
            .ToList();
        // One unit names a whole section of industries; the others come back only for codes that are wrong or doubled.
        faults.Count(column => column == "行业代码").ShouldBe(1);
        faults.Distinct().Except(["行业代码", "统一社会信用代码", "排污许可证编号"]).ShouldBeEmpty();
        batch.GetProperty("good").GetInt32().ShouldBeGreaterThan(170, batch.GetProperty("rows").ToString());
    }

    [Fact]
    public async Task Brackets_make_no_other_firm()
    {
        using var engineer = await host.Engineer();
        var batch = await AsPage(engineer, "enterprises", "enterprises-brackets.csv");
        batch.GetProperty("rows")[1].GetProperty("faults")[0].GetProperty("message").GetString()!.ShouldContain("与第2行");
        await Take(engineer, batch);
        foreach (var name in new[] { "白杨（集团）", "白杨(集团)" })
            (await engineer.GetFromJsonAsync<JsonElement>($"/api/sources?q={Uri.EscapeDataString(name)}")).GetProperty("total").GetInt32().ShouldBe(1);
        var outlets = await Lists.Upload(
            engineer,
            "outlets",
            Encoding.UTF8.GetBytes("企业代码或名称,排放口编号,排放口名称,介质\n演示白杨(集团)纸业 有限公司,DW009,总排口,废水\n"),
            "排放口.csv",
            []
        );
        outlets.GetProperty("good").GetInt32().ShouldBe(1, outlets.ToString());
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task An_exported_list_comes_back_as_changes_that_are_shown_first()
    {
        using var engineer = await host.Engineer();
        var code = RegistryHosts.NextCreditCode();
        await engineer.PostAsJsonAsync("/api/sources", RegistryHosts.Enterprise("导出再导入厂", code)).Done();
        var list = await engineer.GetStringAsync($"/api/sources/export?q={code}&format=csv");
        var edited = Encoding.UTF8.GetBytes(list.Replace("测试路1号", "新街2号", StringComparison.Ordinal));

        var refused = await Lists.AsPage(engineer, "enterprises", edited, "清单.csv", []);
        refused.GetProperty("rows")[0].GetProperty("faults")[0].GetProperty("message").GetString()!.ShouldContain("已经登记");
        var batch = await Lists.AsPage(engineer, "enterprises", edited, "清单.csv", new() { ["changes"] = "true" });
        var change = batch.GetProperty("rows")[0].GetProperty("changes").EnumerateArray().ShouldHaveSingleItem();
        (change.GetProperty("from").GetString(), change.GetProperty("to").GetString()).ShouldBe(("测试路1号", "新街2号"));
        await Take(engineer, batch);
        var stored = (await Enterprises()).Single(e => e.CreditCode == code);
        (stored.Address, stored.ContactPhone, stored.LegalRepresentative).ShouldBe(("新街2号", "13900000001", "张三"));
    }

    [Fact]
    public async Task A_credit_code_that_is_not_known_yet_stays_so_when_the_export_comes_back()
    {
        using var engineer = await host.Engineer();
        await Take(engineer, await Lists.AsPage(engineer, "enterprises", "企业名称,区划代码,行业代码\n代码待查纸厂,611002,3011\n"));
        var list = await engineer.GetStringAsync("/api/sources/export?q=代码待查纸厂&format=csv");

        list.ShouldNotContain("无代码");
        var batch = await Lists.AsPage(engineer, "enterprises", list, changes: true);
        batch.GetProperty("counts").GetProperty("changed").GetInt32().ShouldBe(0);
        Lists.Faults(batch).ShouldBeEmpty();
    }

    [Fact]
    public async Task A_later_list_gives_a_file_its_code_or_another_kind_and_opens_no_second_one()
    {
        using var engineer = await host.Engineer();
        await Take(
            engineer,
            await Lists.AsPage(engineer, "enterprises", "企业名称,无代码,区划代码,行业代码\n石门钙业,是,611002,3012\n南湾安置房,是,611002,3011\n")
        );
        var code = RegistryHosts.NextCreditCode();
        var later = $"企业名称,统一社会信用代码,区划代码,行业代码,源的种类\n石门钙业,{code},611002,3012,\n南湾安置房,,611002,3011,施工工地\n";

        (await Lists.AsPage(engineer, "enterprises", later))
            .GetProperty("rows")
            .EnumerateArray()
            .SelectMany(row => row.Each("notes", "message"))
            .ShouldContain(note => note.Contains("会另建档案"));
        var batch = await Lists.AsPage(engineer, "enterprises", $"{later}石门钙业,{RegistryHosts.NextCreditCode()},611002,3012,\n", changes: true);
        Lists.Faults(batch).ShouldHaveSingleItem().ShouldContain("同一份档案");
        await engineer.TakeIn(batch);

        var stored = await Enterprises();
        stored.Single(e => e.Name == "石门钙业").CreditCode.ShouldBe(code);
        stored.Single(e => e.Name == "南湾安置房").Kind.ShouldNotBe("industry");
    }

    [Fact]
    public async Task What_stands_below_the_table_and_other_sheets_are_left_out_and_said()
    {
        using var engineer = await host.Engineer();
        var table = $"企业名称,统一社会信用代码,区划代码,行业代码\n带合计的厂,{RegistryHosts.NextCreditCode()},611002,3011\n合计,1,,\n填表人：甲某,,,\n";
        var batch = await Lists.Upload(engineer, "enterprises", Encoding.UTF8.GetBytes(table), "表.csv", []);
        (batch.GetProperty("good").GetInt32(), batch.GetProperty("bad").GetInt32()).ShouldBe((1, 0));
        batch.GetProperty("left").EnumerateArray().Select(left => left.GetString()).ShouldBe(["第3行“合计”", "第4行“填表人”"]);
    }

    [Fact]
    public async Task A_hidden_row_stays_at_home_and_is_said()
    {
        using var engineer = await host.Engineer();
        var batch = await AsPage(engineer, "enterprises", "enterprises-filtered.xlsx");
        (batch.GetProperty("good").GetInt32(), batch.GetProperty("bad").GetInt32()).ShouldBe((1, 0), batch.ToString());
        batch.GetProperty("left")[0].GetString().ShouldBe("文件中隐藏的1行");
    }

    [Fact]
    public async Task An_entry_that_belongs_to_other_kinds_of_source_comes_back()
    {
        using var engineer = await host.Engineer();
        var table = "企业代码或名称,畜禽种类,设计存栏\n演示商州鹤鸣污水处理有限公司,生猪,500\n";
        var batch = await Lists.AsPage(engineer, "entry-livestock", Encoding.UTF8.GetBytes(table), "养殖.csv", []);
        batch.GetProperty("rows")[0].GetProperty("faults").ToString().ShouldContain("只属于");
    }

    private Task<List<Qingjian.Registry.Sources.Enterprise>> Enterprises() =>
        host.InScope(scope => scope.GetRequiredService<RegistryDb>().Enterprises.AsNoTracking().ToListAsync());

    private static Task<JsonElement> Take(HttpClient client, JsonElement batch) => client.PostAsync($"/api/imports/batches/{batch.Id()}/take", null).Done();

    private static Task<JsonElement> AsPage(HttpClient client, string kind, string file, Dictionary<string, string>? given = null) =>
        Lists.AsPage(
            client,
            kind,
            File.ReadAllBytes(Path.Combine(HostFixture.Repository, "tests", "Qingjian.Tests", "Registry", "Imports", "forms", file)),
            file,
            given is null ? [] : new() { ["given"] = JsonSerializer.Serialize(given) }
        );
}
