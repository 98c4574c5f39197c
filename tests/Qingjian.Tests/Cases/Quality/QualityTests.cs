using System.Net;
using System.Text.Json.Nodes;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.FilingStage;
using Qingjian.Cases.Quality.Checks;
using Qingjian.Cases.Quality.Scoring;
using Qingjian.Cases.Quality.Statistics;
using Qingjian.Evidence.Draws;
using Qingjian.Judgement.Discretion;
using Qingjian.Matters;
using Qingjian.Matters.Contract;
using Qingjian.Matters.Deadlines;
using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Matters.Recordings;
using Qingjian.Matters.Samples;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Platform.Documents.Papers.Issuing;
using Qingjian.Platform.Operations.Schedule;
using Qingjian.Registry;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;
using Case = Qingjian.Cases.Ordinary.Case;

namespace Qingjian.Tests.Cases.Quality;

/// <summary>Tests that touch every table and query of the feature folder, for both stores.</summary>
[Drives(typeof(LinkEvidence), typeof(SealRound), typeof(DrawFiles), typeof(ScoreFile), typeof(ObjectToScore), typeof(AnswerObjection))]
public abstract class QualityTests(HostFixture host)
{
    protected HostFixture Host => host;

    [Fact]
    public async Task Complete_case_that_is_faultless_is_drawn_scored_and_counted()
    {
        var story = await CaseStory.Begin(host);
        await story.CompleteAgency();
        await story.SignRecord();
        await story.ToInvestigation();
        await story.AddLicence();
        await story.ReviewMonitor();
        await story.Link();
        await story.Decide(day: 26, suggested: 300000);
        await story.Close(3);
        await story.ProveServices();
        await story.SignByHand("DOC24");
        var quality = await story.Quality();
        quality["completeness"]!["percent"]!.GetValue<int>().ShouldBe(100, quality.ToJsonString());
        quality["defects"]!.AsArray().ShouldBeEmpty();
        quality["systems"]!.AsArray().Select(each => each.Text("standing")).ShouldBe(["met", "met", "notNeeded"]);

        var (round, review) = await story.Draw(closedOn: 3);
        DrawFile.Read(await story.Officer.GetStringAsync($"{round}/file")).Check().ShouldBe(new(true, true, 1, 1, 1));
        var items = (await story.Legal.Json($"{review}/sheet"))["items"]!.AsArray();
        items.Single(each => each!["item"].Text("name") == "行政处罚决定书")!["materials"]![0].Text("paperId").ShouldBe(await story.Paper("DOC25"));

        using var scorer = await host.As(Role.CaseReviewer, name: "评查员");
        (await story.Reviewer.Try(review, "score", Scoring(Marks(items)))).ShouldBe("review-own-case");
        (await scorer.Json("/api/inbox?kind=案卷评查"))["items"]!.AsArray().ShouldContain(each => review.EndsWith(each.Text("id"), StringComparison.Ordinal));
        (await scorer.Try(review, "score", Scoring(Marks(items)))).ShouldBeNull();
        (await story.Officer.Try(review, "accept", new { })).ShouldBeNull();
        var settled = (await scorer.Json(review))["thing"]!;
        (settled.Text("state"), settled["scoring"].Text("working")).ShouldBe(("settled", "50 + 50 × 66 ÷ 66 − 0 = 100"));

        var results = await scorer.Json($"/api/file-reviews/results?round={round.Split('/')[^1]}");
        results.AsArray().Select(each => each!["mean"]!.GetValue<decimal>()).ShouldBe([100, 100]);
        await host.InScope(async all =>
        {
            var undone = new CaseDecisionUndone(
                story.Case,
                "p",
                "演环罚〔2026〕1号",
                CaseStory.County,
                new(2026, 10, 26),
                "撤销",
                "演示市人民政府",
                "违反法定程序"
            );
            await all.GetRequiredService<MattersDb>().Commit(new AuditRecord("test.seed", "test", story.Case, "测试数据").Publish(undone), default);
            return 0;
        });
        await host.DeliverEvents();
        var figures = await scorer.Json("/api/case-quality?from=2026-10-26&to=2026-10-26");
        figures["steps"]!.AsArray().Select(each => each!["median"]!.GetValue<decimal>()).ShouldBe([8, 0, 26, 1, 13, 0, 8, 40]);
        figures["articles"]!.AsArray().Single()!["decisions"].Text("title").ShouldBe("生态环境法典第1107条");
        var unused = figures["unused"]!.AsArray().Select(each => each.Text("article")).ToList();
        unused.ShouldContain("生态环境法典第1105条");
        unused.Intersect(["生态环境法典第1107条", "水污染防治法第83条第1项"]).ShouldBeEmpty();
        figures["weighing"]![1]!["meanPercent"]!.GetValue<decimal>().ShouldBe(30);
        figures["deviations"]!.AsArray().Select(each => each!["value"]!.GetValue<int>()).ShouldBe([0, 0, 0, 0, 1]);
        figures["undone"]!.AsArray().Single().Text("title").ShouldBe("违反法定程序");

        var always = await scorer.Json("/api/case-quality");
        always["filing"]![0]!["inTime"]!["value"]!.GetValue<int>().ShouldBeGreaterThan(0);
        foreach (var figure in new[] { figures, always, results }.SelectMany(Figures))
            (await scorer.Json($"/api{figure.Text("path")}"))["total"]!.GetValue<int>().ShouldBe(figure["value"]!.GetValue<int>(), figure.Text("path"));
        (await scorer.GetStringAsync("/api/case-quality/export?format=csv&from=2026-10-26&to=2026-10-26")).ShouldContain("平均偏离,30");
        (await scorer.GetStringAsync("/api/case-tallies/export?format=csv&deviation=farAbove")).ShouldContain("演示丹江水质净化有限公司");
        using var elsewhere = await host.As(Role.LegalReviewer, "611026");
        Figures(await elsewhere.Json("/api/case-quality")).ShouldAllBe(figure => figure["value"]!.GetValue<int>() == 0);
    }

    /// <summary>Full points for what the file has; what it lacks and may lack is waived.</summary>
    internal static List<ItemMark> Marks(JsonArray items) =>
        [
            .. from each in items
            let item = each!["item"]!
            let worth = item["worth"]!.GetValue<decimal>()
            let present = each["present"]!.GetValue<bool>()
            where present || item.Text("absent") == "either"
            select present ? new ItemMark(item.Text("name"), worth) : new ItemMark(item.Text("name"), 0, worth, "案情不涉及"),
        ];

    internal static object Scoring(List<ItemMark> marks, int[]? deductions = null, DefectReason[]? defects = null, DefectReason[]? dismissed = null) =>
        new
        {
            marks,
            deductions = deductions ?? [],
            defects = defects ?? [],
            dismissed = dismissed ?? [],
        };

    private static IEnumerable<JsonNode> Figures(JsonNode? part) =>
        part switch
        {
            JsonObject figure when figure.ContainsKey("definition") => [figure],
            JsonObject fields => fields.SelectMany(field => Figures(field.Value)),
            JsonArray all => all.SelectMany(Figures),
            _ => [],
        };
}

[Retold]
public sealed class QualityOnPostgres(PostgresHost host) : QualityTests(host), IClassFixture<PostgresHost>;

[Trait("run", "full")]
public sealed class QualityOnSqlite(SqliteHost host) : QualityTests(host), IClassFixture<SqliteHost>
{
    [Fact]
    public async Task Complete_case_with_a_certificate_that_did_not_hold_scores_nought_until_the_objection_is_upheld()
    {
        var story = await CaseStory.Begin(Host);
        await story.ToInvestigation();
        await story.Decide();
        await story.Close(6);
        await story.Meanwhile<RegistryDb>(async db =>
            (await db.Certificates.SingleAsync(each => each.PersonId == story.SecondId)).ValidFrom = new(2026, 9, 10)
        );
        var (_, review) = await story.Draw(closedOn: 6);
        using var scorer = await Host.As(Role.CaseReviewer, name: "评查员");
        using var other = await Host.As(Role.EnforcementLead, name: "支队长");
        using var stranger = await Host.As(Role.EnforcementOfficer, name: "别的执法人员");

        var sheet = await scorer.Json($"{review}/sheet");
        var found = sheet["found"]!.AsArray().Single()!;
        found["ordinal"]!.GetValue<int>().ShouldBe(2);
        found.Text("sentence").ShouldMatch("2026年9月9日现场检查.*顾长河");
        var marks = Marks(sheet["items"]!.AsArray());
        (await scorer.Try(review, "score", Scoring(marks))).ShouldBe("review-defect-open");
        (await scorer.Try(review, "score", Scoring([], defects: [new(2, " ")]))).ShouldBe("review-reason");
        (await scorer.Try(review, "score", Scoring([], defects: [new(26, "没有这一项")]))).ShouldBe("review-unknown");
        (await scorer.Try(review, "score", Scoring([], defects: [new(2, "检查当天顾长河的执法证尚未生效")]))).ShouldBeNull();
        (await Scored())["score"]!.GetValue<decimal>().ShouldBe(0);
        (await scorer.Json("/api/file-reviews?state=fatal"))["total"]!.GetValue<int>().ShouldBe(1);

        (await stranger.Try(review, "object", new { reason = "不同意" })).ShouldBe("review-not-handler");
        (await story.Second.Try(review, "object", new { reason = "换证期间旧证仍然有效" })).ShouldBeNull();
        (await scorer.Try(review, "answer", new { upheld = false, answer = "维持" })).ShouldBe("review-own-score");
        (await story.Reviewer.Try(review, "answer", new { upheld = false, answer = "维持" })).ShouldBe("review-own-case");
        (await other.Try(review, "answer", new { upheld = true, answer = "已核对旧证" })).ShouldBeNull();
        (await scorer.Json(review))["thing"].Text("state").ShouldBe("waiting");

        DefectReason[] dismissed = [new(2, "旧证有效至9月30日")];
        ItemMark[] unfit =
        [
            new("行政处罚决定书", 15.5m),
            new("行政处罚决定书", 14),
            new("行政处罚决定书", 0, 15, "不评"),
            new("收集的其他证据", 3, 0, "没有书证"),
        ];
        foreach (var mark in unfit)
            (await scorer.Try(review, "score", Scoring(With(mark), dismissed: dismissed))).ShouldBe("review-mark", mark.ToString());
        (await scorer.Try(review, "score", Scoring(marks[1..], dismissed: dismissed))).ShouldBe("review-mark");
        (
            await scorer.Try(review, "score", Scoring(With(new("行政处罚决定书", 11.8m, 0, "证据没有写提取时间")), [11, 12], dismissed: dismissed))
        ).ShouldBeNull();
        (await Scored()).Text("working").ShouldBe("50 + 50 × 44.8 ÷ 56 − 2 = 88");

        (await story.Officer.Try(review, "object", new { reason = "笔录有签名" })).ShouldBeNull();
        (await other.Try(review, "answer", new { upheld = false, answer = "笔录上没有签名" })).ShouldBeNull();
        var settled = (await scorer.Json(review))["thing"]!;
        settled.Text("state").ShouldBe("settled");
        settled["objections"]!.AsArray().Select(each => each!["against"]!["score"]!.GetValue<decimal>()).ShouldBe([0, 88]);

        // Drawn once more, and nobody objects in time.
        var (_, again) = await story.Draw(closedOn: 6);
        (await scorer.Try(again, "score", Scoring(marks, dismissed: dismissed))).ShouldBeNull();
        story.Day(11, 20, 0);
        (await story.Officer.Try(again, "object", new { reason = "晚了" })).ShouldBe("objection-late");
        await Run<SettleScores>();
        (await scorer.Json(again))["thing"].Text("state").ShouldBe("settled");

        story.Day(11, 10);
        (await Sealing(QualityStory.Round(6, valueOn: 10))).ShouldBe("round-value-known");
        (await Sealing(QualityStory.Round(6, 12, perCounty: 0))).ShouldBe("round-count");
        (await Sealing(QualityStory.Round(1, 12))).ShouldBe("round-empty");
        var spare = await (await scorer.PostAsJsonAsync("/api/review-rounds", QualityStory.Round(6, 12))).Content.ReadFromJsonAsync<JsonNode>();
        (await scorer.GetAsync($"/api/review-rounds/{spare.Text("id")}/file")).StatusCode.ShouldBe(
            HttpStatusCode.NotFound,
            "the secret stays one until the draw"
        );
        (await scorer.Try($"/api/review-rounds/{spare.Text("id")}", "void", new { reason = "重复发起" })).ShouldBeNull();

        async Task<JsonNode> Scored() => (await scorer.Json(review))["thing"]!["scoring"]!;
        List<ItemMark> With(ItemMark mark) => [.. marks.Where(each => each.Item != mark.Item), mark];
        async Task<string> Sealing(object round) => await MattersScene.CodeOf(await scorer.PostAsJsonAsync("/api/review-rounds", round));
    }

    [Fact]
    public async Task Before_the_review_the_meter_names_what_is_missing_and_where_it_is_mended()
    {
        var story = await CaseStory.Begin(Host);
        using var head = await Host.As(Role.EnforcementLead);
        await story.ToInvestigation();
        await story.Rewrite(caseFile => caseFile.Filing = caseFile.Filing with { Unit = new(UnitStanding.Asked) });
        (await Findings()).ShouldBe([
            "“违法主体”“监测数据有效”没有证据",
            "缺调查询问笔录",
            "尚未选定法律依据",
            "批准立案：承办机构负责人尚未对立案签署意见",
            $"笔录{(await story.Whole()).Visits[0].Record.Number}缺秦雪峰、顾长河、当事人的签名",
        ]);
        await story.Refused(story.Officer, "link-evidence", new { links = new[] { new { elementId = "party", evidenceId = "别的案件的" } } }, "link-unknown");
        await story.Link(but: "valid");
        await story.Act(story.Officer, "order-rectification", new { content = "停止超标排放", due = "2026-09-30" });
        var sample = Reported((await story.Whole()).Visits[0].Record);
        await Host.InScope(async all =>
        {
            var workflow = all.GetRequiredService<Workflow<FieldSample>>();
            await workflow.Commit(sample, workflow.BeginCreate(sample, "take", "测试数据", default));
            return 0;
        });
        string[] wanted = ["“监测数据有效”没有证据", "责令改正违法行为决定书尚未送达", "样品QJ0001的结果尚未告知当事人"];
        wanted.ShouldBeSubsetOf(await Findings());

        var whole = await story.Whole();
        var visit = whole.Visits[0] with { Filming = FilmingState.Missing, Absent = true, Mismatches = [new(MismatchKind.Gap, "中断 9 分钟。")] };
        whole.Case.Assessment = new("t", "", "", false, [new("F1", "超标倍数", "a", "", 0, [])], [], null, "", new Money(1), "", "", default);
        DiscretionFactor[] factors = [new("F1", "超标倍数", "", false, true, []), new("F2", "持续时间", "", false, true, [])];
        var checks = Completeness
            .Of(whole with { Visits = [visit], RequiredFactors = [.. factors.Select(factor => (whole.Case.Violations()[0], factor))] })
            .Checks.ToDictionary(check => check.Name, check => check.Findings);
        checks["录像、轨迹与笔录一致"].Select(each => each.Path).ShouldBe([visit.Path, visit.Path, $"/tasks/{visit.Record.TaskId}"]);
        checks["裁量因素已查明"].Single().Sentence.ShouldContain("持续时间");
        ThreeSystems
            .AssessAll(whole with { Visits = [visit] })
            .Select(each => each.Standing)
            .ShouldBe([SystemStanding.Lacking, SystemStanding.Lacking, SystemStanding.Ahead]);

        whole.Case.Decision = new(new(false, new Money(1), []), false, "", "", "", new(2026, 9, 1), "", default);
        whole.Case.Unpublished = "涉及国家秘密";
        var unpublished = ThreeSystems.AssessAll(whole with { PublishBy = new(2026, 9, 10) })[0].Grounds[^1];
        (unpublished.Standing, unpublished.Sentence).ShouldBe((SystemStanding.NotNeeded, "决定不公开：涉及国家秘密"));

        // A case for which no event was published is counted by the next run, as stored cases are by the first.
        await Run<KeepTallies>();
        (await story.Legal.Json("/api/case-tallies?filed=true"))["items"]!.AsArray().ShouldContain(each => each.Text("id") == story.Case);

        async Task<List<string>> Findings() =>
            [
                .. (await story.Quality())["completeness"]!["checks"]!
                    .AsArray()
                    .SelectMany(check => check!["findings"]!.AsArray())
                    .Select(each => each.Text("sentence")),
            ];
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task Each_rule_finds_its_fatal_defect_and_no_other()
    {
        var story = await CaseStory.Begin(Host);
        await story.ToServed();
        var (decided, at) = (new DateOnly(2026, 10, 23), CaseStory.Beijing(2026, 10, 23, 10));
        await Finds([], file => file);
        await Finds([3], file => Changed(file, it => it.Party = it.Party with { Name = "另一家公司" }));
        await Finds([9], file => Changed(file, it => it.Law = null));
        DateOnly before = new(2026, 8, 1);
        await Finds([10], file =>
            Changed(file, it => (it.ActFrom, it.ActTo, it.Law) = (before, before, it.Law! with { Chosen = it.Law.Chosen with { InForceOnActDay = false } }))
        );
        await Finds([12], file => Changed(file, it => it.Decision = it.Decision! with { Penalty = new(false, new Money(400000), []) }));
        await Finds([12], file => Changed(file, it => it.Decision = it.Decision! with { Penalty = new(false, new Money(100), []) }));
        await Finds([14], file => file with { Papers = [.. file.Papers.Where(paper => paper.Code != "DOC18H")] });
        await Finds([14], file => Changed(file, _ => file.Clocks.Single(clock => clock.Key == "statement").DueOn = decided));
        await Finds([14], file => Changed(file, it => it.Notice = it.Notice! with { HearingOffered = false }));
        await Finds([14], file => file with { Samples = [Reported(file.Visits[0].Record)] });
        await Finds([15], file => Changed(file, it => it.Defence = new() { HearingAskedAt = at.AddDays(-8) }));
        await Finds([15, 17], file => Changed(file, it => it.Defence = new() { Statement = "不服", StatedAt = at.AddHours(-1) }));
        await Finds([17], file => Changed(file, it => it.Discussion = null));
        await Finds([18], file => Changed(file, it => it.Discussion = it.Discussion! with { Votes = [new(story.OfficerId, "秦雪峰", "", true, "")] }));
        await Finds([19], file => Changed(file, it => it.Report = it.Report! with { Complex = true }));
        await Finds([20], file => Changed(file, it => (it.ActFrom, it.ActTo) = (new(2019, 1, 1), new(2019, 1, 1))));
        await Finds([21], file => Changed(file, it => it.Review = it.Review! with { ById = story.OfficerId }));

        Paper[] daily = [Made("DOC15", -20), Made("DOC18", 1), Made("DOC28", 9)];
        await Finds([], file => Beside(file, daily, Clock("daily_reinspection", due: 10, done: -3)));
        await Finds([], file =>
            file with
            {
                Papers = daily[1..],
                Clocks = [],
                Earlier = Beside(file, daily[..1], Clock("daily_reinspection", due: 10, done: -3)),
            }
        );
        await Finds([22], file => Beside(file, daily[1..]));
        await Finds([23], file => Beside(file, daily, Clock("daily_reinspection", due: -5, done: -3)));
        await Finds([24], file => Beside(file, [daily[0], Made("DOC18", -9), Made("DOC28", -1)], Clock("daily_reinspection", due: 10, done: -3)));
        await Finds([], file => Beside(file, [Made("DOC30", -40), Made("DOC31", -40), Made("DOC33", -10)], Clock("seizure", due: -10, done: -10)));
        await Finds([16], file => Beside(file, [Made("DOC30", -10)], Clock("seizure", due: 20, done: null)));
        await Finds([25], file => Beside(file, [Made("DOC30", -40), Made("DOC31", -40)], Clock("seizure", due: -10, done: null)));
        await Finds([17], file => Beside(file, [Made("DOC18H", -30), Made("DOC35", -20)]));
        await story.Meanwhile<MattersDb>(db => db.Set<CaseEvidence>().Where(each => each.CaseId == story.Case).ForEachAsync(each => each.Excluded = "测试"));
        await Finds([6], file => file);

        // The rules of the steps are tested anew on the spoilt case, as reading the file does.
        async Task Finds(int[] ordinals, Func<WholeFile, WholeFile> spoil)
        {
            var file = spoil(await story.Whole());
            var broken = await Host.InScope(all => all.GetRequiredService<CaseSteps>().FindBrokenRules(file.Case, file.Steps, default));
            FatalDefects.FindAll(file with { Broken = broken }).Select(each => each.Ordinal).Distinct().ShouldBe(ordinals);
        }

        static WholeFile Changed(WholeFile file, Action<Case> change)
        {
            change(file.Case);
            return file;
        }

        static WholeFile Beside(WholeFile file, Paper[] papers, params DeadlineInstance[] clocks) =>
            file with
            {
                Papers = [.. file.Papers.Concat(papers).OrderBy(paper => paper.IssuedAt)],
                Clocks = [.. file.Clocks, .. clocks],
            };

        // A paper of a sub-procedure, made and served some days after the decision of the case.
        Paper Made(string code, int days) =>
            new()
            {
                Id = code,
                OwnerType = "track",
                OwnerId = "track",
                Division = CaseStory.County,
                Code = code,
                Title = code,
                Content = "",
                ContentSha256 = "",
                TemplateVersion = "",
                DocxSha256 = "",
                IssuedBy = "",
                IssuedByName = "",
                PrintedOn = decided.AddDays(days),
                IssuedAt = at.AddDays(days),
                Service = new(ServiceMethod.Direct, "吕桐", null, decided.AddDays(days), [], null, null, null, "", at, ""),
            };

        DeadlineInstance Clock(string key, int due, int? done) =>
            new()
            {
                Id = key,
                OwnerType = "track",
                OwnerId = "track",
                Division = CaseStory.County,
                Key = key,
                Name = key,
                DueOn = decided.AddDays(due),
                DoneOn = done is { } days ? decided.AddDays(days) : null,
            };
    }

    private static FieldSample Reported(Inspection record) =>
        new()
        {
            Id = NewId.Make(),
            Division = record.Division,
            InspectionId = record.Id,
            InspectionNumber = record.Number,
            Target = record.Target,
            Bottle = "QJ0001",
            Seal = "1",
            Point = "总排口",
            Factors = "化学需氧量",
            TakenBy = "秦雪峰",
            OfficerIds = [record.LeadPersonId],
            Holder = "监测站",
            Reports = [new("监字1号", new(2026, 9, 14), "88mg/L", [], CaseStory.Beijing(2026, 9, 14, 9))],
            State = FieldSampleState.Reported,
        };

    private Task<int> Run<TJob>()
        where TJob : IRecurringJob =>
        Host.InScope(async all =>
        {
            await all.GetRequiredService<TJob>().Run(default);
            return 0;
        });
}
