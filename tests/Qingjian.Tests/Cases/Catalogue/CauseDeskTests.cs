using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Qingjian.Cases.Catalogue;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Cases.ImportedHistory;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Catalogue;

/// <summary>The legal desk keeps the catalogue. The regulation of 演示省 is invented.</summary>
[Drives(typeof(BeginCause), typeof(EditCause), typeof(SubmitCause), typeof(ConfirmCause), typeof(SendBackCause), typeof(RecallCause), typeof(WithdrawCause))]
public abstract class CauseDeskTests(HostFixture host)
{
    private static async Task<JsonNode> Page(HttpClient who, string code, string query = "") =>
        (await who.GetFromJsonAsync<JsonNode>($"/api/causes/{code}{query}"))!;

    private static Task<HttpResponseMessage> Begin(HttpClient who, object body) => who.PostAsJsonAsync("/api/cause-drafts", body);

    private static async Task<HttpResponseMessage> Edit(HttpClient who, string code, Action<JsonNode> change)
    {
        var page = await Page(who, code);
        var (draft, entry) = (page["versions"]!.AsArray()[^1]!, page["entry"]!);
        change(entry);
        return await who.PutAsJsonAsync($"/api/cause-drafts/{draft["id"]}", new { version = draft["version"], entry });
    }

    private static async Task<HttpResponseMessage> Step(HttpClient who, string code, string act, bool? despiteText = null)
    {
        var draft = (await Page(who, code))["versions"]!.AsArray()[^1]!;
        var body = new JsonObject { ["version"] = (long)draft["version"]! };
        if (act != "recall")
            body["reason"] = "已对照公报文本";
        if (despiteText is not null)
            body["despiteText"] = despiteText;
        return await who.PostAsJsonAsync($"/api/cause-drafts/{draft["id"]}/{act}", body);
    }

    private async Task Enact(CaseStory story, string code)
    {
        var page = await Page(story.Legal, code);
        var check = $"/api/cause-drafts/{page["versions"]!.AsArray()[^1]!["id"]}/check";
        (await story.Legal.PostAsJsonAsync(check, new { entry = page["entry"] }).Done()).GetProperty("faults").GetArrayLength().ShouldBe(0);
        await Step(story.Legal, code, "submit").Done();
        await Step(story.Leader, code, "confirm", despiteText: true).Done();
        await host.DeliverEvents();
    }

    private static async Task<JsonElement> Listed(HttpClient who, string words) =>
        (await who.Read($"/api/causes?q={words}")).GetProperty("items").EnumerateArray().Single();

    private static async Task File(CaseStory story, string causeCode, object? typedBasis = null)
    {
        var conditions = new
        {
            primaFacie = true,
            punishable = true,
            ownJurisdiction = true,
            withinLimitation = true,
        };
        var body = new
        {
            causeCode,
            typedBasis,
            reason = "现场检查属实",
            conditions,
        };
        await story.TurnTo((await story.Officer.PostAsJsonAsync($"/api/clues/{story.Clue}/case", body).Done()).Id());
        await story.Act(story.Leader, "approve-filing", new { opinion = "同意立案" });
        await story.Act(story.Officer, "begin-investigation", new { noConflict = true });
    }

    [Fact]
    public async Task A_provincial_regulation_is_entered_confirmed_and_filed_under_and_a_running_case_keeps_its_version()
    {
        var story = await CaseStory.Begin(host);
        using var second = await host.As(Role.LegalReviewer, "611000", name: "何静");
        using var county = await host.As(Role.LegalReviewer, CaseStory.County);
        (await Begin(story.Officer, new { })).StatusCode.ShouldBe(HttpStatusCode.Forbidden);
        (await Begin(county, new { }).Code()).ShouldBe("rule-beyond-area");
        var begun = await Begin(story.Legal, new { }).Done();
        var code = begun.Text("code");
        (await Step(story.Legal, code, "submit").Code()).ShouldBe("cause-unfit");
        await Edit(story.Legal, code, entry =>
            {
                var basis = entry["bases"]![0]!;
                (entry["name"], entry["words"], basis["title"]) = ("在河道内清洗罐车", new JsonArray("洗罐车"), "在河道内清洗罐车");
                (basis["area"], basis["from"]) = ("610000", "2024-01-01");
                (basis["duty"], basis["penalty"]) = ("演示省河道保护条例第12条", "《演示省河道保护条例》第四十条");
                basis["tiers"]![0]!["fine"] = new JsonObject { ["min"] = 20_000, ["max"] = 100_000 };
            })
            .Done();
        (await Edit(county, code, entry => entry["name"] = "县里改的").Code()).ShouldBe("rule-beyond-area");
        $"{(await Page(story.Legal, code))["reading"]!["checks"]![0]!["result"]}".ShouldBe("notLoaded");
        await Step(story.Legal, code, "submit").Done();
        await Step(story.Legal, code, "recall").Done();
        await Step(story.Legal, code, "submit").Done();
        (await Edit(story.Legal, code, entry => entry["name"] = "送出后改的").Code()).ShouldBe("act-not-allowed");
        (await Step(story.Legal, code, "confirm").Code()).ShouldBe("own-draft");
        (await Step(story.Officer, code, "confirm").Code()).ShouldBe("no-duty");
        (await Step(county, code, "confirm").Code()).ShouldBe("rule-beyond-area");
        (await second.Box("todo")).ShouldContain(begun.Id());
        (await county.Box("todo")).ShouldNotContain(begun.Id());

        await Step(second, code, "send-back").Done();
        (await story.Legal.Box("todo")).ShouldContain(begun.Id());
        var serious = """{"if":"serious","fine":{"min":100000,"max":500000}}""";
        await Edit(story.Legal, code, entry => entry["bases"]![0]!["tiers"]!.AsArray().Add(JsonNode.Parse(serious))).Done();
        await Step(story.Legal, code, "submit").Done();
        var changes = (await Page(second, code))["reading"]!["changes"]!.AsArray();
        changes.Where(each => (bool)each!["fresh"]!).Select(each => $"{each!["where"]}").Distinct().ShouldBe(["演示省河道保护条例第二档"]);
        await Step(second, code, "confirm").Done();
        await host.DeliverEvents();

        (await Listed(story.Officer, "洗罐车")).Text("fines").ShouldBe("2万元以上10万元以下；10万元以上50万元以下");
        (await story.Officer.GetStringAsync("/api/causes/export?format=csv&state=own")).ShouldContain("演示省河道保护条例第40条");
        var powers = (await story.Officer.Read("/api/public/enforcement")).GetProperty("powers").EnumerateArray().ToList();
        var power = powers.Single(each => each.Text("cause") == "在河道内清洗罐车");
        (power.Text("fine"), power.Text("limited")).ShouldBe(("2万元以上10万元以下；情节严重：10万元以上50万元以下", "适用于陕西省"));
        powers.ShouldNotContain(each => $"{each.GetProperty("limited")}".StartsWith("省级", StringComparison.Ordinal));
        powers.ShouldNotContain(each => $"{each.GetProperty("limited")}".StartsWith("国务院", StringComparison.Ordinal));

        await File(story, code);
        await story.Act(story.Officer, "basis", new { key = $"{code}/local", reason = "省条例有专门规定" });
        async Task<string> Chosen() => (await story.Read(story.Leader))["case"]!["law"]!["chosen"] is { } one ? $"{one["penaltyLaw"]} {one["fineMax"]}" : "";
        async Task<bool> Told() => (await story.Officer.GetStringAsync("/api/inbox?box=todo")).Contains("所选依据已修改", StringComparison.Ordinal);
        (await Chosen(), await Told()).ShouldBe(("演示省河道保护条例第40条 100000", false));

        story.Day(9, 17);
        await Begin(story.Legal, new { code }).Done();
        await Edit(story.Legal, code, entry => entry["bases"]![0]!["tiers"]![0]!["fine"]!["max"] = 80_000).Done();
        await Enact(story, code);
        (await Chosen(), await Told()).ShouldBe(("演示省河道保护条例第40条 100000", true));
        ((int)(await Page(story.Officer, code, "?number=1"))["entry"]!["bases"]![0]!["tiers"]![0]!["fine"]!["max"]!).ShouldBe(100_000);
        await story.Act(story.Officer, "basis", new { key = $"{code}/local", reason = "按更正后的幅度" });
        (await Chosen(), await Told()).ShouldBe(("演示省河道保护条例第40条 80000", false));
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task A_shipped_cause_learns_a_word_is_corrected_against_the_text_only_knowingly_and_goes_back()
    {
        var story = await CaseStory.Begin(host);
        await Begin(story.Legal, new { code = "V003" }).Done();
        (await Begin(story.Legal, new { code = "V003" }).Code()).ShouldBe("cause-has-draft");
        (await Step(story.Legal, "V003", "submit").Code()).ShouldBe("cause-unchanged");
        await Step(story.Legal, "V003", "withdraw").Done();

        await Begin(story.Legal, new { code = "V003" }).Done();
        await Edit(story.Legal, "V003", entry =>
            {
                entry["words"]!.AsArray().Add("酱油汤");
                entry["bases"]!.AsArray().First(basis => $"{basis!["regime"]}" == "code")!["tiers"]![0]!["fine"]!["max"] = 1_234_567;
            })
            .Done();
        (await Page(story.Officer, "V003")).ToJsonString().ShouldNotContain("1234567");
        await Step(story.Legal, "V003", "submit").Done();
        (await Step(story.Leader, "V003", "confirm").Code()).ShouldBe("cause-differs");
        await Step(story.Leader, "V003", "confirm", despiteText: true).Done();
        await host.DeliverEvents();
        var found = await story.Officer.PostAsJsonAsync("/api/cause-search", new { actDay = "2026-09-08", words = "酱油汤" }).Done();
        found.Each("found", "code")[0].ShouldBe("V003");
        (await Listed(story.Officer, "酱油汤")).Text("edition").ShouldBe("本局第1版");

        await Begin(story.Legal, new { code = "V003", from = 0 }).Done();
        await Enact(story, "V003");
        (await Listed(story.Officer, "V003")).Text("edition").ShouldBe("系统内置版本");
        (await Page(story.Officer, "V003", "?number=1")).ToJsonString().ShouldContain("1234567");

        var text = await System.IO.File.ReadAllTextAsync(Path.Combine(HostFixture.Repository, "law/causes/noise/2015-01-01.json"));
        (await story.Legal.PostAsJsonAsync("/api/rule-drafts", new { text, reason = "加案由" }).Refused()).Problem.Text("path").ShouldBe("/causes");
    }

    [Fact]
    public async Task A_typed_basis_begins_a_cause()
    {
        var story = await CaseStory.Begin(host);
        var typed = new
        {
            name = "在湿地内堆放废渣",
            duty = "演示省湿地条例第9条",
            penalty = "演示省湿地条例第30条",
            fineMax = 50_000,
        };
        await File(story, "typed", typed);
        var code = (await Begin(story.Legal, new { caseId = story.Case }).Done()).Text("code");
        await Edit(story.Legal, code, entry => entry["bases"]![0]!["from"] = "2025-01-01").Done();
        await Enact(story, code);
        (await Listed(story.Officer, "湿地条例第30条")).Text("fines").ShouldBe("5万元以下");
        (await Begin(story.Legal, new { caseId = story.Case }).Code()).ShouldBe("no-cause");
    }

    [Fact]
    public async Task A_list_of_past_decisions_may_name_causes_as_earlier_catalogues_did()
    {
        var past = await PastStory.Begin(host);
        (string Typed, string Title)[] rows =
        [
            ("未批先建（报告表）", "报告表项目未批先建"),
            ("骗取排污许可证", "排污许可证"),
            ("危险废物委托无证单位", "无许可证"),
            ("某种目录里找不到的事", "环境违法案"),
        ];
        var lines = rows.Select((row, at) => $"演{past.Tag}环罚〔2026〕{at + 1}号,{past.Firm},{row.Typed},见原卷,2026-10-08");
        await past.Import("old-decisions", $"文号,当事人,案由,违法事实,决定日期\n{string.Join('\n', lines)}");
        var titles = (await past.Lead.Read($"/api/cases?q={past.Firm}")).Each("items", "title");
        foreach (var (_, title) in rows)
            titles.ShouldContain(each => each.Contains(title, StringComparison.Ordinal), string.Join('、', titles));
    }
}

[Trait("run", "full")]
public sealed class CauseDeskOnSqlite(SqliteHost host) : CauseDeskTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class CauseDeskOnPostgres(PostgresHost host) : CauseDeskTests(host), IClassFixture<PostgresHost>;
