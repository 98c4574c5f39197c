using System.Net;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Matters.CrossChecks.Hits;
using Qingjian.Matters.CrossChecks.Settings;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry.Imports;
using Shouldly;
using Xunit;
using static Qingjian.Tests.Matters.CrossChecks.Plans;

namespace Qingjian.Tests.Matters.CrossChecks;

/// <summary>Checks that a bureau builds on the page. They run as SQL, so both stores run all of it.</summary>
[Drives(typeof(TryChecks), typeof(CheckFiles))]
public abstract class OwnCheckTests(HostFixture host) : IAsyncLifetime
{
    private const string Checks = "/api/cross-checks",
        Heads = "产废单位,经营单位,国家联单编号,废物代码,移出时间,移出量,接受时间,接受量,承运单位";

    private static readonly string[] Loads =
    [
        Heads,
        "甲电镀厂,持证处置公司,1,336-064-17,2026-03-01 09:30,60,2026-03-06 09:30,60,O'Neil{行数}运输",
        "甲电镀厂,持证处置公司,2,336-064-17,2026-04-01 09:30,50,2026-04-07 08:00,50,某运输",
        "乙电镀厂,无证处置公司,3,336-064-17,2026-03-01 09:30,120,2026-03-01 11:30,120,某运输",
        "丙电镀厂,丹凤相近处置公司,4,336-064-17,2026-03-01,5,2026-03-02,5,某运输",
        "丁电镀厂,持证处置公司,5,336-064-17,2026-03-01 09:30,200,,,某运输",
        "丁电镀厂,持证处置公司,6,336-064-17,2026-05-01 09:30,,2026-05-01 11:31,1,某运输",
    ];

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
        foreach (var import in imports)
            await lead.PostAsJsonAsync($"{import}/undo", new { reason = "导错了" }).Done();
        await host.Compare();
        lead.Dispose();
    }

    [Fact]
    public async Task Three_shipped_checks_that_are_rebuilt_give_the_same_hits()
    {
        var random = new Random(94);
        List<string> loads = [Heads],
            declared = ["单位名称,年度,废物代码,上年结存,产生量,年末贮存量"],
            tests = ["检验机构,报告编号,开始时间,结束时间,检测线,车架号,结果"];
        foreach (var firm in Enumerable.Range(1, 40))
        {
            var sent = Enumerable.Range(0, random.Next(7)).Select(_ => random.Next(2, 20)).ToList();
            double[] losses = [0, 0, 0.03, 0.1, 0.1, 0.1, 0.3];
            loads.AddRange(
                sent.Select(
                    (tonnes, at) =>
                        $"第{firm}厂,处置公司,{firm}-{at},336-064-17,2026-0{at + 1}-10,{tonnes},2026-0{at + 1}-11,{tonnes * (1 - losses[random.Next(7)]):0.00},"
                )
            );
            declared.Add($"第{firm}厂,2026,336-064-17,3,{sent.Sum() + random.Next(9)},3");
            var start = new DateTime(2026, 4, 10, 8, 0, 5);
            foreach (var at in Enumerable.Range(0, 7))
            {
                start = start.AddSeconds(random.Next(150, 280));
                tests.Add($"第{firm}站,{firm}-{at},{start:yyyy-MM-dd HH:mm:ss},{start.AddSeconds(240):yyyy-MM-dd HH:mm:ss},1,LSVDEMO00000{firm:000}0{at},合格");
            }
        }
        await Bring(Manifests, loads);
        await Bring(Declarations, declared);
        await Bring("机动车排放检验", tests);
        foreach (var (shipped, plan) in new[] { ("X04", Declared), ("X14", Weights), ("X19", Overlaps) })
        {
            var code = await Save(plan);
            var expected = await ListHits(shipped);
            expected.Count.ShouldBeInRange(5, 35, shipped);
            (await ListHits(code)).ShouldBe(expected, ignoreOrder: true, shipped);
            await Try(plan);
        }

        async Task<List<string>> ListHits(string code) => (await lead.Hits(code)).ConvertAll(hit => hit.Text("party") + hit.Text("period"));
    }

    [Fact]
    public async Task Days_and_hours_are_added_to_a_date_and_a_day_without_its_hour_is_not_midnight()
    {
        await Bring(Manifests, Loads);
        PlanCondition late = new([Cell("接受日期")], CrossSign.Above, [Cell("移出日期"), new(Text: "5")]);
        (await Split(Over(Filter(1, late)))).ShouldBe("甲 | 丁 | 丙乙");
        await Bring(
            "机动车排放检验",
            [
                "检验机构,报告编号,开始时间,结束时间,结果",
                "甲站,1,2026-03-01 09:10,2026-03-01 11:11,合格",
                "乙站,2,2026-03-01 09:10,2026-03-01 11:10,合格",
                "丁站,3,2026-03-01 09:10,,合格",
            ]
        );
        PlanCondition slow = new([Cell("结束时间")], CrossSign.Above, [Cell("开始时间"), new(Text: "2", Span: PlanSpan.Hours)]);
        (await Split(new("过慢", "机动车排放检验", [Filter(1, slow)]))).ShouldBe("甲 | 丁 | 乙");
        var tried = await Try(Over(Filter(1, late with { Right = [Cell("移出日期"), slow.Right[1]] })));
        tried.Each("reasons", "text").ShouldBe(["“接受日期”只有日期，没有时刻", "“接受日期”未填写"]);

        // One condition of an "or" suffices, even if the other lacks its cell.
        tried = await Try(Over(Filter(1, late, Test(Cell("移出量"), CrossSign.Above, "150"))));
        Describe(tried).ShouldBe("丁甲 |  | 丙乙");
        tried.GetProperty("passed").EnumerateArray().Select(each => each.GetProperty("parties").GetInt32()).ShouldBe([1, 1, 2]);
    }

    [Fact]
    public async Task A_second_party_is_looked_for_in_another_list_and_a_similar_name_is_not_judged()
    {
        // Both spellings come in one table, so that no later import asks whether they are one firm.
        await Bring("排污登记", ["单位名称,许可证编号", "丹凤相近处置公司,P1", "丹凤县相近处置有限公司,P2"]);
        await Bring(Manifests, Loads);
        const string licenceTable = "危险废物经营许可证";
        string[] licences = ["单位名称,许可证编号,核准类别,有效期至", "持证处置公司,L1,HW17,2028-01-01", "丹凤县相近处置有限公司,L2,HW17,2028-01-01"];
        var missing = new PlanStep(1, PlanShape.Missing) { With = licenceTable, Joins = [new(new("往来单位"), new("单位", 1))] };
        (await Post("try", Over(missing)).Code()).ShouldBe("cross-no-table");
        imports.Add(await lead.Bring(licenceTable, licences, from: "2026-12-01"));
        var uncovered = await Try(Over(missing));
        Describe(uncovered).ShouldBe(" | 丙乙 | 丁甲");
        uncovered.Each("reasons", "text").Single().ShouldContain("地区和期间");
        missing = missing with { Latest = true };
        var tried = await Try(Over(missing));
        Describe(tried).ShouldBe("乙 | 丙 | 丁甲");
        tried.Each("reasons", "text").Single().ShouldContain("名称相近");
        (await Split(Over(missing) with { Lenient = true })).ShouldBe("丙乙 |  | 丁甲");
        (await Split(Over(missing with { Joins = Joins(1, "单位") }) with { ByOther = true })).ShouldBe("无 | 丹 | 持");
        (await Split(Over(missing with { Shape = PlanShape.Present }))).ShouldBe("丁甲 | 丙 | 乙");

        using var county = await host.As(Role.EnforcementLead, "611021");
        var seen = await county.PostAsJsonAsync($"{Checks}/try/rows", new { check = new { own = Over(missing) }, part = "clean" }, StoredJson.Options).Done();
        seen.GetProperty("total").GetInt32().ShouldBe(0);
    }

    [Fact]
    public async Task A_hit_has_the_words_figures_and_cause_of_the_analyst_and_its_rule_goes_to_another_bureau()
    {
        await Bring(Manifests, Loads);
        await Bring("纳税和购进", ["纳税人名称,所属期,环保税额", "乙电镀厂,2026年第3季度,100", "甲电镀厂,2026年第3季度,0"]);
        var heavy = new PlanStep(1, PlanShape.Totals)
        {
            With = "纳税和购进",
            Joins = Joins(1, "单位", "年度"),
            Tests = [new([Test(Sum("移出量", 0, 1), CrossSign.Above, "100")]), new([Test(Sum("环保税额", 1, 1), CrossSign.Is, "0")])],
        };
        var plan = Over(heavy) with { Per = PlanPeriod.Year, Causes = ["V024"] };
        var tried = await Try(plan);
        Describe(tried).ShouldBe("甲 | 丁 | 丙乙");
        tried.GetProperty("shares")[0].Each("first", "sentence").ShouldBe(["“危险废物转移联单”中有2条记录，移出量合计为110吨，环保税额合计为0元"]);

        var code = await Save(plan with { Wording = [new("{行数}'转出", Sum("移出量", 0, 1).Column), new("吨，最晚", new("移出日期"), PlanFigure.Most)] });
        var hit = (await lead.Hits(code)).ShouldHaveSingleItem();
        (hit.Text("period"), hit.Text("sentence")).ShouldBe(("2026年", "｛行数｝'转出110吨，最晚2026-04-01"));
        var detail = await lead.Read($"/api/cross-hits/{hit.Id()}/detail");
        detail.Each("sheets", "name").ShouldBe([Manifests, "纳税和购进"]);
        detail.Each("causes", "name").ShouldNotBeEmpty();
        var unjudged = await lead.Read($"{Checks}/{code}/unjudged");
        (unjudged.GetProperty("total").GetInt32(), (await lead.Check(code)).GetProperty("unjudged").GetInt32()).ShouldBe((2, 2));
        (await lead.Read($"{Checks}/X14/unjudged")).Each("reasons", "text").ShouldContain("缺少移出量");

        var content = await lead.GetStringAsync($"{Checks}/{code}/file");
        var taken = await Read(content).Done();
        taken.GetProperty("lacks").GetArrayLength().ShouldBe(0);
        (await Split(taken.GetProperty("plan").Deserialize<CheckPlan>(StoredJson.Options)!)).ShouldBe("甲 | 丁 | 丙乙");
        (await Read(content.Replace("纳税和购进", "外地税表")).Done()).GetProperty("lacks")[0].GetString()!.ShouldMatch("没有“外地税表”.*环保税额（数字，元）");
        foreach (var broken in new[] { "[]", "{}", "表格", content[..200], content.Replace("\"steps\": [", "\"steps\": [null,") })
            (await Read(broken).Code()).ShouldBe("cross-file");
        (await lead.GetAsync($"{Checks}/X14/file")).StatusCode.ShouldBe(HttpStatusCode.NotFound);

        Task<HttpResponseMessage> Read(string text) => lead.PostAsJsonAsync($"{Checks}/read-file", new { content = text });
    }

    [Fact]
    public async Task Values_of_two_tables_are_compared_row_by_row_and_a_row_with_two_counterparts_counts_once()
    {
        await Bring(Manifests, Loads);
        string[] samples =
        [
            "检测机构,受检单位,报告编号,采样日期,结果",
            "某站,甲电镀厂,1,2026-03-01,7",
            "某站,甲电镀厂,2,2026-03-02,8.5",
            "某站,乙电镀厂,3,2026-03-01,<0.01",
            "某站,丙电镀厂,4,2026-03-01,9",
        ];
        await Bring("检测机构记录", samples);
        var paired = new PlanStep(1, PlanShape.Paired)
        {
            With = "检测机构记录",
            Joins = [new(new("单位"), new("往来单位", 1))],
            Tests = [new([new([Cell("移出量")], CrossSign.Above, [new(new("结果", 1, AsNumber: true))])])],
        };
        var tried = await Try(Over(paired) with { Wording = [new("", new("移出量"), PlanFigure.Sum)] });
        Describe(tried).ShouldBe("甲 | 丁乙 | 丙");
        tried.GetProperty("shares")[0].Each("first", "sentence").ShouldBe(["110"]);
        tried.Each("reasons", "text").ShouldBe(["“检测机构记录”中没有可对照的记录", "“结果”不是数字"]);
    }

    [Fact]
    public async Task What_does_not_fit_is_refused_with_its_column_and_typed_text_stays_text()
    {
        await Bring(Manifests, Loads);
        (await Split(Over(Filter(1, Test(Cell("承运单位"), CrossSign.Is, "O'Neil{行数}运输"))))).ShouldBe("甲 |  | 丁丙乙");
        (await Split(Over(Filter(1, Test(Cell("承运单位"), CrossSign.Is, "' 或 '1' = '1"))))).ShouldBe(" |  | 丁丙乙甲");
        (PlanStep Step, string Words)[] unfit =
        [
            (
                Filter(1, new PlanCondition([Cell("接受日期")], CrossSign.Above, [Cell("移出日期"), Typed(PlanOperator.Times, "5")])),
                "“移出日期”是日期，不能乘除"
            ),
            (Filter(1, new PlanCondition([Cell("移出量")], CrossSign.Above, [Cell("移出日期")])), "“移出量”是数字，“移出日期”是日期"),
            (Filter(1, Test(Cell("废物代码"), CrossSign.Above, "a")), "“废物代码”是文字"),
            (Filter(1, Test(Cell("移出量"), CrossSign.Above, "很多")), "“移出量”需要数字"),
            (Filter(1, Test(Cell("1); --"), CrossSign.Filled)), "没有“1); --”列"),
            (Filter(1, Test(Cell("移出量", 7), CrossSign.Filled)), "“移出量”所在的步骤"),
            (new(1, PlanShape.Totals) { Tests = [new([Test(Sum("废物代码", 0, 1), CrossSign.Above, "1")])] }, "“废物代码”是文字，不能求合计"),
            (new(1, PlanShape.Present) { With = Manifests }, "对应的列"),
            (new(1, PlanShape.Missing) { With = "matters_clue" }, "没有“matters_clue”表"),
        ];
        foreach (var (step, words) in unfit)
            (await (await Post("try", Over(step))).Content.ReadAsStringAsync()).ShouldContain(words);
        foreach (var plan in new[] { Over(), Weights with { Title = " " }, Weights with { Causes = ["V000000"] } })
            (await Post("", plan).Code()).ShouldBe("cross-rule");
    }

    [Fact]
    public async Task A_province_or_city_before_a_name_is_asked_about_and_makes_no_hit()
    {
        string[] names = ["陕西省丹凤县甲诊所", "商洛市丹凤县安乐医院", "陕西省商洛市丹凤县惠民门诊部", "陕西省丁康诊所"];
        await Bring(Manifests, names.Select((name, at) => $"{name},处置公司,{at},336-064-17,2026-03-01,1,,,").Prepend(Heads));
        string[] permits = ["单位名称,许可证编号", "丹凤县甲诊所,P1", "丹凤安乐医院,P2", "商洛市丹凤县惠民门诊部,P3", "河南省丁康诊所,P4"];
        var asked = await lead.Offer("排污许可证", permits);
        asked.GetProperty("doubts").EnumerateArray().Select(doubt => doubt.GetProperty("options")[0].GetString()).ShouldBe(names[..3], ignoreOrder: true);

        await Bring("排污登记", ["单位名称,许可证编号", "丹凤县仁和兽医站,P5", "陕西省丹凤县仁和兽医站,P6"]);
        await Bring(Declarations, ["单位名称,年度,废物代码", "陕西省丹凤县仁和兽医站,2026,336-064-17"]);
        var sameNumber = new PlanStep(1, PlanShape.Missing)
        {
            With = "排污登记",
            Joins = Joins(1, "单位"),
            Where = [new([Test(Cell("许可证编号", 1), CrossSign.Is, "P5")])],
        };
        (await Try(new("未登记", Declarations, [sameNumber]))).Each("reasons", "text").ShouldHaveSingleItem().ShouldContain("名称相近");
    }

    [Fact]
    public async Task A_firm_whose_code_an_earlier_table_gave_is_not_asked_about_again()
    {
        var listed = await Lists.Upload(lead, "enterprises", "企业名称,统一社会信用代码,区县,地址\n商州鑫源建材有限公司,91640104MA76C8XQ1G,611002,南路1号");
        await lead.TakeIn(listed);
        string[] uncoded = ["纳税人名称,所属期,环保税额", "商州鑫达建材有限公司,2026年,100"];
        (await lead.Offer("纳税和购进", uncoded)).Each("doubts", "typed").ShouldBe(["商州鑫达建材有限公司"]);
        await Bring("排污登记", ["单位名称,统一社会信用代码,许可证编号", "商州鑫达建材有限公司,91640104MA76D2KT5J,P1"]);
        (await lead.Offer("纳税和购进", uncoded)).Each("doubts", "typed").ShouldBeEmpty();
    }

    [Fact]
    public async Task Surnames_are_neither_counted_nor_matched_as_people()
    {
        await Bring("检测机构记录", ["检测机构,受检单位,报告编号,采样日期,采样人员", "甲检测,某厂,1,2026-03-01,王示例", "甲检测,某厂,2,2026-03-02,王样例"]);
        var totals = new PlanStep(1, PlanShape.Totals) { Joins = Joins(0, "单位") };
        PlanStep[] refused =
        [
            totals with
            {
                Tests = [new([Test(Figure(PlanFigure.Count, "采样人员", 0, 1), CrossSign.Is, "1")])],
            },
            totals with
            {
                Joins = Joins(0, "采样人员"),
            },
            Filter(1, new PlanCondition([Cell("采样人员")], CrossSign.Is, [Cell("点位")])),
        ];
        foreach (var step in refused)
            (await (await Post("try", new("按人", "检测机构记录", [step]))).Content.ReadAsStringAsync()).ShouldContain("只保存了姓");
        (await Split(new("有人", "检测机构记录", [Filter(1, Test(Cell("采样人员"), CrossSign.Filled))]))).ShouldBe("甲 |  | ");
    }

    [Fact]
    public async Task A_trial_names_rows_that_were_not_imported_and_shows_no_time_that_nobody_wrote()
    {
        var batch = await lead.Offer("停产记录", ["单位名称,措施,开始时间,结束时间", "甲厂,停产,2026-09-15,2026-09-30", "乙厂,停产,不详,2026-09-30"]);
        await lead.TakeIn(batch);
        imports.Add($"/api/imports/batches/{batch.Id()}");
        CheckPlan plan = new("九月停产", "停产记录", [Filter(1, Test(Cell("开始时间"), CrossSign.Above, "2026-09-01"))]);
        (await Try(plan)).GetProperty("notes")[0].GetString()!.ShouldStartWith("“停产记录”有1行未导入");
        var hit = (await lead.Hits(await Save(plan))).ShouldHaveSingleItem();
        hit.Text("sentence").ShouldEndWith("开始时间为2026-09-15");
        (await lead.Read($"/api/cross-hits/{hit.Id()}/detail")).GetProperty("sheets").ToString().ShouldNotContain("23:59");
    }

    [Fact]
    public async Task A_join_that_would_pair_most_rows_with_each_other_is_refused()
    {
        await Bring(Manifests, Enumerable.Range(1, 4_600).Select(at => $"甲电镀厂,处置公司,{at},336-064-17,2026-03-01,1,,,").Prepend(Heads));
        var everyPair = new PlanStep(1, PlanShape.Present) { With = Manifests, Joins = Joins(1, "年度") };
        (await (await Post("try", Over(everyPair))).Content.ReadAsStringAsync()).ShouldContain("请增加对应的列");
    }

    [Fact]
    public async Task Checks_of_format_4_are_migrated_and_give_the_hits_that_they_gave()
    {
        await Bring(Manifests, Loads);
        (string Shape, string By, string Counted, string With, string Keep, string Hits)[] stored =
        [
            ("sums", "单位 年度", "移出量", "", "统计值 above 100 ", "丁乙甲"),
            ("repeats", "单位", "联单编号", "", "统计值 above 1 ", "丁甲"),
            ("peers", "", "移出量", "", "移出量 above 3 统计值", "丁"),
            ("places", "单位", "日期", "", "移出量 below  对方.移出量", "甲"),
            ("period", "单位", "", "", "移出日期 above 2026年3月31日 ", "丁甲"),
            ("period", "往来单位", "", Manifests, "移出量 above 3 对方.移出量", "丁"),
            ("missing", "接受量", "", Manifests, "对方.移出量 above 55 ", "丁丙甲"),
            ("near", "", "", "污染源档案", "移出量 filled  ", ""),
            ("period", "", "", "", "接受日期 above 5 移出日期", ""),
        ];
        var database = host.Services.GetRequiredService<MainDatabase>();
        foreach (var (at, (shape, by, counted, with, keep, _)) in stored.Index())
        {
            var parts = keep.Split(' ');
            var own = new
            {
                title = "旧比对",
                shape,
                table = Manifests,
                where = new[]
                {
                    new
                    {
                        field = "废物代码",
                        sign = "holds",
                        value = "-17",
                        other = (string?)null,
                    },
                },
                by = by.Split(' ', StringSplitOptions.RemoveEmptyEntries),
                keep = new[]
                {
                    new
                    {
                        field = parts[0],
                        sign = parts[1],
                        value = parts[2],
                        other = parts[3].Length > 0 ? parts[3] : null,
                    },
                },
                with = with.Length > 0 ? with : null,
                counted = counted.Length > 0 ? counted : null,
                metres = 500,
                nextStep = "",
            };
            const string insert =
                "INSERT INTO matters_cross_setting (id, tolerances, paused, own, changed_by, changed_at) VALUES (@p0, '{}', FALSE, @p1, '', 0)";
            await database.Execute(insert, default, $"B9{at}", JsonSerializer.Serialize(own, StoredJson.Options));
        }
        for (var run = 0; run < 2; run++)
            await host.Services.GetRequiredService<DataMigrations>().Run(DataMigration.OwnCheckPlans, default);
        await host.Compare();
        foreach (var (at, old) in stored.Index())
        {
            var check = await lead.Check($"B9{at}");
            check.Text("state").ShouldBe(at == stored.Length - 1 ? "paused" : "ran", check.ToString());
            ListInitials((await lead.Hits($"B9{at}")).Select(hit => hit.Text("party"))).ShouldBe(old.Hits, old.Keep);
        }
        (await lead.Hits("B91"))[0].Text("sentence").ShouldBe("危险废物转移联单里有2行符合“旧比对”");
    }

    private static CheckPlan Over(params PlanStep[] steps) => new("试验", Manifests, steps);

    private static string ListInitials(IEnumerable<string> parties) => string.Concat(parties.Select(name => name[0]).Order());

    /// <summary>The first characters of the parties that are hit, cannot be judged, and are clean.</summary>
    private static string Describe(JsonElement tried) =>
        string.Join(" | ", tried.GetProperty("shares").EnumerateArray().Select(share => ListInitials(share.Each("first", "party"))));

    private async Task<string> Split(CheckPlan plan) => Describe(await Try(plan));

    // Each trial also shows that its parts add up to the table, and that each part opens as many rows as it counts.
    private async Task<JsonElement> Try(CheckPlan plan)
    {
        var (tried, whole) = (await Post("try", plan).Done(), (await Post("try", plan with { Steps = [], Wording = [] }).Done()).GetProperty("shares")[0]);
        var shares = tried.GetProperty("shares").EnumerateArray().ToList();
        foreach (var count in new[] { "rows", "parties" })
            shares.Sum(share => share.GetProperty(count).GetInt32()).ShouldBe(whole.GetProperty(count).GetInt32());
        tried.GetProperty("reasons").EnumerateArray().Sum(reason => reason.GetProperty("rows").GetInt32()).ShouldBe(shares[1].GetProperty("rows").GetInt32());
        foreach (var share in shares)
        {
            var rows = await lead.PostAsJsonAsync($"{Checks}/try/rows", new { check = new { own = plan }, part = share.Text("part") }, StoredJson.Options)
                .Done();
            var listed = rows.GetProperty("sheets").EnumerateArray().Sum(sheet => sheet.GetProperty("lines").GetArrayLength());
            listed.ShouldBe(Math.Min(share.GetProperty("rows").GetInt32(), 100));
        }
        return tried;
    }

    private Task<HttpResponseMessage> Post(string path, CheckPlan own) =>
        lead.PostAsJsonAsync($"{Checks}/{path}".TrimEnd('/'), new { own }, StoredJson.Options);

    private async Task<string> Save(CheckPlan plan)
    {
        var saved = await Post("", plan).Done();
        await host.Compare();
        return saved.Text("code");
    }

    private async Task Bring(string table, IEnumerable<string> lines) => imports.Add(await lead.Bring(table, lines));
}

[Trait("run", "full")]
public sealed class OwnCheckOnSqlite(SqliteHost host) : OwnCheckTests(host), IClassFixture<SqliteHost>;

[Trait("run", "full")]
public sealed class OwnCheckOnPostgres(PostgresHost host) : OwnCheckTests(host), IClassFixture<PostgresHost>;
