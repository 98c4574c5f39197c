using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Judgement;
using Qingjian.Matters;
using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Matters.Targeting;
using Qingjian.Monitoring;
using Qingjian.Monitoring.Checking.Feedback;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Judging.Rules.Drafts;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Registry;
using Qingjian.Registry.Listings;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Qingjian.Tests.Registry;
using Qingjian.Tests.Registry.Imports;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Insight.Models;

/// <summary>From hits to clues and verdicts, and back into the rule, the ranking and the portraits. Each story has a city of its own.</summary>
[Drives(typeof(ClueFromHit), typeof(TuneModels), typeof(MakeTargetList), typeof(StartTargetList))]
public abstract class FeedbackTests(HostFixture host)
{
    [Fact]
    public async Task Verdicts_judge_the_models_and_a_tuned_weight_is_tried_and_put_in_force_for_later_days()
    {
        host.Clock.SetBeijing(2026, 11, 16, 2);
        var (kilns, mills) = (Names("窑", 4), Names("纸", 12));
        await host.Bureau("610400");
        await host.Firms("610402", "3011", [.. kilns, "轻", "电"]);
        await host.Firms("610404", "2221", mills);
        // Weights: P15 0.8, P24 0.7, P23 0.5, P10 0.5, D02 0.1. A clue from 0.6.
        await host.Hit("窑0", "D02");
        var graver = new List<string>();
        foreach (var kiln in kilns)
            graver.Add(await host.Hit(kiln, "P15", kiln == "窑3" ? 0.9m : 1));
        foreach (var mill in mills)
            await host.Hit(mill, "P24");
        var slight = await host.Hit("轻", "P23");
        host.Clock.SetBeijing(2026, 11, 18, 2);
        var later = await host.Hit("纸0", "P10", 0.6m);
        await Tell(new ElectricityBreach("treatment_off", "x", "电", "610402", "治污设施未运行", host.Clock.GetUtcNow(), host.Clock.GetUtcNow(), ""));
        host.Clock.SetBeijing(2026, 11, 19, 10);
        using var lead = await host.As(Role.EnforcementLead, "610400");
        using var supervisor = await host.As(Role.SupervisionOfficer, "610400");
        (await Lines(lead, "model"))["P15"].GetProperty("precision").GetProperty("band").ValueKind.ShouldBe(JsonValueKind.Null);
        (await lead.Read("/api/inbox?box=todo")).Each("items", "from").Distinct().ShouldBe(["数据异常筛查", "用电监控"], ignoreOrder: true);

        // A hit that is behind a clue is said once, and a trifle not at all.
        (await Doubts("窑0"), await Doubts("轻")).ShouldBe(("/clues", "/findings"));
        foreach (var firm in kilns.Concat(mills.Take(2)))
            await Inspected(lead, firm, kilns.Contains(firm));
        (await Doubts("窑0")).ShouldBeEmpty();

        async Task<string> Doubts(string firm) =>
            string.Join(
                ' ',
                from doubt in (await lead.Read($"/api/source-doubts/{firm}")).EnumerateArray()
                let page = doubt.Text("path")[..doubt.Text("path").LastIndexOf('/')]
                where page != "/permits"
                select page
            );
        foreach (var mill in mills.Skip(2))
            await lead.Take($"/api/clues/{await ClueOf(lead, mill)}", "dismiss", new { reason = "分析仪检修" }).Done();
        await supervisor.Take($"/api/findings/{later}", "set-aside", new { reason = "启炉" }).Done();

        // A person makes a clue of one hit, once, even if two press at the same instant.
        (await lead.PostAsJsonAsync($"/api/model-clues/of-hit/{slight}", new { reason = " " }).Code()).ShouldBe("field-unfit");
        (await lead.PostAsJsonAsync($"/api/model-clues/of-hit/{later}", new { reason = "看看" }).Code()).ShouldBe("hit-ended");
        (await lead.PostAsJsonAsync($"/api/model-clues/of-hit/{graver[0]}", new { reason = "再查实一次" }).Code()).ShouldBe("hit-answered");
        var presses = await Task.WhenAll(
            Enumerable.Range(0, 2).Select(_ => lead.PostAsJsonAsync($"/api/model-clues/of-hit/{slight}", new { reason = "夜间偏低" }))
        );
        var made = (await Task.FromResult(presses.Single(answer => answer.IsSuccessStatusCode)).Done()).Id();
        (await Task.FromResult(presses.Single(answer => !answer.IsSuccessStatusCode)).Code()).ShouldBe("hit-in-clue");
        (await lead.GetAsync($"/api/model-clues/{made}/hits").Done()).EnumerateArray().Single().Text("hitId").ShouldBe(slight);
        (await lead.GetAsync($"/api/model-clues/of-hit/{slight}").Done()).Each("clues", "verdict").ShouldBe(["pending"]);
        using var stranger = await host.As(Role.EnforcementLead, "610100");
        (await stranger.PostAsJsonAsync($"/api/model-clues/of-hit/{slight}", new { reason = "别处" })).StatusCode.ShouldBe(HttpStatusCode.NotFound);

        // Wilson at 90 %, z² = 2.706: all of n gives n / (n + z²) from below, none of n gives z² / (n + z²) from above.
        var models = await Lines(lead, "model");
        (Band(models["P15"], "precision"), models["P15"].Text("worth")).ShouldBe(((100, 59.6m, 100), "pays"));
        (Band(models["P24"], "precision"), Band(models["P24"], "yield"), models["P24"].Text("worth")).ShouldBe(((0, 0, 57.5m), (0, 0, 18.4m), "fails"));
        (Rows(models["P23"], "pending"), Rows(models["treatment_off"], "clues"), models["P23"].Text("worth")).ShouldBe((1, 1, "unknown"));
        (Rows(models["P10"], "aside"), Rows(models["P10"], "clues")).ShouldBe((1, 0));
        (Rows(models["D02"], "hits"), Rows(models["D02"], "clues")).ShouldBe((1, 0));
        Band((await Lines(lead, "industry"))["30"], "precision").ShouldBe((100, 59.6m, 100));
        (await Lines(lead, "county"))["610404"].Text("worth").ShouldBe("fails");
        (await lead.GetAsync($"/api{models["P24"].GetProperty("yield").GetProperty("cell").Text("path")}").Done()).GetProperty("total").GetInt32().ShouldBe(12);

        // From 0.75: the kiln of 0.72 is a lost find; 纸0 passes it two days after its clue, with 1 − 0.3 × 0.7.
        var curve = (await lead.GetAsync("/api/model-results/what-if").Done())
            .GetProperty("curve")
            .EnumerateArray()
            .ToDictionary(each => Number(each, "at"), Point);
        (curve[0.5m], curve[0.6m], curve[0.75m]).ShouldBe(("4/2/10 0/0/0 +1", "4/2/10 0/0/0 +0", "3/1/0 1/1/10 +0"));
        var lighter = await lead.GetAsync("/api/model-results/what-if?clueFrom=0.6&weights=P24:0.3&along=P15").Done();
        Point(lighter.GetProperty("chosen")).ShouldBe("4/0/0 0/2/10 +0");
        Point(lighter.GetProperty("curve").EnumerateArray().Single(each => Number(each, "at") == 0.65m)).ShouldBe("3/0/0 1/2/10 +0");
        (await lead.GetAsync("/api/model-results/what-if?weights=P24:x").Code()).ShouldBe("tuning-range");
        (await lead.GetAsync("/api/model-results/what-if?clueFrom=0").Code()).ShouldBe("tuning-range");

        (await Tune(supervisor, "2026-11-19", 0.3m).Code()).ShouldBe("in-force-from");
        (await Tune(supervisor, "2030-01-01", 0.7m).Code()).ShouldBe("tuning-same");
        var draft = $"/api/rule-drafts/{(await Tune(supervisor, "2030-01-01", 0.3m).Done()).Id()}";
        (await Tune(supervisor, "2030-02-01", 0.2m).Code()).ShouldBe("tuning-open");
        using var legal = await host.As(Role.LegalReviewer, "610400");
        await legal.PostAsJsonAsync($"{draft}/trials", new { from = "2026-11-01", to = "2026-11-18" }).Done();
        await host.InScope(async services =>
        {
            await services.GetRequiredService<RunTrials>().Run(default);
            return true;
        });
        var tried = await legal.GetAsync(draft).Done();
        var trial = tried.GetProperty("trials")[0];
        (Number(trial, "compared"), Number(trial, "newly"), Number(trial, "noLonger")).ShouldBe((16, 0, 12));
        tried.GetProperty("draft").Text("reason").ShouldBe("“临近限值后断线”的权重由0.7改为0.3。从未查实");
        // The other tests may have made the installation one of several cities.
        using var province = await host.As(Role.LegalReviewer, "610000");
        await province.PostAsJsonAsync($"{draft}/enact", new { version = Number(tried.GetProperty("draft"), "version"), reason = "办公会决定" }).Done();
        var book = host.Services.GetRequiredService<Rulebook>();
        (book.PatternsOn(new(2029, 12, 31))!.Find("P24")!.Weight, book.PatternsOn(new(2030, 1, 1))!.Find("P24")!.Weight).ShouldBe((0.7m, 0.3m));

        // The body that maintains two of them.
        var body = (await supervisor.PostAsJsonAsync("/api/third-parties", new { name = "同一运维", services = "自动监控运维" }).Done()).Id();
        foreach (var firm in new[] { "电", "纸0" })
            await supervisor
                .PostAsJsonAsync($"/api/sources/{firm}/entries", new { kind = "third-party", answers = new { name = "同一运维", service = "自动监控运维" } })
                .Done();
        var customers = await lead.GetAsync($"/api/third-parties/{body}/customers").Done();
        customers.EnumerateArray().Select(firm => string.Join(',', firm.Each("hits", "model"))).ShouldBe(["临近限值后断线", ""]);
        (await lead.GetAsync($"/api{customers[0].Each("hits", "path")[0]}").Done()).Each("items", "code").ShouldBe(["P24"]);
    }

    [Fact]
    public async Task A_list_takes_the_likeliest_and_a_share_by_lot_spares_who_is_spared_and_learns_from_its_visits()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        var scene = await MattersScene.Set(host);
        await host.Firms("611002", "3011", ["可疑", "正面", "查满", "有线索", "关闭", .. Names("平常", 6)]);
        foreach (var firm in new[] { "可疑", "正面", "查满", "关闭" })
            await host.Hit(firm, "P01");
        await host.Close("关闭");
        await host.Hit("有线索", "P07");
        await host.Write<RegistryDb>([
            new Listing
            {
                Id = "正面",
                Division = "611002",
                EnterpriseId = "正面",
                EnterpriseName = "正面",
                List = "positive",
                ListName = "正面清单",
                Reason = "",
                ProposedBy = "",
                State = ListingState.Listed,
            },
        ]);
        await host.Write<MattersDb>(Names("旧", 2).Select(number => Visit(number, "查满", "611002", new(2026, 3, 1), false)));
        using var lead = await scene.Lead();
        var ranks = (await lead.GetAsync("/api/target-ranks").Done()).GetProperty("items").EnumerateArray().ToList();
        (ranks[0].Text("name"), ranks[^1].GetProperty("reasons").GetArrayLength()).ShouldBe(("有线索", 1));
        ranks.Select(row => row.Text("name")).ShouldNotContain("关闭");
        ranks
            .Where(row => row.Text("hold") is not null)
            .Select(row => (row.Text("name"), row.Text("hold")))
            .ShouldBe([("有线索", "clued"), ("正面", "exempt"), ("查满", "capped")]);

        (await lead.PostAsJsonAsync("/api/target-lists", new { size = 1 }).Code()).ShouldBe("target-size");
        (await lead.PostAsJsonAsync("/api/target-lists", new { size = 6, division = "610400" }).Code()).ShouldBe("target-area");
        // Of two who ask at once one makes the list, and the other is told so.
        var both = await Task.WhenAll(Enumerable.Range(0, 2).Select(_ => lead.PostAsJsonAsync("/api/target-lists", new { size = 2 })));
        ((int)both.Single(answer => !answer.IsSuccessStatusCode).StatusCode).ShouldBeOneOf(409, 422);
        var first = (await Task.FromResult(both.Single(answer => answer.IsSuccessStatusCode)).Done()).Id();
        (await lead.PostAsJsonAsync("/api/target-lists", new { size = 6 }).Code()).ShouldBe("target-list-open");
        await lead.Take($"/api/target-lists/{first}", "void", new { reason = "家数太少" }).Done();
        var list = $"/api/target-lists/{(await lead.PostAsJsonAsync("/api/target-lists", new { size = 6 }).Done()).Id()}";
        var pool = (await lead.GetStringAsync($"{list}/pool")).Split('\n', StringSplitOptions.RemoveEmptyEntries);
        var picks = await Picks();
        (pool.Length, picks.Count).ShouldBe((8, 6));
        picks
            .Where(pick => pick.Value.Text("way") == "lot")
            .Select(pick => pick.Key)
            .ShouldBe(
                pool.OrderBy(line => Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(line))), StringComparer.Ordinal)
                    .Take(2)
                    .Select(line => line[33..]),
                ignoreOrder: true
            );

        // One of them gets a task, and one closes, before the list is started.
        var (taken, closed) = (picks.Keys.First(firm => firm != "可疑"), picks.Keys.Last(firm => firm != "可疑"));
        await host.Close(closed);
        await lead.PostAsJsonAsync(
                "/api/tasks",
                new
                {
                    enterpriseId = taken,
                    element = "air",
                    matter = "日常",
                }
            )
            .Done();
        await lead.Take(list, "start").Done();
        picks = await Picks();
        (picks[taken].Text("leftFor"), picks.Values.Count(pick => pick.GetProperty("task").ValueKind is JsonValueKind.Object)).ShouldBe(("已有任务", 4));
        picks[closed].Text("leftFor").ShouldBe("已停产、关闭或迁出");

        using var wang = await scene.Officer(scene.Wang, "王执法");
        var (task, before) = (picks["可疑"].GetProperty("task").Id(), await Rank("正面"));
        await lead.Take($"/api/tasks/{task}", "dispatch", new { lead = scene.Wang, second = scene.Li }).Done();
        await wang.Take($"/api/tasks/{task}", "accept").Done();
        var record = await scene.Arrived(wang, task);
        await scene.Filled(wang, record);
        await scene.Seal(wang, record).Done();
        (await Picks())["可疑"].GetProperty("task").GetProperty("found").GetBoolean().ShouldBeTrue();
        // Its own hit is answered; the same hit elsewhere now says more.
        (await Rank("可疑")).Each("reasons", "say")[0].ShouldBe("本企业检查过1次，1次发现问题");
        (await Rank("可疑")).Text("hold").ShouldBe("visited");
        var after = await Rank("正面");
        after.Each("reasons", "say")[0].ShouldEndWith("（参考了折合1次的核查结论）");
        Number(after.GetProperty("chance"), "value").ShouldBeGreaterThan(Number(before.GetProperty("chance"), "value") + 10);
        await host.Firms("611021", "3011", ["邻县"]);
        await host.Hit("邻县", "P01");
        using var county = await host.As(Role.EnforcementLead, "611021");
        var there = (await county.Read("/api/target-ranks")).GetProperty("items").EnumerateArray().Single();
        there.Each("reasons", "say")[0].ShouldEndWith("（参考了折合1次的核查结论）", customMessage: "it was learnt in another county");
        $"{there.GetProperty("chance")}".ShouldBe($"{(await Rank("邻县")).GetProperty("chance")}");
        var ways = (await lead.GetAsync("/api/model-results").Done()).GetProperty("ways");
        Number(ways[picks["可疑"].Text("way") == "lot" ? 2 : 1].GetProperty("rate").GetProperty("cell"), "part").ShouldBe(1);

        async Task<JsonElement> Rank(string firm) => (await lead.GetAsync($"/api/target-ranks?q={firm}").Done()).GetProperty("items")[0];

        async Task<Dictionary<string, JsonElement>> Picks()
        {
            var read = await lead.GetAsync($"{list}/picks").Done();
            read.GetProperty("drawnAlike").GetBoolean().ShouldBeTrue();
            return read.GetProperty("picks").EnumerateArray().ToDictionary(pick => pick.Text("enterpriseId"));
        }
    }

    [Fact]
    public async Task A_portrait_sets_its_sitter_among_its_peers_and_against_the_period_before()
    {
        await host.Firms("610502", "3011", ["甲", "乙", "丙"], east: 109.5);
        await host.Firms("610502", "3031", ["丁"], east: 109.7);
        await host.Firms("610502", "3031", ["未联网"], east: 109.7, monitored: false);
        await host.Firms("610502", "2221", ["纸厂"], east: 109.9);
        await host.Firms("610502", "3011", ["已关"], east: 109.5);
        await host.Close("已关");
        // By the hits of another industry both months are on record, whenever the installation was opened.
        foreach (var day in Enumerable.Range(0, 21).Select(at => new DateOnly(2026, 10, 1).AddDays(3 * at)))
        {
            host.Clock.SetBeijing(2026, day.Month, day.Day, 2);
            await host.Hit("纸厂", "P03", weighed: false);
        }
        host.Clock.SetBeijing(2026, 10, 10, 2);
        await host.Hit("甲", "P03", weighed: false);
        host.Clock.SetBeijing(2026, 11, 10, 2);
        foreach (var firm in Enumerable.Repeat("甲", 8).Concat(["乙", "乙", "乙", "丙"]))
            await host.Hit(firm, "P03", weighed: false);
        await host.Write<MattersDb>([Visit("甲一", "甲", "610502", new(2026, 11, 5), true), Visit("乙一", "乙", "610502", new(2026, 11, 5), false)]);
        host.Clock.SetBeijing(2026, 11, 30, 10);
        using var engineer = await host.Engineer("610500");
        await engineer.TakeIn(await Lists.AsPage(engineer, "zones", "名称,类别,边界\n西园,园区,109.4 34.4 109.6 34.4 109.6 34.6 109.4 34.6\n"));
        (await engineer.GetAsync("/api/zones").Done()).GetArrayLength().ShouldBe(0);

        const string november = "?from=2026-11-01&to=2026-11-30";
        var portrait = await engineer.GetAsync($"/api/portraits/enterprise/甲{november}").Done();
        // Hits of those with a logger: 8, 3, 1, 0. Against 1 in October, 7 is more than 2√9.
        var hits = Side(portrait, "模型命中");
        (Number(portrait, "peerCount"), Number(hits, "value"), Number(hits, "before")).ShouldBe((5, 8, 1));
        (Number(hits.GetProperty("rank"), "percentile"), Number(hits.GetProperty("rank"), "median")).ShouldBe((100, 2));
        portrait
            .Each("standing", "say")
            .ShouldBe(["模型命中8项，在4个同类中最高，同类的中位数是2项。", "现场检查1次，在5个同类中并列最高，同类的中位数是0次。"]);
        portrait.Each("changes", "say").ShouldBe(["模型命中由上期的1项升到8项。"]);
        var near = portrait.GetProperty("nearest")[0];
        (near.GetProperty("card").Text("name"), near.Text("why")).ShouldBe(("乙", "都是现场检查偏高；其模型命中更低。"));
        foreach (var cell in portrait.GetProperty("sides").EnumerateArray().Select(side => side.GetProperty("cell")))
            Number(await engineer.GetAsync($"/api{cell.Text("path")}").Done(), "total").ShouldBe(Number(cell, "rows"), cell.Text("path"));
        Side(await engineer.GetAsync($"/api/portraits/enterprise/未联网{november}").Done(), "模型命中")
            .GetProperty("value")
            .ValueKind.ShouldBe(JsonValueKind.Null);

        Number(Side(await engineer.GetAsync($"/api/portraits/industry/30{november}").Done(), "户均模型命中"), "value").ShouldBe(12 / 4);
        Number(await engineer.GetAsync($"/api/portraits/enterprise{november}&division=610523").Done(), "total").ShouldBe(0);
        var park = (await engineer.GetAsync($"/api/portraits/park{november}").Done()).GetProperty("cards").EnumerateArray().Single();
        var inPark = Side(await engineer.GetAsync($"/api/portraits/park/{park.Text("key")}{november}").Done(), "户均模型命中");
        (park.Text("about"), Number(inPark, "value")).ShouldBe(("3家企业，3家有自动监测", 4));
        Number(await engineer.GetAsync($"/api{inPark.GetProperty("cell").Text("path")}").Done(), "total").ShouldBe(12);

        // A county has the figures that the city has, and the name of no peer in another county.
        await host.Firms("610503", "3011", ["邻厂"], east: 109.8);
        using var county = await host.As(Role.EnforcementLead, "610503");
        var (his, whole) = (await county.Read("/api/portraits/enterprise/邻厂"), await engineer.Read("/api/portraits/enterprise/邻厂"));
        foreach (var part in new[] { "card", "sides", "standing", "peerCount" })
            $"{his.GetProperty(part)}".ShouldBe($"{whole.GetProperty(part)}");
        (Number(his, "peerCount"), his.GetProperty("nearest").GetArrayLength(), whole.GetProperty("nearest").GetArrayLength()).ShouldBe((6, 0, 3));
        $"{(await county.Read("/api/portraits/enterprise")).GetProperty("cards").EnumerateArray().Single()}".ShouldBe($"{whole.GetProperty("card")}");
        (await county.GetAsync("/api/portraits/enterprise/甲")).StatusCode.ShouldBe(HttpStatusCode.NotFound);

        using var stranger = await host.As(Role.EnforcementLead, "610100");
        (await stranger.GetAsync("/api/portraits/enterprise/甲")).StatusCode.ShouldBe(HttpStatusCode.NotFound);

        static JsonElement Side(JsonElement of, string title) => of.GetProperty("sides").EnumerateArray().Single(side => side.Text("title") == title);
    }

    private static string[] Names(string name, int count) => [.. Enumerable.Range(0, count).Select(number => $"{name}{number}")];

    private static decimal Number(JsonElement row, string field) => row.GetProperty(field).GetDecimal();

    private static decimal Rows(JsonElement line, string cell) => Number(line.GetProperty(cell), "rows");

    private static (decimal, decimal, decimal) Band(JsonElement line, string rate) =>
        line.GetProperty(rate).GetProperty("band") is var band ? (Number(band, "value"), Number(band, "low"), Number(band, "high")) : default;

    /// <summary>Found, unfounded and unknown of the kept; the same of the lost; the added.</summary>
    private static string Point(JsonElement point) =>
        string.Concat(new[] { "kept", "lost" }.Select(fate => string.Join('/', point.GetProperty(fate).EnumerateObject().Select(each => each.Value)) + " "))
        + $"+{point.GetProperty("added")}";

    private static async Task<Dictionary<string, JsonElement>> Lines(HttpClient reader, string by) =>
        (await reader.GetAsync("/api/model-results").Done())
            .GetProperty("groupings")
            .EnumerateArray()
            .Single(grouping => grouping.Text("key") == by)
            .GetProperty("lines")
            .EnumerateArray()
            .ToDictionary(line => line.Text("key"));

    private static async Task<string> ClueOf(HttpClient lead, string firm) =>
        (await lead.GetAsync($"/api/clues?enterpriseId={firm}").Done()).Each("items", "id").Single();

    private static Task<HttpResponseMessage> Tune(HttpClient who, string inForceFrom, decimal weight) =>
        who.PostAsJsonAsync(
            "/api/model-tuning",
            new
            {
                inForceFrom,
                reason = "从未查实",
                weights = new Dictionary<string, decimal> { ["P24"] = weight },
            }
        );

    private static FieldTask Visit(string number, string firm, string county, DateOnly day, bool found) =>
        new()
        {
            Id = number,
            Number = number,
            ThreadId = number,
            Title = number,
            Facts = "",
            Element = "air",
            EnterpriseId = firm,
            Target = firm,
            Division = county,
            Place = "",
            InitiatedBy = "",
            InitiatedByName = "",
            State = TaskState.Closed,
            VisitOn = day,
            InspectionId = number,
            Found = found,
            FeedbackAt = Qingjian.Vocabulary.BeijingTime.StartOf(day),
        };

    private async Task Tell(object message)
    {
        await host.InScope(async services =>
        {
            await services.GetRequiredService<MonitoringDb>().Commit(new AuditRecord("test.tell", "meter", "test", "测试事实").Publish(message), default);
            return true;
        });
        await host.DeliverEvents();
    }

    // The visit itself is walked in the story of the list.
    private async Task Inspected(HttpClient lead, string firm, bool found)
    {
        var id = await ClueOf(lead, firm);
        await lead.Take($"/api/clues/{id}", "verify", new { opinion = "现场核查" }).Done();
        var refused = await host.InScope(async services =>
        {
            var (workflow, clue) = (
                services.GetRequiredService<Workflow<Clue>>(),
                await services.GetRequiredService<MattersDb>().Clues.SingleAsync(each => each.Id == id)
            );
            Clue.IsHearsay.Compile()(clue).ShouldBeTrue("its text is not for the record that the enterprise signs");
            return await (
                found ? workflow.Run<ConfirmClue, Findings>(clue, new("有", []), default) : workflow.Run<ClearClue, Findings>(clue, new("无", []), default)
            );
        });
        refused.ShouldBeNull();
    }
}

[Trait("run", "quick")]
public sealed class FeedbackOnSqlite(SqliteHost host) : FeedbackTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class FeedbackOnPostgres(PostgresHost host) : FeedbackTests(host), IClassFixture<PostgresHost>;
