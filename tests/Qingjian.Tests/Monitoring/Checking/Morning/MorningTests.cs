using System.Net;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Judgement;
using Qingjian.Judgement.Patterns;
using Qingjian.Judgement.Patterns.Scoring;
using Qingjian.Matters;
using Qingjian.Monitoring.Checking.Checks;
using Qingjian.Monitoring.Checking.Morning;
using Qingjian.Monitoring.Judging.Rules.Drafts;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry.Contract;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Insight.Models;
using Qingjian.Tests.Matters.Corrections;
using Qingjian.Tests.Monitoring.Supervision.Orders;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Monitoring.Checking.Morning;

[Drives(typeof(AnswerQuestion), typeof(DecideMorning))]
public abstract class MorningTests(HostFixture host)
{
    [Fact]
    public async Task Hits_of_one_cause_are_one_matter_whose_answer_goes_with_the_clue_and_which_opens_again_when_that_is_withdrawn()
    {
        const string firm = "夜排印染";
        using var engineer = await Begin("6101", firm);
        using var plant = await host.As(Role.Enterprise, "610102", enterpriseId: firm);
        using var stranger = await host.As(Role.MonitoringEngineer, "619900");
        var hit = await host.Hit(firm, "P01", weighed: false);
        host.Clock.Advance(TimeSpan.FromDays(1));
        await host.Hit(firm, "P02", weighed: false);
        var matter = await Only(engineer);
        var which = new { keys = new[] { matter.Text("key") } };
        (matter.Text("stage"), matter.GetProperty("hits").GetArrayLength()).ShouldBe(("unasked", 2));
        matter.Text("draft").ShouldNotMatch("连续6小时|稀释|昼夜");
        (await stranger.PostAsJsonAsync("/api/morning/ask", which)).StatusCode.ShouldBe(HttpStatusCode.NotFound);

        var presses = await Task.WhenAll(Enumerable.Range(0, 2).Select(_ => engineer.PostAsJsonAsync("/api/morning/ask", which)));
        (await Task.FromResult(presses.Single(press => !press.IsSuccessStatusCode)).Code()).ShouldBe("morning-asked");
        var question = (await plant.Read("/api/data-questions")).Each("items", "id").Single();
        (await plant.Box("todo")).ShouldContain(question);
        host.Clock.Advance(TimeSpan.FromDays(10));
        (await Stage(engineer)).ShouldBe("unanswered");
        await plant.Take($"/api/data-questions/{question}", "answer", new { cause = "stopped", answer = "夜间染色车间停产" }).Done();
        (await Stage(engineer)).ShouldBe("contradicted");
        (await Only(engineer)).Each("checks", "found").ShouldBe(["有2个时段没有数据标记"]);
        host.Clock.Advance(TimeSpan.FromDays(2));
        (await Only(engineer)).Each("checks", "found").ShouldBe(["有2个时段没有数据标记", "未再出现"]);

        await engineer.PostAsJsonAsync("/api/morning/clue", new { which.keys, advice = "建议夜间到场" }).Done();
        await host.DeliverEvents();
        (await Stage(engineer)).ShouldBe("clue");
        (await engineer.PostAsJsonAsync("/api/morning/clue", which).Code()).ShouldBe("morning-clue");
        var clue = (await Clues(engineer, firm)).Single();
        (await engineer.Read($"/api/clues/{clue}")).Text("content").ShouldMatch("反复出现2次.*阈值是.*夜间染色车间停产.*建议夜间到场");
        (await engineer.Read($"/api/findings/{hit}/history")).Each("questions", "answer").ShouldBe(["夜间染色车间停产"]);
        (await engineer.Read("/api/model-results/budget")).GetProperty("months")[0].GetProperty("clues").GetInt32().ShouldBe(0, "a person made it");

        await engineer.Withdraw(clue).Done();
        (await Stage(engineer)).ShouldBe("contradicted");
        host.Clock.Advance(TimeSpan.FromMinutes(1));
        await engineer.PostAsJsonAsync("/api/morning/clue", which).Done();
        await host.DeliverEvents();
        (await Stage(engineer), (await Clues(engineer, firm)).Count).ShouldBe(("clue", 1));
    }

    [Fact]
    public async Task What_is_usual_may_recur_without_a_clue_or_a_rank_until_it_gets_worse()
    {
        const string firm = "换药水泥";
        using var engineer = await Begin("6102", firm, "对照水泥");
        using var lead = await host.As(Role.EnforcementLead, "610200");
        await host.Hit(firm, "P09", 0.5m, weighed: false);
        string[] keys = [(await Only(engineer)).Text("key")];
        (await Normal(engineer, keys, "2027-02-14", " ").Code()).ShouldBe("field-unfit");
        await Normal(engineer, keys, "2027-02-14").Done();
        for (var day = 0; day < 6; day++)
        {
            host.Clock.Advance(TimeSpan.FromDays(1));
            await host.Hit(firm, "P09", 0.55m);
            await host.Hit("对照水泥", "P09", 0.55m);
        }
        ((await Clues(engineer, firm)).Count, (await Clues(engineer, "对照水泥")).Count).ShouldBe((0, 1));
        (await Matters(engineer)).ShouldBeEmpty();
        var ranks = (await lead.Read("/api/target-ranks")).GetProperty("items").EnumerateArray();
        ranks.Select(row => (row.Text("name"), row.GetProperty("reasons").GetArrayLength())).ShouldBe([("对照水泥", 2), (firm, 1)]);
        (await lead.Read("/api/model-results/what-if")).Each("rows", "enterprise").ShouldBe(["对照水泥"]);

        await host.Hit(firm, "P09");
        (await engineer.Read($"/api/clues/{(await Clues(engineer, firm)).Single()}")).Text("content").ShouldContain("（更换了试剂），此后异常的幅度变大了");
    }

    [Fact]
    public async Task A_decision_can_be_taken_back_while_nothing_hits_and_after_its_day_only_new_hits_open_the_matter()
    {
        const string firm = "检修玻璃";
        using var engineer = await Begin("6104", firm);
        await host.Hit(firm, "P09", 0.5m, weighed: false);
        string[] keys = [(await Only(engineer)).Text("key")];
        await Normal(engineer, keys, "2027-01-12").Done();
        host.Clock.SetBeijing(2027, 1, 13);
        (await Matters(engineer)).ShouldBeEmpty();
        var again = await host.Hit(firm, "P09", 0.5m, weighed: false);
        (await Only(engineer)).Each("hits", "id").ShouldBe([again]);

        await Normal(engineer, keys, "2027-06-01").Done();
        host.Clock.SetBeijing(2027, 4, 1);
        (await Matters(engineer, "normal")).ShouldHaveSingleItem();
        await engineer.PostAsJsonAsync("/api/morning/reopen", new { keys, reason = "看错了排放口" }).Done();
        await host.Hit(firm, "P09", 0.5m, weighed: false);
        (await Stage(engineer)).ShouldBe("unasked");
    }

    [Fact]
    public async Task The_ten_of_a_day_keep_their_places_until_they_are_finished_and_many_are_decided_at_once()
    {
        string[] firms = [.. Enumerable.Range(0, 13).Select(number => $"砖厂{number}")];
        using var engineer = await Begin("6105", firms);
        var ids = new List<string>();
        foreach (var (at, firm) in firms[..12].Index())
            ids.Add(await host.Hit(firm, "P09", 0.6m - at * 0.01m, weighed: false));
        (await Listed()).ShouldBe(firms[..10]);
        string[] keys = [.. (await Matters(engineer)).Select(matter => matter.Text("key"))];
        await engineer.PostAsJsonAsync("/api/morning/clue", new { keys = keys[..2] }).Done();
        await host.Hit(firms[12], "P09", weighed: false);
        var more = await engineer.PostAsJsonAsync("/api/morning/clue", new { keys = keys[1..4] }).Done();
        (more.GetProperty("done").GetInt32(), more.Each("refused", "key").Single()).ShouldBe((2, keys[1]));
        await Normal(engineer, keys[4..], "2027-01-20").Done();
        (await Listed()).ShouldBe(firms[..10]);
        (await Matters(engineer)).Select(matter => matter.Text("stage")).Distinct().ShouldBe(["clue", "normal"]);
        (await Matters(engineer, "rest&q=砖厂12")).ShouldHaveSingleItem();

        host.Clock.SetBeijing(2027, 1, 13, 8);
        await engineer.PostAsJsonAsync("/api/findings/set-aside", new { ids = ids[10..], reason = "电表接错" }).Done();
        (await Listed()).ShouldBe([firms[12]]);
        await engineer.PostAsJsonAsync("/api/findings/take-up", new { ids = ids[10..], reason = "没有接错" }).Done();
        await engineer.PostAsJsonAsync("/api/morning/reopen", new { keys = keys[8..], reason = "多勾了两件" }).Done();
        (await Listed()).ShouldBe([firms[12], .. firms[8..12]], ignoreOrder: true);

        async Task<List<string>> Listed() => (await Matters(engineer)).ConvertAll(matter => matter.Text("enterpriseId"));
    }

    [Fact]
    public async Task A_short_standstill_goes_to_the_plant_by_itself_and_only_a_long_one_becomes_a_clue()
    {
        var scene = await SupervisionScene.Kiln(host);
        using var officer = await scene.Officer();
        await StandStill(13);
        (await Matters(officer)).ShouldBeEmpty();
        var matter = (await Matters(officer, "waiting")).Single();
        matter.GetProperty("question").Text("path").ShouldStartWith("/orders/");
        (await Clues(officer, matter.Text("enterpriseId"))).ShouldBeEmpty();
        await StandStill(6 * 24);
        (await Clues(officer, matter.Text("enterpriseId"))).ShouldHaveSingleItem();

        async Task StandStill(int hours)
        {
            var from = new DateTime(2027, 1, 11);
            var hit = new PatternHit("P02", "a34013", from, from.AddHours(hours), hours, 6, 1, $"连续{hours}小时不变");
            host.Clock.Set(BeijingTime.InstantOf(hit.To).AddHours(2));
            await host.InScope(async services =>
            {
                var outlet = (await services.GetRequiredService<ISources>().FindOutlet(scene.OutletId, default))!;
                var rule = services.GetRequiredService<Rulebook>().PatternsOn(DateOnly.FromDateTime(from))!;
                await services.GetRequiredService<KeepFindings>().StoreHits(outlet, [hit], rule, null, hit.To, _ => false, default);
                await services.GetRequiredService<RaiseSuspicions>().RaiseIfDue(outlet, default);
                return true;
            });
            await host.DeliverEvents();
        }
    }

    [Fact]
    public async Task A_bureau_sees_its_groundless_clues_and_sets_the_budget_from_which_the_threshold_follows()
    {
        using var engineer = await Begin("6106", "误报甲", "误报乙", "误报丙", "误报丁");
        using var lead = await host.As(Role.EnforcementLead, "610600");
        using var legal = await host.As(Role.LegalReviewer, "000000");
        await host.Hit("误报甲", "P13");
        (await Budget()).GetProperty("months")[0].GetProperty("groundless").ValueKind.ShouldBe(JsonValueKind.Null);
        await lead.Take($"/api/clues/{(await Clues(lead, "误报甲")).Single()}", "dismiss", new { reason = "数采仪重发" }).Done();
        (await Budget()).GetProperty("months")[0].GetProperty("groundless").GetDecimal().ShouldBe(25);

        (
            await Enact(
                new
                {
                    inForceFrom = "2030-01-01",
                    reason = "自定",
                    clueFrom = 0.11m,
                }
            )
        ).GetProperty("budget").ValueKind.ShouldBe(JsonValueKind.Null);
        (
            await engineer
                .PostAsJsonAsync(
                    "/api/model-tuning",
                    new
                    {
                        inForceFrom = "2030-02-01",
                        reason = "人手少",
                        budget = -1,
                    }
                )
                .Code()
        ).ShouldBe("tuning-budget");
        var least = host.Services.GetRequiredService<Rulebook>().PatternVersions[^1].Scoring!.Budgets[0];
        var coming = await Enact(
            new
            {
                inForceFrom = "2030-02-01",
                reason = "人手少",
                budget = least.Groundless,
            }
        );
        new ClueBudget(coming.GetProperty("budget").GetDecimal(), coming.GetProperty("clueFrom").GetDecimal()).ShouldBe(least);

        Task<JsonElement> Budget() => engineer.Read("/api/model-results/budget");

        async Task<JsonElement> Enact(object tuning)
        {
            var draft = $"/api/rule-drafts/{(await engineer.PostAsJsonAsync("/api/model-tuning", tuning).Done()).Id()}";
            await legal.PostAsJsonAsync($"{draft}/trials", new { from = "2027-01-01", to = "2027-01-11" }).Done();
            await host.InScope(async services =>
            {
                await services.GetRequiredService<RunTrials>().Run(default);
                return true;
            });
            var version = (await legal.Read(draft)).GetProperty("draft").GetProperty("version");
            await legal.PostAsJsonAsync($"{draft}/enact", new { version, reason = "办公会决定" }).Done();
            return (await Budget()).GetProperty("coming");
        }
    }

    [Fact]
    public async Task Nobody_asks_about_tampering_and_a_question_can_be_withdrawn()
    {
        const string firm = "复制钢铁";
        using var engineer = await Begin("6103", firm);
        var tampering = await host.Hit(firm, "P13", weighed: false);
        var which = new { keys = new[] { (await Only(engineer)).Text("key") } };
        (await engineer.PostAsJsonAsync("/api/morning/ask", which).Code()).ShouldBe("morning-tampering");
        await engineer.PostAsJsonAsync("/api/findings/set-aside", new { ids = new[] { tampering }, reason = "重复上传" }).Done();
        await host.Hit(firm, "P01", weighed: false);
        which = new { keys = new[] { (await Only(engineer)).Text("key") } };
        await engineer.PostAsJsonAsync("/api/morning/ask", which).Done();
        await engineer.Take($"/api{(await Only(engineer)).GetProperty("question").Text("path")}", "withdraw", new { reason = "问错了企业" }).Done();
        (await Stage(engineer)).ShouldBe("unasked");
    }

    [Fact]
    public async Task A_fall_accepted_at_full_score_may_last_but_not_deepen()
    {
        const string firm = "深降水泥";
        using var engineer = await Begin("6107", firm);
        await Keep(firm, Until(12, "P35", 1) with { Falls = true, FellTo = 30 }, weighed: false);
        await Normal(engineer, [(await Only(engineer)).Text("key")], "2027-02-14").Done();
        await Keep(firm, Until(14, "P35", 1) with { Falls = true, FellTo = 27, Statistic = 50 });
        (await Clues(engineer, firm)).ShouldBeEmpty();
        await Keep(firm, Until(16, "P35", 1) with { Falls = true, FellTo = 10 });
        (await Clues(engineer, firm)).ShouldHaveSingleItem();
    }

    [Fact]
    public async Task A_decision_can_be_taken_back_after_its_last_day()
    {
        using var engineer = await Begin("6108", "到期玻璃");
        var hit = await host.Hit("到期玻璃", "P09", 0.5m, weighed: false);
        string[] keys = [(await Only(engineer)).Text("key")];
        await Normal(engineer, keys, "2027-01-12").Done();
        host.Clock.SetBeijing(2027, 1, 14);
        (await Matters(engineer, "normal")).ShouldHaveSingleItem();
        await engineer.PostAsJsonAsync("/api/morning/reopen", new { keys, reason = "看错了排放口" }).Done();
        (await Only(engineer)).Each("hits", "id").ShouldBe([hit]);
    }

    [Fact]
    public async Task Hits_after_the_visit_open_the_matter_again_without_a_second_automatic_clue()
    {
        const string firm = "查后钢铁";
        using var engineer = await Begin("6109", firm);
        await host.Hit(firm, "P09");
        await host.InScope(async services =>
        {
            var db = services.GetRequiredService<MattersDb>();
            (await db.Clues.SingleAsync(clue => clue.EnterpriseId == firm)).FindingsAt = db.Now;
            await db.Commit(new AuditRecord("test.scene", "scene", firm, "检查反馈"), default);
            return true;
        });
        (await Matters(engineer, "clue")).ShouldHaveSingleItem();
        host.Clock.Advance(TimeSpan.FromDays(2));
        await host.Hit(firm, "P09");
        (await Stage(engineer), (await Clues(engineer, firm)).Count).ShouldBe(("unasked", 1));
    }

    [Fact]
    public async Task After_a_groundless_clue_the_same_is_held_back_and_another_cause_is_not()
    {
        const string firm = "再犯钢铁";
        using var engineer = await Begin("6113", firm);
        await host.Hit(firm, "P09");
        host.Clock.Advance(TimeSpan.FromDays(3));
        await host.Hit(firm, "P15");
        (await Clues(engineer, firm)).Count.ShouldBe(1);
        host.Clock.Advance(TimeSpan.FromDays(10));
        await host.Hit(firm, "P09");
        (await Clues(engineer, firm)).Count.ShouldBe(1);
        await host.Hit(firm, "P15");
        await host.Hit(firm, "P15");
        (await Clues(engineer, firm)).Count.ShouldBe(2);
        (await engineer.GetStringAsync($"/api/clues?enterpriseId={firm}")).ShouldContain("与上一条线索的因子或者现象不同");
    }

    [Fact]
    public void A_stated_stop_is_compared_with_measured_hours_only()
    {
        var hit = Until(9, "P35", 1);
        Compared(24, 92).ShouldBe(new MorningCheck(false, "生产用电", "异常时段测得24小时，均值是此前48小时的92%"));
        Compared(24, 0).ShouldNotBeNull().Holds.ShouldBeTrue();
        Compared(12, 92).ShouldBeNull();
        Compared(0, 0).ShouldBeNull();

        MorningCheck? Compared(int hours, decimal value) =>
            CompareStop.Compare("生产用电", Enumerable.Range(-48, 48 + hours).ToDictionary(at => hit.From.AddHours(at), at => at < 0 ? 100m : value), [hit]);
    }

    [Fact]
    public void A_plant_that_has_always_stopped_at_night_is_not_contradicted()
    {
        var last = Until(9, "P36", 1);
        var hit = last with { From = last.To.AddDays(-3) };
        var hours = Enumerable.Range(-48, 120).Select(at => hit.From.AddHours(at)).ToDictionary(at => at, at => at.Hour is >= 22 or < 6 ? 10m : 100m);
        CompareStop.Compare("生产用电", hours, [hit]).ShouldBe(new MorningCheck(true, "生产用电", "夜间（22时至次日6时）测得24小时，均值是白天48小时的10%"));
    }

    [Fact]
    public async Task A_finding_that_was_set_aside_counts_again_when_it_grows_graver()
    {
        const string firm = "搁置陶瓷";
        using var engineer = await Begin("6111", firm);
        await Keep(firm, Until(12, "P35", 0.5m));
        await engineer.PostAsJsonAsync("/api/findings/set-aside", new { ids = (await Only(engineer)).Each("hits", "id"), reason = "幅度很小" }).Done();
        await Keep(firm, Until(13, "P35", 0.55m));
        (await Matters(engineer)).ShouldBeEmpty();
        await Keep(firm, Until(14, "P35", 1));
        (await Clues(engineer, firm)).ShouldHaveSingleItem();
    }

    [Fact]
    public async Task Findings_from_before_the_upgrade_raise_a_clue_only_if_the_old_score_would()
    {
        using var engineer = await Begin("6112", "旧轻", "旧重", "新轻");
        await Keep("旧轻", Until(12, "P09", 0.55m), version: new DateOnly(2026, 12, 26));
        await Keep("旧重", Until(12, "P09", 0.7m), version: new DateOnly(2026, 12, 26));
        await Keep("新轻", Until(12, "P09", 0.55m));
        (await Matters(engineer, "clue")).Select(matter => matter.Text("enterpriseId")).ShouldBe(["旧重", "新轻"]);
    }

    private static PatternHit Until(int day, string code, decimal score) => new(code, "a34013", new(2027, 1, 8), new(2027, 1, day), 10, 5, score, "连续数日");

    private async Task Keep(string outletId, PatternHit hit, bool weighed = true, DateOnly? version = null)
    {
        host.Clock.SetBeijing(hit.To.Year, hit.To.Month, hit.To.Day);
        await host.InScope(async services =>
        {
            var outlet = (await services.GetRequiredService<ISources>().FindOutlet(outletId, default))!;
            var rule = services.GetRequiredService<Rulebook>().PatternsOn(version ?? DateOnly.FromDateTime(hit.To))!;
            await services.GetRequiredService<KeepFindings>().StoreHits(outlet, [hit], rule, null, hit.To, _ => false, default);
            if (weighed)
                await services.GetRequiredService<RaiseSuspicions>().RaiseIfDue(outlet, default);
            return true;
        });
        await host.DeliverEvents();
    }

    private static async Task<List<JsonElement>> Matters(HttpClient who, string part = "today") =>
        [.. (await who.Read($"/api/morning?part={part}")).GetProperty("matters").EnumerateArray()];

    private static async Task<JsonElement> Only(HttpClient who) => (await Matters(who)).ShouldHaveSingleItem();

    private static async Task<string> Stage(HttpClient who) => (await Only(who)).Text("stage");

    private static async Task<List<string>> Clues(HttpClient who, string firm) => [.. (await who.Read($"/api/clues?enterpriseId={firm}")).Each("items", "id")];

    private static Task<HttpResponseMessage> Normal(HttpClient who, string[] keys, string lastDay, string reason = "更换了试剂") =>
        who.PostAsJsonAsync(
            "/api/morning/normal",
            new
            {
                keys,
                reason,
                lastDay,
            }
        );

    private async Task<HttpClient> Begin(string city, params string[] firms)
    {
        host.Clock.SetBeijing(2027, 1, 12);
        await host.Bureau($"{city}00");
        await host.Firms($"{city}02", "3011", firms);
        return await host.As(Role.MonitoringEngineer, $"{city}00");
    }
}

[Trait("run", "full")]
public sealed class MorningOnSqlite(SqliteHost host) : MorningTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class MorningOnPostgres(PostgresHost host) : MorningTests(host), IClassFixture<PostgresHost>;
