using System.IO.Compression;
using System.Net;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Insight.Counting;
using Qingjian.Insight.Drills;
using Qingjian.Insight.Evaluation;
using Qingjian.Insight.Evaluation.Concluding;
using Qingjian.Insight.Evaluation.Improving;
using Qingjian.Matters;
using Qingjian.Matters.Tracks;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry.People.SignIn;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Insight.Evaluation;

/// <summary>One worked quarter is evaluated, concluded, improved and drilled; playing it is what takes the time.</summary>
[Drives(
    typeof(ConcludeEvaluation),
    typeof(AssignImprovement),
    typeof(ReportImprovement),
    typeof(AcceptImprovement),
    typeof(UrgeImprovement),
    typeof(ReassignImprovement),
    typeof(BeginDrill),
    typeof(AmendDrill),
    typeof(EnterDrillScore),
    typeof(CloseDrill)
)]
public abstract partial class EvaluationTests(HostFixture host)
{
    private const string Living = $"/api/evaluation?{WorkedQuarter.Days}";

    [Fact]
    public async Task A_quarter_is_counted_as_its_raw_rows_say_then_concluded_improved_and_drilled()
    {
        var quarter = await WorkedQuarter.Play(host);
        var sheet = await Read<EvaluationSheet>(quarter.City.Leader, Living);
        await Measures(quarter, sheet);
        await Breakdowns(quarter, sheet);
        await Reference(quarter, sheet);
        await Hints(quarter);
        await Drills(quarter);
        await Conclusion(quarter);
        await Seal(quarter);
        await Tracks(quarter);
    }

    private async Task Reference(WorkedQuarter quarter, EvaluationSheet sheet)
    {
        (sheet.Reference, sheet.Rules.Count).ShouldBe(("", 1));
        (await quarter.City.Leader.GetStringAsync($"/api/evaluation/export?{WorkedQuarter.Days}&format=csv")).ShouldNotContain("重庆");

        using var there = await host.As(Role.BureauLeader, "500000");
        var theirs = await Read<EvaluationSheet>(there, Living);
        (theirs.Reference, theirs.Rules.Count).ShouldBe(("重庆市2015至2019年", 2));
        theirs.Sources[1].Shares.Select(share => share.Reference).ShouldBe([0, 0.49m, 27.90m, 50.53m, 21.08m, 0]);
        theirs.Sources[2].Shares.Select(share => share.Reference).ShouldBe([6.83m, 3.76m, 27.42m, 60.55m, 0.93m, 0.51m]);
    }

    private async Task Measures(WorkedQuarter quarter, EvaluationSheet sheet)
    {
        var (leader, raw) = (quarter.City.Leader, await host.InScope(RawFigures.Of));
        raw.Values.ShouldAllBe(value => value != 0);
        raw.Where(each => ValueOf(sheet, each.Key) != each.Value).Select(each => $"{each.Key} is {ValueOf(sheet, each.Key)}, not {each.Value}").ShouldBeEmpty();
        // Records of phones are recounted with the indicators of the plan.
        sheet.Gauges.Select(gauge => gauge.Head.Key).Except(["mobile-records.count"]).ShouldBe(raw.Keys, ignoreOrder: true);
        (sheet.Before.From, sheet.Before.To).ShouldBe((new(2026, 6, 1), new(2026, 8, 31)));
        var before = sheet.Gauges.ToDictionary(gauge => gauge.Head.Key, gauge => gauge.Before.Value);
        // The records begin in the middle of those months: neither a count nor a rate of them can be compared.
        (before["cases.count"], before["inspections.find-rate"], before["decisions.median-days"]).ShouldBe((null, null, null));
        sheet.Gauges.Single(gauge => gauge.Head.Key == "cases.count").Before.Rows.ShouldBe(8);
        sheet.Gauges.Single(gauge => gauge.Head.Key == "inspections.find-rate").Working.ShouldBe("3 ÷ 8 × 100");
        await Opens(leader, sheet.Gauges.Select(gauge => gauge.Now));

        var fines = (await leader.GetAsync($"/api/fines/totals?{WorkedQuarter.Days}").Done()).GetProperty("total");
        var paid = sheet.Gauges.Single(gauge => gauge.Head.Key == "fines.paid-rate").Now;
        (paid.Part * 100, (paid.Whole - paid.Part) * 100).ShouldBe((Number(fines, "paid"), Number(fines, "outstanding")));
        var quality = await leader.GetAsync($"/api/case-quality?{WorkedQuarter.Days}").Done();
        var whole = quality.GetProperty("steps").EnumerateArray().Last();
        (Number(whole, "median"), Number(whole, "p90")).ShouldBe((raw["decisions.median-days"], raw["decisions.p90-days"]));
        Number(quality.GetProperty("filing")[0], "percent").ShouldBe(raw["cases.in-time-rate"], 0.05m);
        Number((await leader.GetAsync($"/api/file-reviews/results?{WorkedQuarter.Days}").Done())[0], "mean").ShouldBe(raw["file-scores.mean"]);
        (await leader.GetStringAsync($"/api/evaluation/export?{WorkedQuarter.Days}&format=csv")).ShouldContain("检查,现场检查发现率,37.5,%,,");

        using var county = await host.As(Role.EnforcementOfficer, WorkedQuarter.Quiet);
        var own = await Read<EvaluationSheet>(county, $"{Living}&division=611000");
        (own.Extent.Division, ValueOf(own, "decisions.count"), ValueOf(own, "decisions.per-head")).ShouldBe((WorkedQuarter.Quiet, 0, null));
        own.Gauges.ShouldNotContain(gauge => gauge.Head.Key == "presence.there-rate");
        (await county.GetAsync($"{Living}&division=611002").Code()).ShouldBe("evaluation-area");
        (await county.GetAsync("/api/evaluation?from=2026-12-02").Code()).ShouldBe("evaluation-days");
        (await Read<EvaluationSheet>(county, "/api/evaluation?from=2026-11-21&to=2027-01-01")).Before.From.ShouldBe(new(2026, 11, 10));
        new Extent("611000", new(2026, 1, 1), new(2026, 3, 10)).GetPrevious().ShouldBe(new("611000", new(2025, 1, 1), new(2025, 3, 10)));
    }

    private static async Task Breakdowns(WorkedQuarter quarter, EvaluationSheet sheet)
    {
        Lines(sheet, "months", 0, 2).ShouldBe(["2026年9月 0 4", "2026年10月 11 10", "2026年11月 0 2"]);
        Lines(sheet, "kinds", 0).ShouldBe(["一般案件 11", "查封扣押 1", "当场处罚 1"]);
        Lines(sheet, "triggers", 0, 1).ShouldBe(["双随机抽查 50 2", "日常检查 33.33 6"]);
        Lines(sheet, "counties", 0, 2, 4).ShouldBe(["商州区 11 1 16"]);
        // The installation is in use for 83 of the 91 days. The bureau has two officers for all of them, one for 73 and one for 22.
        Lines(sheet, "units", 0, 1, 2, 4).ShouldBe(["商州分局 10 2 5 2", "市局 1 3.14 0.32 6"]);
        Lines(sheet, "officers", 0, 3, 4, 8).ShouldBe(["秦雪峰 6 100 1 0", "顾长河 6 0 1 0", "窦文博 2 100 10 1", "何静 2 无数据 10 1"], ignoreOrder: true);
        sheet
            .Breakdowns.SelectMany(table => table.Lines)
            .Where(line => line.Warning is not null)
            .Select(line => $"{line.Name} {line.Warning}")
            .ShouldBe(["洛南县 超标和举报12件，未立案"]);

        sheet.Sources.Select(level => level.Cases.Rows).ShouldBe([3, 1, 2]);
        sheet.Sources.SelectMany(level => level.Shares).ShouldAllBe(share => share.Reference == null);
        sheet.Sources[2].Shares.Select(share => share.Percent).ShouldBe([0, 0, 50, 0, 50, 0]);
        await Opens(
            quarter.City.Leader,
            [.. sheet.Breakdowns.SelectMany(table => table.Lines.Take(1)).Select(line => line.Cells[^1]), sheet.Sources[2].Shares[2].Cases]
        );
    }

    private static async Task Hints(WorkedQuarter quarter)
    {
        const string hints = $"/api/evaluation/hints?{WorkedQuarter.Days}";
        var found = (await Read<IntegrityHints.Found>(quarter.City.Leader, hints)).Hints;
        found
            .Select(hint => $"{hint.Officer} {hint.Pattern}")
            .ShouldBe(
                [
                    "窦文博 承办的10件罚款决定中有9件在法定下限或以下",
                    "何静 承办的10件罚款决定中有9件在法定下限或以下",
                    "秦雪峰 演示丹江水质净化有限公司的6次检查中参加了6次",
                    "顾长河 演示丹江水质净化有限公司的6次检查中参加了6次",
                ],
                ignoreOrder: true
            );
        await Opens(quarter.City.Leader, found.Select(hint => hint.Rows));
        (await quarter.City.Officer.GetAsync(hints)).StatusCode.ShouldBe(HttpStatusCode.Forbidden);
    }

    private async Task Conclusion(WorkedQuarter quarter)
    {
        var leader = quarter.City.Leader;
        var asked = new
        {
            title = "秋季执法效能评估",
            conclusion = "检查发现率偏低。",
            from = "2026-09-01",
            to = "2026-11-30",
        };
        var mistaken = $"/api/evaluations/{(await leader.PostAsJsonAsync("/api/evaluations", asked).Done()).Id()}";
        await leader.Take(mistaken, "withdraw", new { reason = "重复" }).Done();
        var id = (await leader.PostAsJsonAsync("/api/evaluations", asked).Done()).Id();
        var evaluation = $"/api/evaluations/{id}";
        (await leader.Box("todo")).ShouldContain(id);
        var kept = await leader.GetStringAsync($"{evaluation}/sheet");
        kept.ShouldNotContain("presence");

        (await Assign("none.count", quarter.Branch.OfficerId, "2026-12-05").Code()).ShouldBe("improvement-gauge");
        (await Assign("inspections.find-rate", quarter.Spot.SecondId, "2026-12-05").Code()).ShouldBe("improvement-owner");
        (await Assign("inspections.find-rate", quarter.Branch.OfficerId, "2026-11-30").Code()).ShouldBe("improvement-due");
        await ShutOut(true);
        (await leader.GetStringAsync("/api/improvements/owners")).ShouldNotContain(quarter.Branch.SecondId);
        (await Assign("inspections.find-rate", quarter.Branch.SecondId, "2026-12-05").Code()).ShouldBe("improvement-no-account");
        await ShutOut(false);
        await Assign("inspections.find-rate", quarter.Branch.SecondId, "2026-12-05").Done();
        await Assign("decisions.per-head", quarter.City.OfficerId, "2026-12-05").Done();
        var items = (await Read<List<ReadImprovements.Row>>(leader, $"{evaluation}/improvements"))
            .OrderBy(each => each.GaugeTitle, StringComparer.Ordinal)
            .ToList();
        items.Select(each => (each.Division, each.Evaluated.Cell.Value)).ShouldBe([("611000", 2.14m), ("611002", 37.5m)]);
        await leader.Take($"/api/improvements/{items[0].Id}", "cancel", new { reason = "并入另一项" }).Done();

        var item = $"/api/improvements/{items[1].Id}";
        using var owner = await host.As(Role.EnforcementLead, "611002", personId: quarter.Branch.OfficerId);
        (await owner.Take(item, "report", new { report = "已改" }).Code()).ShouldBe("improvement-not-owner");
        await leader
            .Take(
                item,
                "reassign",
                new
                {
                    ownerId = quarter.Branch.OfficerId,
                    dueOn = "2026-12-03",
                    reason = "换人",
                }
            )
            .Done();
        (await leader.Take(item, "urge", new { reason = "请抓紧" }).Code()).ShouldBe("improvement-not-late");
        quarter.City.Day(12, 4);
        (await leader.Box("urged")).Intersect(await owner.Box("urged")).ShouldContain(items[1].Id);
        await leader.Take(item, "urge", new { reason = "请抓紧" }).Done();
        await owner.Take(item, "report", new { report = "已改" }).Done();
        await leader.Take(item, "send-back", new { reason = "请写明措施" }).Done();
        await owner.Take(item, "report", new { report = "按线索安排检查" }).Done();
        (await owner.Take(item, "accept", new { reason = "合格" }).Code()).ShouldBe("improvement-own");
        using var below = await host.As(Role.BureauLeader, "611002");
        (await below.Box("todo")).ShouldNotContain(items[1].Id);
        (await below.Take(item, "cancel", new { reason = "不必" }).Code()).ShouldBe("improvement-from-above");
        var ofCounty = await leader
            .PostAsJsonAsync(
                "/api/evaluations",
                new
                {
                    asked.title,
                    asked.conclusion,
                    asked.from,
                    asked.to,
                    division = "611002",
                }
            )
            .Done();
        (await below.Take($"/api/evaluations/{ofCounty.Id()}", "withdraw", new { reason = "不服" }).Code()).ShouldBe("evaluation-from-above");
        await leader.Take(item, "accept", new { reason = "达到目标" }).Done();
        quarter.City.Day(12, 5);
        var reached = await Read<TakenFigure>(owner, $"{item}/figure");
        (reached.Extent.From, reached.Extent.To, reached.Cell.Value).ShouldBe((new(2026, 12, 1), new(2026, 12, 4), 100));
        (await owner.GetAsync($"{evaluation}/sheet")).StatusCode.ShouldBe(HttpStatusCode.NotFound);

        await Change(async (db, _) => await db.Tasks.ForEachAsync(task => task.Found = false));
        ValueOf(await Read<EvaluationSheet>(leader, Living), "inspections.find-rate").ShouldBe(0);
        (await leader.GetStringAsync($"{evaluation}/sheet")).ShouldBe(kept);
        (await leader.GetStringAsync($"{evaluation}/export?format=csv")).ShouldContain("现场检查发现率,37.5");
        (await leader.GetStringAsync("/api/improvements/export?format=csv")).ShouldContain(",100,窦文博,已验收");
        using var paper = new ZipArchive(await leader.GetStreamAsync($"{evaluation}/paper"));
        using var text = new StreamReader(await paper.GetEntry("word/document.xml")!.OpenAsync());
        var printed = await text.ReadToEndAsync();
        printed.ShouldContain("责任人窦文博");
        printed.ShouldContain("占比（%）");
        printed.ShouldNotContain("参照");

        Task<int> ShutOut(bool disabled) =>
            host.InScope(all =>
                all.GetRequiredService<SignInDb>()
                    .Accounts.Where(account => account.PersonId == quarter.Branch.SecondId)
                    .ExecuteUpdateAsync(set => set.SetProperty(account => account.Disabled, disabled))
            );

        Task<HttpResponseMessage> Assign(string gauge, string ownerId, string dueOn) =>
            leader.Take(
                evaluation,
                "assign",
                new
                {
                    title = "发现率偏低",
                    demand = "按线索安排检查",
                    gauge,
                    ownerId,
                    dueOn,
                    target = 50,
                }
            );
    }

    // A sealed case counts for its team alone, and in nothing that is shared.
    private async Task Seal(WorkedQuarter quarter)
    {
        var (file, leader) = (quarter.Branch.Case, quarter.City.Leader);
        await Change(
            (db, _) =>
                db.AddAsync(
                        new CaseSeal
                        {
                            CaseId = file,
                            ObjectId = file,
                            Readers = NameList.Of([quarter.City.LeaderId]),
                        }
                    )
                    .AsTask()
        );
        var outside = await Read<EvaluationSheet>(quarter.City.Officer, Living);
        (ValueOf(outside, "decisions.count"), ValueOf(outside, "fines.court"), ValueOf(outside, "remedies.corrected-rate")).ShouldBe((10, 0, null));
        Lines(outside, "kinds", 0).ShouldBe(["一般案件 10", "当场处罚 1"]);
        ValueOf(await Read<EvaluationSheet>(leader, Living), "decisions.count").ShouldBe(11);
        var id = (await leader.PostAsJsonAsync("/api/evaluations", new { title = "全年", conclusion = "平稳" }).Done()).Id();
        ValueOf(await Read<EvaluationSheet>(leader, $"/api/evaluations/{id}/sheet"), "decisions.count").ShouldBe(10);

        using var asker = await host.As(Role.EnforcementLead, personId: quarter.City.LeaderId);
        var canvass = new
        {
            title = "处罚调度",
            note = "",
            from = "2026-09-01",
            to = "2026-11-30",
            dueOn = "2026-12-31",
            areas = new[] { CaseStory.County },
            columns = new[]
            {
                new
                {
                    kind = "counted",
                    dataset = "decisions",
                    measure = "count",
                },
            },
        };
        var table = await asker.GetAsync($"/api/canvasses/{(await asker.PostAsJsonAsync("/api/canvasses", canvass).Done()).Id()}/table").Done();
        ValueOf(await Read<EvaluationSheet>(asker, $"{Living}&division={CaseStory.County}"), "decisions.count").ShouldBe(11);
        table.GetProperty("rows")[0].GetProperty("prefilled")[0].GetProperty("value").GetDecimal().ShouldBe(10);
    }

    // A phone that was offline brings a point of the site; then the tracks are erased, and what they said stays.
    private async Task Tracks(WorkedQuarter quarter)
    {
        await Change(
            async (db, all) =>
                db.Add(
                    WorkedQuarter.Stretch(
                        all,
                        (await db.Inspections.SingleAsync(one => one.ClueId == quarter.City.Clue)).TaskId,
                        quarter.City.SecondId,
                        true,
                        90
                    )
                )
        );
        await quarter.Run<KeepPresence>();
        quarter.City.Day(12, 20);
        await quarter.Run<EraseTracks>();
        await quarter.Run<KeepPresence>();
        var there = (await Read<CountedTable>(quarter.City.Leader, "/api/datasets/presence/table?measures=there-rate")).Total[0];
        (there.Value, there.Rows).ShouldBe((100, 3));
    }

    private Task<int> Change(Func<MattersDb, IServiceProvider, Task> change) =>
        host.InScope(async all =>
        {
            var db = all.GetRequiredService<MattersDb>();
            await change(db, all);
            await db.Commit(new AuditRecord("test.seed", "test", "quarter", "测试数据"), default);
            return 0;
        });

    private static async Task Opens(HttpClient who, IEnumerable<CountedCell> cells)
    {
        foreach (var cell in cells)
            Number(await who.GetAsync($"/api{cell.Path}").Done(), "total").ShouldBe(cell.Rows, cell.Path);
    }

    private static async Task<T> Read<T>(HttpClient who, string path) => (await who.GetAsync(path).Done()).Deserialize<T>(StoredJson.Options)!;

    private static decimal Number(JsonElement of, string field) => of.GetProperty(field).GetDecimal();

    private static decimal? ValueOf(EvaluationSheet sheet, string key) => sheet.Gauges.Single(gauge => gauge.Head.Key == key).Now.Value;

    private static IEnumerable<string> Lines(EvaluationSheet sheet, string table, params int[] columns) =>
        sheet
            .Breakdowns.Single(each => each.Key == table)
            .Lines.Select(line => $"{line.Name} {string.Join(' ', columns.Select(at => Gauge.FormatNumber(line.Cells[at].Value)))}");
}

[Trait("run", "quick")]
public sealed class EvaluationOnSqlite(SqliteHost host) : EvaluationTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class EvaluationOnPostgres(PostgresHost host) : EvaluationTests(host), IClassFixture<PostgresHost>;
