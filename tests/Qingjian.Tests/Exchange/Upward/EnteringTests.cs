using System.Net;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Exchange.OutsideEntries;
using Qingjian.Matters;
using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Qingjian.Tests.Registry;
using Qingjian.Tests.Registry.Imports;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Exchange.Upward;

/// <summary>What has to be entered into systems from above, and what comes from them.</summary>
[Drives(
    typeof(SetOutsideSystem),
    typeof(KeepEntries),
    typeof(EnterOutside),
    typeof(RenumberOutside),
    typeof(ReopenOutside),
    typeof(EnterByBatch),
    typeof(FollowMatter),
    typeof(ReadCopySheet),
    typeof(ImportAssignments)
)]
public abstract class EnteringTests(HostFixture host)
{
    private const string Cases = "行政处罚案件办理信息系统（示例）",
        Visits = "互联网+监管 行政检查行为（示例）",
        Answers = "上级交办事项反馈（示例）";

    [Fact]
    [Trait("run", "quick")]
    public async Task A_case_is_listed_copied_found_by_its_outside_number_and_listed_again_when_it_changes()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        using var lead = await host.As(Role.EnforcementLead, CaseStory.County);
        (await Set(story.Officer, Cases, "立案日期")).StatusCode.ShouldBe(HttpStatusCode.Forbidden);
        (await Set(lead, Cases, "案由").Code(), await Set(lead, "污染源信息（示例）", "立案日期").Code()).ShouldBe(("system-day", "no-form"));
        await Set(lead, Cases, "立案日期").Done();
        await Set(lead, Visits, "检查日期").Done();
        await Keep();

        var row = (await Entries(story.Officer, story.Case)).Single();
        var (id, entry) = (row.Id(), $"/api/outside-entries/{row.Id()}");
        (
            row.Text("state"),
            row.GetProperty("dueAt").GetDateTimeOffset() > DateTimeOffset.Parse($"{row.Text("runsFrom")}T00:00+08:00", null).AddDays(7)
        ).ShouldBe(("waiting", true));
        (await story.Officer.Box("todo")).ShouldContain(id);
        using var colleague = await host.As(Role.EnforcementOfficer, CaseStory.County);
        using var neighbour = await host.As(Role.EnforcementLead, "611021");
        (await colleague.GetAsync($"{entry}/sheet").Code(), await colleague.Take(entry, "enter").Code()).ShouldBe(("not-mender", "not-mender"));
        (await colleague.PostAsJsonAsync($"{entry}/personal", new { heading = "手机" }).Code()).ShouldBe("not-mender");
        (await neighbour.GetAsync($"{entry}/sheet").Code()).ShouldBe("not-found");

        var sheet = await story.Officer.Look($"{entry}/sheet");
        sheet.Each("cells", "heading").Take(3).ShouldBe(["年度", "填报时间", "处罚主体"]);
        (Cell(sheet, "当事人名称"), Cell(sheet, "结案情况"), Cell(sheet, "是否举行听证")).ShouldBe(("演示丹江水质净化有限公司", "未结案", ""));
        (await story.Officer.PostAsJsonAsync($"{entry}/supply", new { heading = "当事人名称", text = "别家" }).Code()).ShouldBe("not-blank");
        await story.Officer.PostAsJsonAsync($"{entry}/supply", new { heading = "身份证号码", text = "11010519491231002X" }).Done();
        await story.Officer.PostAsJsonAsync($"{entry}/supply", new { heading = "是否为上市公司", text = "否" }).Done();
        (await story.Officer.Take(entry, "enter", new { seen = sheet.Text("digest") }).Code()).ShouldBe("sheet-changed");
        sheet = await story.Officer.Look($"{entry}/sheet");
        sheet.GetRawText().ShouldNotContain("19491231");
        (await story.Officer.PostAsJsonAsync($"{entry}/personal", new { heading = "身份证号码" }).Done()).Text("text").ShouldBe("11010519491231002X");
        var fileIds = new[] { await MattersScene.Upload(story.Officer, "回执.png", 9) };
        await story
            .Officer.Take(
                entry,
                "enter",
                new
                {
                    outsideNumber = "ＡＪ9001",
                    seen = sheet.Text("digest"),
                    fileIds,
                }
            )
            .Done();
        (await lead.GetAsync($"/api/files/{fileIds[0]}")).StatusCode.ShouldBe(HttpStatusCode.OK);
        await story.Officer.Take(entry, "renumber", new { outsideNumber = "AJ9002" }).Done();
        await Keep();
        (await story.Officer.Box("todo")).ShouldNotContain(id);
        (await colleague.Look("/api/search/matters?q=AJ9002")).GetRawText().ShouldContain(id);
        (await lead.NoBatch(Cases)).ShouldBe("nothing-to-report");

        await story.AssessAndReport();
        await story.ReviewAndNotify();
        await story.Officer.PostAsJsonAsync($"{entry}/supply", new { heading = "是否为上市公司", text = "是" }).Done();
        await Keep();
        row = (await Entries(story.Officer, story.Case)).Single();
        (row.Text("state"), row.Text("changes")).ShouldBe(("changed", "是否为上市公司"));
        (await story.Officer.Look($"{entry}/sheet"))
            .GetProperty("cells")
            .EnumerateArray()
            .Single(cell => cell.GetProperty("was").GetString() is not null)
            .Text("was")
            .ShouldBe("否");
        await story.Officer.Take(entry, "enter").Done();
        (await Entries(story.Officer, story.Case)).Single().Text("outsideNumber").ShouldBe("AJ9002");

        await story.Officer.Take(entry, "reopen", new { reason = "对方系统里没有" }).Done();
        (await story.Officer.Take(entry, "waive", new { reason = "不想录" })).StatusCode.ShouldBe(HttpStatusCode.Forbidden);
        await lead.Take(entry, "waive", new { reason = "市局已录" }).Done();
        await lead.Take(entry, "reopen", new { reason = "市局没有录" }).Done();

        await TheVisitFollowsTheSetting(story, lead);

        await host.InScope(async all =>
        {
            var db = all.GetRequiredService<MattersDb>();
            db.Add(
                new CaseSeal
                {
                    CaseId = story.Case,
                    ObjectId = story.Case,
                    Readers = $"|{story.OfficerId}|",
                }
            );
            await db.Commit(new AuditRecord("test.seed", "test", story.Case, "测试数据"), default);
            return 0;
        });
        (await story.Officer.GetAsync($"{entry}/sheet").Code()).ShouldBe("entry-secret");
        (await Entries(lead, story.Case)).ShouldBeEmpty();
    }

    private async Task TheVisitFollowsTheSetting(CaseStory story, HttpClient lead)
    {
        var row = (await story.Officer.Look($"/api/outside-entries?mine=true&q={Uri.EscapeDataString("互联网")}"))
            .GetProperty("items")
            .EnumerateArray()
            .Single();
        var sheet = await story.Officer.Look($"/api/outside-entries/{row.Id()}/sheet");
        (Cell(sheet, "检查行为编号"), Cell(sheet, "检查结果"), Cell(sheet, "检查方式")).ShouldBe((row.Text("title"), "发现问题", "现场检查"));

        await Set(lead, Visits, "检查日期", stopped: true).Done();
        await Keep();
        (await lead.Look($"/api/outside-entries/{row.Id()}")).GetProperty("thing").Text("state").ShouldBe("lapsed");
        await Set(lead, Visits, "检查日期").Done();
        await Keep();
        (await lead.Look($"/api/outside-entries/{row.Id()}")).GetProperty("thing").Text("state").ShouldBe("waiting");
    }

    [Fact]
    public async Task What_is_pushed_from_above_comes_in_once_and_its_answers_go_back_as_a_table()
    {
        host.Clock.SetBeijing(2026, 11, 18);
        using var lead = await host.As(Role.EnforcementLead, "611022");
        using var clerk = await host.Engineer("611022");
        await clerk.Sources("丹凤砖厂,611022,东路1号");
        const string table = """
            督办单编号,下发单位,企业名称,所属区县,问题描述,下发时间,反馈时限
            DB01,省生态环境厅,丹凤砖厂,,夜间数据异常,2026-11-16 09:30,2026-11-20
            DB02,省生态环境厅,河边砂场,丹凤县,无手续生产,2026-11-16,2026-11-30
            DB02,省生态环境厅,河边砂场,丹凤县,无手续生产,2026-11-16,2026-11-30
            DB03,省生态环境厅,外县的厂,洛南县,扬尘,2026-11-16,2026-11-30
            DB04,省生态环境厅,丹凤砖厂,,扬尘,2026-11-16,2026-11-01
            DB05,省生态环境厅,东边的厂,,扬尘,2026-11-09,5个工作日内
            DB05,省生态环境厅,西边的厂,,扬尘,2026-11-16,1月20日前
            """;
        var batch = await Lists.AsPage(lead, "assignments", table);
        Lists.Faults(batch).Select(fault => fault.Split('：')[0]).Distinct().ShouldBe(["行4 交办编号", "行5 区县", "行6 反馈期限"]);
        await lead.TakeIn(batch);
        (await Lists.AsPage(lead, "assignments", table)).GetProperty("good").GetInt32().ShouldBe(0);
        Lists
            .Faults(await Lists.AsPage(lead, "assignments", table.Replace("2026-11-20", "2026-11-19", StringComparison.Ordinal)))[0]
            .ShouldContain("反馈期限与登记的不同");
        (await lead.Look("/api/clue-transfers?q=DB05")).Each("items", "dueOn").ShouldBe(["2026-11-16", "2027-01-20"], ignoreOrder: true);
        (await lead.Look("/api/clues?overdue=true")).Each("items", "target").ShouldBe(["东边的厂"]);
        var came = (await lead.Look("/api/clue-transfers?q=DB01")).GetProperty("items").EnumerateArray().Single();
        (came.Text("target"), came.Text("dueOn"), came.Text("awaits")).ShouldBe(("丹凤砖厂", "2026-11-20", "待答复"));

        await Set(lead, Answers, "答复日期", takesFile: true).Done();
        (await lead.NoBatch(Answers)).ShouldBe("nothing-to-report");
        await lead.Take($"/api/clues/{came.Id()}", "dismiss", new { reason = "设备故障" }).Done();
        await lead.Take($"/api/clues/{came.Id()}", "reply", new { reply = "已现场核查，设备故障已修复。" }).Done();
        await Keep();
        var entry = (await Entries(lead, came.Id())).Single();
        entry.GetProperty("dueAt").GetDateTimeOffset().ShouldBe(Qingjian.Vocabulary.BeijingTime.EndOf(new(2026, 11, 20)));

        var answers = await lead.Batch(Answers);
        await lead.Send(answers);
        (await lead.Table($"{answers}/file"))[1].ShouldStartWith("DB01|丹凤砖厂||夜间数据异常||设备故障|否|已现场核查，设备故障已修复。|");
        await Keep();
        (await Entries(lead, came.Id())).Single().Text("state").ShouldBe("entered");
    }

    private static Task<HttpResponseMessage> Set(HttpClient who, string form, string dayField, bool takesFile = false, bool stopped = false) =>
        who.PostAsJsonAsync(
            "/api/outside-systems",
            new
            {
                form,
                dayField,
                workingDays = 7,
                since = "2026-01-01",
                takesFile,
                stopped,
            }
        );

    private Task<int> Keep() =>
        host.InScope(async all =>
        {
            await all.GetRequiredService<KeepEntries>().Run(default);
            return 0;
        });

    private static async Task<List<JsonElement>> Entries(HttpClient who, string matter) =>
        [.. (await who.Look($"/api/outside-entries?matterId={matter}")).GetProperty("items").EnumerateArray()];

    private static string Cell(JsonElement sheet, string heading) =>
        sheet.GetProperty("cells").EnumerateArray().Single(cell => cell.Text("heading") == heading).Text("text");
}

[Trait("run", "full")]
public sealed class EnteringOnSqlite(SqliteHost host) : EnteringTests(host), IClassFixture<SqliteHost>;

[Trait("run", "full")]
public sealed class EnteringOnPostgres(PostgresHost host) : EnteringTests(host), IClassFixture<PostgresHost>;
