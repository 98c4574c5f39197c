using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Monitoring;
using Qingjian.Monitoring.Supervision.Sources;
using Qingjian.Platform.Core.Access;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Imports;
using Qingjian.Registry.Merging;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Cases.Transfers;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Monitoring.Supervision.Orders;
using Qingjian.Tests.Registry.Imports;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Merging;

[Drives(typeof(MergeSources), typeof(FindDoubles), typeof(UndoImport))]
public abstract class MergeTests(HostFixture host)
{
    [Fact]
    public async Task Everything_of_a_doubled_file_goes_over_and_both_can_be_read_as_they_stood()
    {
        var story = await CaseStory.Begin(host);
        host.Clock.SetBeijing(2026, 11, 18, 10);
        using var engineer = await host.Engineer();
        var kept = await engineer.NewEnterprise("演示丹江水质净化有限责任公司");
        await engineer.PostAsJsonAsync($"/api/sources/{story.EnterpriseId}/outlets", RegistryHosts.Outlet("DW009", "water")).Done();
        var said = new
        {
            year = 2025,
            items = new[] { "basic" },
            publishedOn = "2026-03-02",
            address = "https://disclosure.example.test/1",
            enterpriseId = story.EnterpriseId,
        };
        await engineer.PostAsJsonAsync("/api/disclosures", said).Done();
        using var lead = await host.As(Role.EnforcementLead, "611000");
        foreach (var firm in new[] { story.EnterpriseId, kept })
        {
            var special = new
            {
                enterpriseId = firm,
                list = "special",
                reason = "多次投诉",
            };
            var listing = (await engineer.PostAsJsonAsync("/api/listings", special).Done()).Id();
            await lead.PostAsJsonAsync($"/api/listings/{listing}/admit", new { version = 1, reason = "核对无误" }).Done();
        }
        (await engineer.GetAsync("/api/sources/doubles").Done())
            .EnumerateArray()
            .Select(pair => pair.GetProperty("sources").EnumerateArray().Select(one => one.Id()).Order())
            .ShouldContain(ids => ids.SequenceEqual(new[] { story.EnterpriseId, kept }.Order()));

        host.Clock.SetBeijing(2026, 11, 20, 10);
        using var later = await host.Engineer();
        (await later.PostAsJsonAsync($"/api/sources/{story.EnterpriseId}/merge", new { intoId = kept, reason = "" }).Refused()).Status.ShouldBe(422);
        var oldName = Uri.EscapeDataString((await later.GetAsync($"/api/sources/{story.EnterpriseId}").Done()).Text("name"));
        await later.PostAsJsonAsync($"/api/sources/{story.EnterpriseId}/merge", new { intoId = kept, reason = "营业执照为同一家" }).Done();
        foreach (var finder in new[] { "sources", "search" })
            (await later.GetStringAsync($"/api/{finder}?q={oldName}")).ShouldContain(kept);

        var file = await later.GetAsync($"/api/sources/{kept}").Done();
        file.GetProperty("outlets").EnumerateArray().Select(outlet => outlet.Text("code")).ShouldContain("DW009");
        (await later.GetAsync($"/api/disclosures?year=2025&q={Uri.EscapeDataString("丹江水质净化")}").Done())
            .GetProperty("items")
            .EnumerateArray()
            .Single(row => row.Id() == kept)
            .GetProperty("done")
            .GetInt32()
            .ShouldBe(1);
        (await later.GetAsync($"/api/listings?state=listed&q={Uri.EscapeDataString("丹江水质净化")}").Done())
            .GetProperty("items")
            .EnumerateArray()
            .Select(row => row.Text("enterpriseId"))
            .ShouldBe([kept]);
        (await later.GetAsync($"/api/sources/{story.EnterpriseId}").Done()).Text("mergedInto").ShouldBe(kept);
        (await later.GetAsync($"/api/orders?q={Uri.EscapeDataString("丹江水质")}").Done()).ToString().ShouldContain(kept);
        (await later.GetAsync($"/api/sources?q={Uri.EscapeDataString("演示丹江水质净化")}").Done()).ToString().ShouldNotContain(story.EnterpriseId);
        (await later.GetAsync($"/api/sources/{story.EnterpriseId}?on=2026-11-19").Done())
            .GetProperty("outlets")
            .EnumerateArray()
            .Select(outlet => outlet.Text("code"))
            .ShouldContain("DW009");
        host.Clock.SetBeijing(2026, 11, 18, 10);
    }

    [Fact]
    public void Each_table_of_monitoring_follows_its_source_or_is_known_to_stay()
    {
        using var scope = host.Services.CreateScope();
        var placed = scope
            .ServiceProvider.GetRequiredService<MonitoringDb>()
            .Model.GetEntityTypes()
            .Where(type => type.FindProperty("EnterpriseId") is not null && type.FindProperty("Division") is not null)
            .Select(type => type.GetTableName()!)
            .Where(table => table.StartsWith("monitoring_", StringComparison.Ordinal));
        string[] staying = ["alarm_standing", "alarm_step", "duty_alarm", "control_day", "control_target", "sample", "draft_difference", "card"];

        placed
            .Except([.. WithTheSource.Tables.Plain, .. WithTheSource.Tables.Living])
            .ShouldBe(staying.Select(name => $"monitoring_{name}"), ignoreOrder: true);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Across_counties_supervision_goes_along_and_the_enterprise_goes_on_answering(bool merged)
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        var kiln = await SupervisionScene.Kiln(host);
        kiln.Dust(8, 90);
        await kiln.Judge();
        using var engineer = await host.Engineer();
        using var enterprise = await kiln.Enterprise();
        using var before = await kiln.Officer();
        using var after = await kiln.Officer("611021");
        await kiln.Answer(enterprise).Done();
        var order = (await kiln.Orders(before)).Each("items", "id").Single();
        var kept = merged ? await engineer.NewEnterprise("邻县的水泥厂", "611021") : kiln.EnterpriseId;

        if (merged)
            await engineer.PostAsJsonAsync($"/api/sources/{kiln.EnterpriseId}/merge", new { intoId = kept, reason = "同一家" }).Done();
        else
        {
            (await Correct(version: 7).Refused()).Status.ShouldBe(409);
            (await before.Box("todo")).ShouldContain(order);
            await Correct(version: 1).Done();
        }

        ((await before.Box("todo")).Contains(order), (await after.Box("todo")).Contains(order)).ShouldBe((false, true));
        (await after.GetAsync($"/api/verdicts?outletId={kiln.OutletId}").Done()).Each("items", "id").ShouldNotBeEmpty();
        await enterprise.GetAsync($"/api/sources/{kept}").Done();
        await kiln.Check(after, "send-back").Done();
        await kiln.Answer(enterprise).Done();

        Task<HttpResponseMessage> Correct(int version) =>
            engineer.PutAsJsonAsync($"/api/sources/{kept}", RegistryHosts.Enterprise("划到邻县的水泥厂", division: "611021", version: version));
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task Across_counties_a_case_stays_with_its_bureau_and_the_party_reads_it_from_either_file()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        await story.ToNotified(9, 22);
        using var engineer = await host.Engineer();
        var (kept, stranger) = (await engineer.NewEnterprise("邻县的污水厂", "611021"), await engineer.NewEnterprise("不相干的厂"));
        using var party = await host.As(Role.Enterprise, "611021", kept);
        using var before = await host.As(Role.EnforcementLead, CaseStory.County);
        using var after = await host.As(Role.EnforcementLead, "611021");

        await engineer.PostAsJsonAsync($"/api/sources/{story.EnterpriseId}/merge", new { intoId = kept, reason = "同一家" }).Done();

        await story.Read(before);
        (await after.GetAsync($"/api/cases/{story.Case}").Refused()).Status.ShouldBe(404);
        foreach (var who in new[] { story.Party, party })
        {
            await who.GetAsync($"/api/my/cases/{story.Case}/papers/{await story.Paper("DOC18")}").Done();
            (await who.GetAsync($"/api/sources/{stranger}").Refused()).Status.ShouldBe(404);
        }
        host.Clock.SetBeijing(2026, 11, 18, 10);
    }

    [Fact]
    public async Task The_file_that_stays_takes_what_it_lacks_and_whatever_still_names_the_other()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        using var engineer = await host.Engineer();
        using var lead = await host.As(Role.EnforcementLead, "611000");
        const string list = """
            企业名称,无代码,区划代码,行业代码,地址,法定代表人,联系人,联系电话,经度,纬度,标签
            青岭砖瓦厂,是,611002,3031,青岭村1号,王一,李二,13900000002,109.94,33.87,重点排污单位
            青岭砖瓦有限公司,是,611002,3031,,王三,,,,,砖瓦
            """;
        await engineer.TakeIn(await Lists.AsPage(engineer, "enterprises", list));
        var ids = (await engineer.GetAsync("/api/sources?q=青岭砖瓦").Done())
            .GetProperty("items")
            .EnumerateArray()
            .ToDictionary(row => row.Text("name"), row => row.Id());
        var (doubled, kept) = (ids["青岭砖瓦厂"], ids["青岭砖瓦有限公司"]);
        await engineer.PostAsJsonAsync("/api/labels", new { name = "青岭", rule = new { q = "青岭" } }).Done();
        var campaign = (
            await lead.PostAsJsonAsync(
                    "/api/campaigns",
                    new
                    {
                        kind = "exams",
                        title = "砖瓦",
                        scheme = "查窑炉",
                        from = "2026-11-18",
                        until = "2026-12-18",
                    }
                )
                .Done()
        ).Id();
        await lead.PostAsJsonAsync($"/api/campaigns/{campaign}/points", new { label = "青岭" }).Done();

        await engineer.PostAsJsonAsync($"/api/sources/{doubled}/merge", new { intoId = kept, reason = "同一家" }).Done();
        await host.DeliverEvents();

        var file = await engineer.GetAsync($"/api/sources/{kept}").Done();
        (file.Text("address"), file.Text("legalRepresentative"), file.Text("contactName"), file.Text("contactPhone")).ShouldBe(
            ("青岭村1号", "王三", "李二", "139****0002")
        );
        file.GetProperty("longitude").GetDouble().ShouldBe(109.94);
        (await engineer.GetAsync("/api/sources?q=青岭&tag=重点排污单位,砖瓦").Done()).Each("items", "id").ShouldBe([kept]);
        (await engineer.GetAsync("/api/labels?q=青岭").Done()).GetProperty("items")[0].GetProperty("sources").GetInt32().ShouldBe(1);
        (await lead.GetAsync($"/api/campaign-points?campaignId={campaign}&state=waiting").Done()).Each("items", "enterpriseId").ShouldBe([kept]);

        // A form that was open meanwhile.
        var problem = await lead.PostAsJsonAsync(
                "/api/problems",
                new
                {
                    source = "superior",
                    matter = "料场未封闭",
                    enterpriseId = doubled,
                }
            )
            .Done();
        (await lead.GetAsync($"/api/problems/{problem.Id()}").Done()).GetProperty("thing").Text("enterpriseId").ShouldBe(kept);
    }

    [Fact]
    public async Task Two_entries_of_one_code_that_say_different_things_both_stay()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        using var engineer = await host.Engineer();
        var (kept, doubled) = (await engineer.NewEnterprise("合并留下厂"), await engineer.NewEnterprise("合并关闭厂"));
        foreach (var (id, fuel) in new[] { (kept, "天然气"), (doubled, "煤") })
        {
            var answers = new
            {
                code = "MF0101",
                output = "10",
                fuel,
            };
            await engineer.PostAsJsonAsync($"/api/sources/{id}/entries", new { kind = "boiler", answers }).Done();
        }
        await engineer.PostAsJsonAsync($"/api/sources/{doubled}/merge", new { intoId = kept, reason = "同一家" }).Done();
        (await engineer.GetAsync($"/api/sources/{kept}/entries").Done())
            .EnumerateArray()
            .Select(one => $"{one.Text("name")} {one.GetProperty("answers").Text("fuel")}")
            .ShouldBe(["MF0101 天然气", "MF0101（并入） 煤"], ignoreOrder: true);
    }

    [Fact]
    public async Task A_registered_double_is_named_while_somebody_types_its_name()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        using var engineer = await host.Engineer();
        var id = await engineer.NewEnterprise("同名提示建材有限责任公司");
        (await Alike("同名提示建材有限公司", "611002")).ShouldBe([id]);
        (await Alike("同名提示建材有限公司", "611021")).ShouldBeEmpty();
        (await Alike("同名提示商贸有限公司", "611002")).ShouldBeEmpty();

        async Task<IEnumerable<string>> Alike(string name, string division) =>
            (await engineer.GetAsync($"/api/sources/alike?name={Uri.EscapeDataString(name)}&division={division}").Done())
                .EnumerateArray()
                .Select(one => one.Id());
    }

    [Fact]
    public async Task A_merged_file_takes_nothing_more_and_a_list_that_names_it_means_the_one_that_stayed()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        using var engineer = await host.Engineer();
        var (kept, merged) = (await engineer.NewEnterprise("只读留下印染厂"), await engineer.NewEnterprise("只读关闭印染厂"));
        await engineer.PostAsJsonAsync($"/api/sources/{merged}/merge", new { intoId = kept, reason = "同一家" }).Done();

        var boiler = new { code = "MF0201", output = "10" };
        var disclosed = new
        {
            year = 2025,
            items = new[] { "basic" },
            publishedOn = "2026-03-02",
            address = "https://disclosure.example.test/2",
            enterpriseId = merged,
        };
        var listed = new
        {
            enterpriseId = merged,
            list = "special",
            reason = "多次投诉",
        };
        foreach (
            var change in new[]
            {
                engineer.PutAsJsonAsync($"/api/sources/{merged}", RegistryHosts.Enterprise("只读关闭印染厂", version: 2)),
                engineer.PostAsJsonAsync($"/api/sources/{merged}/outlets", RegistryHosts.Outlet("DA001")),
                engineer.PostAsJsonAsync(
                    $"/api/sources/{merged}/monitors",
                    new { monitor = RegistryHosts.Monitor("611002MERGED000000000001"), outletId = (string?)null }
                ),
                engineer.PostAsJsonAsync($"/api/sources/{merged}/entries", new { kind = "boiler", answers = boiler }),
                engineer.PostAsJsonAsync("/api/disclosures", disclosed),
                engineer.PostAsJsonAsync("/api/listings", listed),
            }
        )
            (await change.Refused()).Problem.Text("title").ShouldContain("已经并入另一家");

        var outlets = await Lists.AsPage(engineer, "outlets", "企业,排放口编号,排放口名称,介质\n只读关闭印染厂,DA002,定型机,废气\n");
        Lists.Faults(outlets).ShouldBeEmpty(outlets.ToString());
        await engineer.TakeIn(outlets);
        (await engineer.GetAsync($"/api/sources/{kept}").Done()).GetProperty("outlets").EnumerateArray().Select(one => one.Text("code")).ShouldBe(["DA002"]);
    }

    [Fact]
    public async Task An_import_is_taken_back_whole_except_for_what_was_touched_since()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        using var engineer = await host.Engineer();
        var (one, two) = (RegistryHosts.NextCreditCode(), RegistryHosts.NextCreditCode());
        var list = $"企业名称,统一社会信用代码,行业代码,区划代码\n撤销一厂,{one},3011,611002\n撤销二厂,{two},3011,611002\n";
        var batch = await Lists.AsPage(engineer, "enterprises", list);
        Lists.Faults(batch).ShouldBeEmpty(batch.ToString());
        await engineer.TakeIn(batch);
        var rows = (await engineer.GetAsync($"/api/sources?q={Uri.EscapeDataString("撤销")}").Done()).GetProperty("items").EnumerateArray().ToList();
        rows.Count.ShouldBe(2);

        (await engineer.GetAsync("/api/imports/batches").Done())
            .EnumerateArray()
            .Select(one => (one.Id(), one.GetProperty("canBeUndone").GetBoolean()))
            .ShouldContain((batch.Id(), true));

        host.Clock.Advance(TimeSpan.FromSeconds(20));
        var touched = rows.Single(row => row.Text("name") == "撤销二厂").Id();
        await engineer.PutAsJsonAsync($"/api/sources/{touched}", RegistryHosts.Enterprise("撤销二分厂", two, version: 1)).Done();
        var undone = await engineer.PostAsJsonAsync($"/api/imports/batches/{batch.Id()}/undo", new { reason = "导错了清单" }).Done();
        (undone.GetProperty("removed").GetInt32(), undone.GetProperty("kept").GetInt32()).ShouldBe((1, 1));
        (await engineer.GetAsync($"/api/sources?q={Uri.EscapeDataString("撤销")}").Done())
            .GetProperty("items")
            .EnumerateArray()
            .Select(row => row.Text("name"))
            .ShouldBe(["撤销二分厂"]);
        (await engineer.PostAsJsonAsync($"/api/imports/batches/{batch.Id()}/undo", new { reason = "再来" }).Refused()).Status.ShouldBe(422);
        host.Clock.SetBeijing(2026, 11, 18, 10);
    }

    [Fact]
    public async Task A_county_that_a_list_changed_gets_logger_and_verdicts_back_when_it_is_taken_back()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        var kiln = await SupervisionScene.Kiln(host);
        kiln.Dust(8, 90);
        await kiln.Judge();
        using var engineer = await host.Engineer();
        using var officer = await kiln.Officer();
        var code = RegistryHosts.NextCreditCode();
        await engineer.PutAsJsonAsync($"/api/sources/{kiln.EnterpriseId}", RegistryHosts.Enterprise("划错区县的厂", code, version: 1)).Done();
        host.Clock.Advance(TimeSpan.FromMinutes(5));
        var batch = await Lists.AsPage(
            engineer,
            "enterprises",
            $"企业名称,统一社会信用代码,行业代码,区划代码\n划错区县的厂,{code},3011,611021\n",
            changes: true
        );
        Lists.Faults(batch).ShouldBeEmpty(batch.ToString());

        await engineer.TakeIn(batch);
        (await Where()).ShouldBe(("611021", false));
        await engineer.PostAsJsonAsync($"/api/imports/batches/{batch.Id()}/undo", new { reason = "导错了清单" }).Done();
        (await Where()).ShouldBe(("611002", true));
        host.Clock.SetBeijing(2026, 11, 18, 10);

        async Task<(string Logger, bool SeesVerdicts)> Where() =>
            (
                host.Services.GetRequiredService<IStations>().Find(kiln.Mn)!.Division,
                (await officer.GetAsync($"/api/verdicts?outletId={kiln.OutletId}").Done()).GetProperty("items").GetArrayLength() > 0
            );
    }

    [Fact]
    public async Task An_outlet_that_is_used_stays_with_its_standard_when_its_import_is_taken_back()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        using var engineer = await host.Engineer();
        var plant = await engineer.NewEnterprise("回收排口焚烧有限公司");
        const string list =
            "企业,排放口编号,排放口名称,介质,执行标准,标准类别\n回收排口焚烧有限公司,DA061,焚烧炉,废气,GB 18485-2014,生活垃圾焚烧\n回收排口焚烧有限公司,DA062,破碎,废气,,\n";
        var batch = await Lists.AsPage(engineer, "outlets", list);
        Lists.Faults(batch).ShouldBeEmpty(batch.ToString());
        await engineer.TakeIn(batch);
        const string logger = "企业,MN,设备名称,介质,排放口编号\n回收排口焚烧有限公司,611002UNDO00000000000061,窑尾数采仪,废气,DA061\n";
        var loggers = await Lists.AsPage(engineer, "monitors", logger);
        Lists.Faults(loggers).ShouldBeEmpty(loggers.ToString());
        await engineer.TakeIn(loggers);

        var undone = await engineer.PostAsJsonAsync($"/api/imports/batches/{batch.Id()}/undo", new { reason = "导错了清单" }).Done();
        (undone.GetProperty("removed").GetInt32(), undone.GetProperty("kept").GetInt32()).ShouldBe((1, 2));
        (await engineer.GetAsync($"/api/sources/{plant}").Done()).GetProperty("outlets").EnumerateArray().Select(one => one.Text("code")).ShouldBe(["DA061"]);
    }
}

[Trait("run", "full")]
public sealed class MergeOnSqlite(SqliteHost host) : MergeTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class MergeOnPostgres(PostgresHost host) : MergeTests(host), IClassFixture<PostgresHost>;
