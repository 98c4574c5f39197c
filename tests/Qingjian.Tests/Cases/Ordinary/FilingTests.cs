using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases.Ordinary.CauseSelection;
using Qingjian.Cases.Ordinary.FilingStage;
using Qingjian.Cases.Ordinary.Pages;
using Qingjian.Matters;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Ordinary;

/// <summary>提请立案: finding the cause, the tier, a typed basis, and the head of the unit.</summary>
[Trait("run", "full")]
[Drives(typeof(FindCauses), typeof(MissedSearches), typeof(PreviewFiling), typeof(EndorseFiling), typeof(ReturnFiling), typeof(ResubmitFiling))]
public sealed class FilingOnSqlite(SqliteHost host) : IClassFixture<SqliteHost>
{
    private const string Firm = "演示丹江水质净化有限公司";

    private static readonly object Provincial = new
    {
        name = "在秦岭核心保护区内堆放废渣案",
        duty = "《演示省秦岭生态环境保护条例》第二十条",
        penalty = "《演示省秦岭生态环境保护条例》 第五十八条第（二）项",
        fineMin = 20000,
        fineMax = 100000,
    };

    private static JsonObject Proposal(object fields)
    {
        var json = JsonSerializer.SerializeToNode(fields)!.AsObject();
        json["reason"] = "现场检查属实";
        json["conditions"] = JsonNode.Parse("""{"primaFacie":true,"punishable":true,"ownJurisdiction":true,"withinLimitation":true}""");
        return json;
    }

    private static Task<HttpResponseMessage> Propose(CaseStory story, object fields, string route = "case") =>
        story.Officer.PostAsJsonAsync($"/api/clues/{story.Clue}/{route}", Proposal(fields));

    private static async Task<JsonNode> Filed(CaseStory story, object fields)
    {
        await story.TurnTo((await Propose(story, fields).Done()).Id());
        return (await story.Read(story.Leader))["case"]!;
    }

    private static async Task<string> Printed(CaseStory story, string code) =>
        string.Concat((await story.Leader.Read($"/api/papers/{await story.Paper(code)}")).GetProperty("lines").EnumerateArray().SelectMany(Texts));

    private static IEnumerable<string> Texts(JsonElement part) =>
        part.ValueKind switch
        {
            JsonValueKind.String => [part.GetString()!],
            JsonValueKind.Array => part.EnumerateArray().SelectMany(Texts),
            JsonValueKind.Object => part.EnumerateObject().SelectMany(each => Texts(each.Value)),
            _ => [],
        };

    private static Task<JsonElement> Search(CaseStory story, string? words, string? facts = null) =>
        story
            .Officer.PostAsJsonAsync(
                "/api/cause-search",
                new
                {
                    actDay = "2026-09-08",
                    words,
                    facts,
                }
            )
            .Done();

    [Fact]
    public async Task Causes_are_found_by_the_words_of_officers_and_words_that_find_none_reach_the_legal_desk()
    {
        var story = await CaseStory.Begin(host);
        foreach (var (words, code) in new[] { ("未验先投", "V027"), ("在线监测", "V009"), ("偷排", "V005"), ("暗管", "V005"), ("收废机油", "V042") })
            (await Search(story, words)).Each("found", "code").Take(3).ShouldContain(code, words);
        foreach (var words in new[] { "危废", "重污染天气", "机动车" })
            (await Search(story, words)).Each("found", "code").ShouldNotBeEmpty(words);
        (await Search(story, null, "超标")).GetProperty("found").EnumerateArray().ShouldAllBe(each => !each.GetProperty("sure").GetBoolean());
        var forklift = (await Search(story, null, "厂区内一台叉车冒黑烟，经检测排气烟度超标")).GetProperty("found")[0];
        forklift.GetProperty("rows")[0].Text("penalty").ShouldContain("第1127条");
        var tier = (await Search(story, "V003")).GetProperty("found")[0].GetProperty("rows")[0].GetProperty("tiers")[0];
        tier.GetProperty("lit")[0].GetString()!.ShouldContain("十万元以上一百万元以下");
        // The verdict cites a standard, and nothing in the file says whether a permit states that limit too.
        var exceedance = (await story.Officer.Read($"/api/clues/{story.Clue}/case-draft")).GetProperty("exceedance");
        exceedance.GetProperty("codes").EnumerateArray().Select(code => code.GetString()).ShouldBe(["V003", "V002"], ignoreOrder: true);
        exceedance.GetProperty("decided").GetString().ShouldBeNull();

        foreach (var words in new[] { "魑魅魍魉", "魑魅魍魉 ", "饕餮", "偷排", "13900000001" })
            (await story.Officer.PostAsJsonAsync("/api/cause-search/missed", new { words })).EnsureSuccessStatusCode();
        var missed = await story.Legal.Read("/api/cause-search/missed");
        missed.Each("items", "words").ShouldBe(["魑魅魍魉", "饕餮"]);
        missed.GetProperty("items")[0].GetProperty("times").GetInt32().ShouldBe(2);
        (await story.Legal.PostAsJsonAsync("/api/cause-search/missed/clear", new { words = "魑魅魍魉" })).EnsureSuccessStatusCode();
        (await story.Legal.Read("/api/cause-search/missed")).Each("items", "words").ShouldBe(["饕餮"]);
        story.Day(10, 12);
        var left = await host.InScope(async all =>
        {
            await all.GetRequiredService<MissedSearches>().Run(default);
            return await all.GetRequiredService<MattersDb>().Set<MissedSearch>().CountAsync();
        });
        left.ShouldBe(0);
    }

    [Fact]
    public async Task The_tier_becomes_the_basis_and_names_the_case_and_its_manager_is_filed_with_it()
    {
        var story = await CaseStory.Begin(host);
        object Asked(string tier) =>
            new
            {
                causeCode = "V042",
                basisKey = $"V042/code#{tier}",
                party = new
                {
                    form = "legalPerson",
                    name = Firm,
                    representative = "赵雨",
                },
                responsible = new { persons = new[] { new { name = "赵雨", position = "法定代表人" } } },
            };
        var outlook = await Propose(story, Asked("collect"), "case-preview").Done();
        outlook.Text("title").ShouldBe($"{Firm}涉嫌无许可证收集、贮存危险废物案");
        outlook.Each("beforeReport", "what").ShouldContain("废物的属性");
        outlook.Each("beforeReport", "what").ShouldContain("违法所得数额");
        outlook.Each("beforeNotice", "what").ShouldBe(["当事人的住所", "赵雨的证件号码和住址"]);
        outlook.Each("has", "name").ShouldContain("现场检查笔录");
        (await Propose(story, new { causeCode = "" }, "case-preview").Done()).GetProperty("title").ValueKind.ShouldBe(JsonValueKind.Null);

        (await Propose(story, Asked("other-operator")).Code()).ShouldBe("tier-party");
        var file = await Filed(story, Asked("collect"));
        $"{file["title"]}".ShouldBe($"{Firm}无许可证收集、贮存危险废物案");
        $"{file["law"]!["chosen"]!["key"]}".ShouldBe("V042/code#collect");
        (await story.Leader.Read("/api/cases?q=赵雨")).Each("items", "title").ShouldContain(title => title.StartsWith("赵雨", StringComparison.Ordinal));
        await story.Act(story.Leader, "approve-filing", new { opinion = "同意立案" });
        await story.Act(story.Officer, "begin-investigation", new { noConflict = true });
        await story.Act(story.Officer, "basis", new { key = "V042/code", reason = "查明有炼油设备" });
        $"{(await story.Read(story.Leader))["case"]!["title"]}".ShouldBe($"{Firm}无许可证利用、处置危险废物案");
    }

    [Fact]
    public async Task An_act_under_the_old_law_leaves_its_basis_to_the_investigation_and_two_items_of_one_cause_are_two_acts()
    {
        var story = await CaseStory.Begin(host);
        var old = new
        {
            causeCode = "V040",
            basisKey = "V040/pre_code/plan",
            actFrom = "2026-07-01",
            actTo = "2026-07-31",
        };
        (await Propose(story, old, "case-preview").Done()).Text("law").ShouldContain("从旧兼从轻");
        var file = await Filed(story, old);
        file["law"].ShouldBeNull();
        $"{file["title"]}".ShouldContain("管理计划");
        await story.Act(story.Leader, "approve-filing", new { opinion = "同意立案" });
        await story.Act(story.Officer, "begin-investigation", new { noConflict = true });
        object Further(string item) =>
            new
            {
                causeCode = "V040",
                causeKey = $"V040/pre_code/{item}",
                facts = "危险废物暂存间没有识别标志",
                place = "暂存间",
                actFrom = "2026-07-01",
                actTo = "2026-07-31",
                foundOn = "2026-09-08",
                harm = "none",
            };
        await story.Refused(story.Officer, "add-violation", Further("plan"), "act-twice");
        await story.Act(story.Officer, "add-violation", Further("sign"));
        await story.Act(story.Officer, "basis", new { key = "V040/code/plan", reason = "新法较轻" });
        await story.Refused(
            story.Officer,
            "basis",
            new
            {
                key = "V040/code/plan",
                reason = "新法较轻",
                violation = 2,
            },
            "act-twice"
        );
    }

    [Fact]
    public async Task A_typed_basis_is_told_to_the_party_only_after_legal_review_has_confirmed_it()
    {
        var story = await CaseStory.Begin(host);
        foreach (
            var (penalty, max) in new[]
            {
                ("生态环境法典第一千一百零七条", 5),
                ("生态环境法典第1132条", 5),
                ("某条例", 5),
                ("某条例第5条", 0),
                ("水污染防治法第83条第2项", 5),
            }
        )
        {
            var unfit = new
            {
                name = "超标排污",
                duty = "某条例第1条",
                penalty,
                fineMax = max,
            };
            (await Propose(story, new { causeCode = "typed", typedBasis = unfit }).Code()).ShouldBe("typed-basis", penalty);
        }
        var file = await Filed(story, new { causeCode = "typed", typedBasis = Provincial });
        $"{file["title"]}".ShouldBe($"{Firm}在秦岭核心保护区内堆放废渣案");
        $"{file["law"]!["chosen"]!["penaltyLaw"]}".ShouldBe("演示省秦岭生态环境保护条例第58条第2项");
        await story.Act(story.Leader, "approve-filing", new { opinion = "同意立案" });
        (await Printed(story, "DOC12")).ShouldContain("须经法制审核确认");
        (await story.Legal.Box("todo")).ShouldContain(story.Case);
        await story.Act(story.Officer, "begin-investigation", new { noConflict = true });
        object Fine(int confirmed) =>
            new
            {
                choices = Array.Empty<object>(),
                adjustment = "none",
                adjustmentPercent = 0,
                confirmed,
                reason = "初次违法",
            };
        (await story.Try(story.Officer, "assess", Fine(100_001))).IsSuccessStatusCode.ShouldBeFalse();
        await story.Act(story.Officer, "assess", Fine(30_000));
        var report = JsonNode.Parse(
            """{"course":"现场检查","conclusion":"事实清楚","warning":false,"withFine":true,"other":[],"complex":false,"publicInterest":false}"""
        );
        await story.Act(story.Officer, "submit-report", report!);
        await story.Act(story.Reviewer, "review", new { items = CaseStory.ReviewItems(CaseStory.Art39), opinion = "同意" });
        await story.Refused(story.Officer, "notice", new { }, "typed-basis-unconfirmed");
        await story.Act(story.Officer, "legal-review/submit", new { });
        var items = CaseStory.ReviewItems(CaseStory.Art50);
        await story.Refused(story.Legal, "legal-review", new { items, opinion = "同意" }, "typed-basis-unconfirmed");
        await story.Act(
            story.Legal,
            "legal-review",
            new
            {
                items,
                opinion = "同意",
                confirmsTypedBasis = true,
            }
        );
        (await Printed(story, "DOC23")).ShouldContain("罚款2万元以上10万元以下");
        await story.Serve(story.Officer, $"{(await story.Act(story.Officer, "notice", new { }))["paperId"]}", new(2026, 9, 9));
        story.Day(9, 28);
        await story.Act(story.Leader, "decide", new { });
        var decision = await Printed(story, "DOC25");
        decision.ShouldContain("《演示省秦岭生态环境保护条例》第五十八条第二项");
        decision.ShouldNotContain("自填");
        (await story.Leader.GetStringAsync("/api/cases/export?format=csv")).ShouldContain("在秦岭核心保护区内堆放废渣");
        (await story.Leader.GetStringAsync("/api/cases")).ShouldContain("在秦岭核心保护区内堆放废渣（自填依据）");
        foreach (var part in new[] { "quality", "choices", "weighing", "like", "crime-hints" })
            await story.Leader.Read($"/api/cases/{story.Case}/{part}");
    }

    // The posts of a host stay, so this is the one story that has a head of the unit.
    [Fact]
    public async Task The_head_of_the_unit_has_his_say_where_there_is_one()
    {
        var approve = new { opinion = "同意立案" };
        async Task<CaseStory> Proposed(Func<CaseStory, Task>? before = null)
        {
            var story = await CaseStory.Begin(host);
            await (before?.Invoke(story) ?? Task.CompletedTask);
            await story.ProposeFiling();
            return story;
        }
        static Task<string> Quality(CaseStory story) => story.Leader.GetStringAsync($"/api/cases/{story.Case}/quality");

        var alone = await Proposed();
        await alone.Act(alone.Leader, "approve-filing", approve);
        (await Quality(alone)).ShouldNotContain("承办机构负责人");

        using var head = await host.As(Role.EnforcementLead, CaseStory.County, name: "韩立新");
        var usual = await Proposed();
        (await head.Box("todo")).ShouldContain(usual.Case);
        (await usual.Leader.Box("todo")).ShouldNotContain(usual.Case);
        await usual.Refused(usual.Leader, "approve-filing", approve, "unit-opinion");
        await usual.Act(head, "return-filing", new { reason = "案由不对，是治污设施没有运行" });
        (await usual.Officer.Box("returned")).ShouldContain(usual.Case);
        await usual.Refused(head, "endorse-filing", new { opinion = "同意" }, "unit-opinion");
        await usual.Act(usual.Officer, "resubmit-filing", new { reason = "设施没有运行", causeCode = "V022" });
        await usual.Act(head, "endorse-filing", new { opinion = "事实清楚，建议立案" });
        (await usual.Leader.Box("todo")).ShouldContain(usual.Case);
        await usual.Act(usual.Leader, "approve-filing", approve);
        var form = await Printed(usual, "DOC12");
        foreach (var words in new[] { "事实清楚，建议立案", "承办机构负责人：韩立新", "运行维护污染防治设施案" })
            form.ShouldContain(words);

        foreach (var proposer in new[] { true, false })
        {
            var small = await Proposed(before: story => host.As(Role.EnforcementLead, personId: proposer ? story.OfficerId : story.LeaderId));
            (await small.Leader.Box("todo")).ShouldContain(small.Case);
            await small.Try(small.Leader, "approve-filing", approve).Done();
            (await Printed(small, "DOC12")).ShouldContain(proposer ? "本案由承办机构负责人提请" : "承办机构负责人即审批人");
        }
    }
}
