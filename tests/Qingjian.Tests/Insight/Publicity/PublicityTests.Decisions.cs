using System.Net;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Insight;
using Qingjian.Insight.Disclosure;
using Qingjian.Judgement;
using Qingjian.Matters.Contract;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Cases.Redress;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Judgement;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Insight.Publicity;

// Holding back, changing, withdrawing and ending what is shown.
public sealed partial class PublicityOnSqlite
{
    [Fact]
    public async Task Complete_case_held_back_by_art_63_closes_only_after_a_head_agreed_and_nothing_of_it_gets_out()
    {
        var story = await CaseStory.Begin(Host);
        var publication = await story.ToPrepared();
        var asked = new { ground = "nationalSecurity", reason = "厂区毗邻军事设施" };
        await story.Pay();
        await story.Send(story.Legal, publication, "propose-withholding", new { reason = "不便公开" }).Refusal("field-unfit");
        using var asker = await Host.As(Role.LegalReviewer, name: "沈卫东", personId: story.LeaderId);
        await story.Take(asker, publication, "propose-withholding", asked);
        await story.Send(story.Leader, publication, "withhold").Refusal("same-person");
        (await story.Send(story.Legal, publication, "withhold")).StatusCode.ShouldBe(HttpStatusCode.Forbidden);
        await story.Take(story.Leader, publication, "release", new { reason = "隐去地点即可" });
        (await story.State(publication)).ShouldBe("prepared");

        await story.Take(story.Legal, publication, "propose-withholding", asked);
        (await publication.DueFor(story.Leader, "决定公开")).ShouldBe("2026-11-03");
        await story.Refused(story.Officer, "propose-closing", new { ground = "行政处罚决定由当事人履行完毕", result = "缴清" }, "not-published");
        await story.Take(story.Leader, publication, "withhold");
        (await story.Send(story.Legal, publication, "publish", new { compared = true }).Refusal("publication-state")).ShouldContain("第六十三条");
        (await story.Legal.PostAsJsonAsync($"{publication}/typical", new { reason = "典型" }).Refusal("typical-withheld")).ShouldContain("第六十三条");
        var letter = new
        {
            recipient = "演示市财政局",
            measures = "限制",
            basis = "清单",
            replyBy = "2026-11-30",
        };
        await story.Legal.PostAsJsonAsync($"{publication}/letters", letter).Refusal("letter-not-shown");
        await story.Close();

        (await story.Leader.Read($"/api/cases/{story.Case}")).Rows("steps").ShouldContain(step => step.Text("title") == "决定书不公开：可能危及国家安全");
        using var anybody = Host.Anonymous();
        (await anybody.GetAsync($"/api/public/decisions/{publication.Last()}")).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        (await story.Things("信用报送")).ShouldBeEmpty();
        (await story.Party.Read("/api/my/penalties")).Rows().ShouldBeEmpty();
        (await story.Officer.GetAsync(publication)).StatusCode.ShouldBe(HttpStatusCode.Forbidden);
    }

    [Fact]
    public async Task Complete_case_whose_changed_decision_takes_the_place_of_the_old_in_public_and_on_the_credit_platforms()
    {
        var story = await RemedyStory.ServedWithGains(Host);
        await story.Heard();
        var old = (await story.Things("决定公开")).Single();
        (await Due()).ShouldBe(["处罚决定公开 2026-11-03"]);
        (await Next()).ShouldBe(["核对脱敏文本并公开"]);
        await story.Take(story.Legal, old, "publish", new { compared = true });
        (await Due()).ShouldBeEmpty();
        var first = await story.Public($"decisions/{old.Last()}");
        first.Text("basis").ShouldEndWith("、《行政处罚法》第二十八条第二款");
        await story.Report("2026-10-23");
        var sent = await story.Things("信用报送");

        story.Day(12, 4);
        var change = new
        {
            ground = "improper",
            reason = "违法所得不能认定",
            fine = 200000,
            confiscated = 0,
        };
        await story.Act(story.Leader, "change-decision", change);
        await story.Heard();
        (await Due()).ShouldBe(["撤回公开信息 2026-12-09", "处罚决定公开 2026-12-15"]);
        (await Next()).ShouldBe(["撤回公开", "核对脱敏文本并公开"]);
        var takeDown = (await story.Things("信用报送")).Except(sent).ToList();
        var anew = (await story.Things("决定公开"))[1];
        await story.Take(story.Legal, anew, "publish", new { compared = true });

        (await Due()).ShouldBeEmpty();
        var (gone, shown) = (await story.Public($"decisions/{old.Last()}"), await story.Public($"decisions/{anew.Last()}"));
        (gone.Text("result"), shown.Text("result"), shown.Text("shownUntil")).ShouldBe((null!, "罚款200000元", "2027-10-23"));
        gone.Text("withdrawnReason").ShouldContain("依法变更");
        var batch = (await story.Things("信用报送")).Except(sent).Except(takeDown).ToList();
        batch.Count.ShouldBe(2);
        foreach (var each in batch)
            (await story.Send(story.Legal, each, "seal").Refusal("batch-order")).ShouldContain(first.Text("number"));
        await story.Report("2026-12-04");
        var files = await Task.WhenAll(batch.Select(each => story.Legal.GetStringAsync($"{each}/file?format=csv")));
        var row = files.Single(csv => csv.StartsWith("CF_XDR_MC", StringComparison.Ordinal)).Split('\n').Single(line => line.Contains(shown.Text("number")));
        row.ShouldContain($"变更2026年10月23日作出的{first.Text("number")}");
        row.ShouldContain(",罚款,罚款200000元,20,,");

        async Task<IEnumerable<string>> Due() =>
            from clock in (await story.Officer.Read("/api/clocks?size=200&q=公开")).Rows()
            where clock.Text("path").EndsWith(story.Case, StringComparison.Ordinal)
            select $"{clock.Text("name")} {clock.GetProperty("clock").Text("dueOn")}";

        async Task<IEnumerable<string>> Next() =>
            from line in (await story.Officer.Read($"/api/case-publicity/{story.Case}")).Rows("lines")
            where line.GetProperty("next").ValueKind == JsonValueKind.Object
            select line.GetProperty("next").Text("step");
    }

    [Fact]
    public async Task A_decision_that_was_published_in_time_stays_so_when_it_is_published_again_later()
    {
        var story = await CaseStory.Begin(Host);
        var publication = await story.ToPublished();
        story.Day(11, 20);
        var before = await InTime();
        await story.Take(story.Legal, publication, "withdraw", new { reason = "公开文本有错字" });
        await story.Take(story.Legal, publication, "publish", new { compared = true });
        before.ShouldBeGreaterThan(0);
        (await InTime()).ShouldBe(before);

        async Task<decimal> InTime() =>
            (await story.Leader.Read("/api/datasets/publications/table?measures=in-time-rate&from=2026-01-01&to=2026-12-31"))
                .GetProperty("total")[0]
                .GetProperty("value")
                .GetDecimal();
    }

    [Fact]
    public async Task A_changed_decision_gets_a_publication_of_its_own_and_the_old_one_goes_before_its_last_day_ends_by_art_66()
    {
        var story = await CaseStory.Begin(Host);
        var old = await story.ToPublished();
        await story.Falls(10, 27, "变更");
        await story.Change(
            (caseFile, audit) =>
            {
                caseFile.Decision = caseFile.Decision! with
                {
                    PaperId = NewId.Make(),
                    Number = "演环罚变〔2026〕1号",
                    On = new(2026, 10, 27),
                    Penalty = new(false, new Money(200000), []),
                };
                audit.Publish(
                    new CaseDecided(
                        caseFile.Id,
                        caseFile.Decision.PaperId,
                        caseFile.Decision.Number,
                        caseFile.Division,
                        caseFile.EnterpriseId,
                        caseFile.Decision.On,
                        false
                    )
                );
            }
        );
        // Nobody had sent it yet, so no platform hears of it.
        (await story.Things("信用报送")).ShouldBeEmpty();

        await story.Sweep(2026, 10, 30, 22);
        (await story.State(old)).ShouldBe("fallen");
        await story.Sweep(2026, 10, 30, 23);
        (await story.Public($"decisions/{old.Last()}")).Text("withdrawnReason").ShouldContain("依法变更");
        var anew = (await story.Things("决定公开"))[1];
        await story.Take(story.Legal, anew, "publish", new { compared = true });
        (await story.Public($"decisions/{anew.Last()}")).Text("result").ShouldBe("罚款200000元");
        (await story.Read(story.Leader))["case"]!["publishedOn"]!.GetValue<string>().ShouldBe("2026-10-30");
        await story.Report("2026-10-30");
    }

    [Fact]
    public async Task A_decision_that_falls_before_it_is_published_never_goes_out()
    {
        var story = await CaseStory.Begin(Host);
        var publication = await story.ToPrepared();
        await story.Falls(10, 26, "撤销");
        (await story.State(publication)).ShouldBe("notPublished");
        await story.Send(story.Legal, publication, "publish", new { compared = true }).Refusal("publication-state");
    }

    [Fact]
    public async Task A_decision_is_taken_down_after_its_term_also_one_stored_without_and_a_new_penalty_bars_repair()
    {
        var story = await CaseStory.Begin(Host);
        var publication = await story.ToPublished();
        await story.Report("2026-10-26");
        await story.Pay();
        await Host.InScope(async all =>
        {
            var db = all.GetRequiredService<InsightDb>();
            var stored = await db.Publications.SingleAsync(p => p.CaseId == story.Case);
            (stored.ShownUntil, stored.RepairFrom, stored.PartyId) = (null, null, null);
            await db.Commit(new AuditRecord("test.seed", "test", story.Case, "测试数据"), default);
            return 0;
        });
        var later = await CaseStory.Begin(Host);
        await later.ToInvestigation();
        await later.Change(
            (caseFile, audit) =>
            {
                (caseFile.CauseCode, caseFile.Decision) = (
                    "V011",
                    new(new(false, new Money(100000), []), false, "", "演环罚〔2026〕900号", NewId.Make(), new(2026, 12, 1), "沈卫东", default)
                );
                audit.Publish(
                    new CaseDecided(
                        caseFile.Id,
                        caseFile.Decision.PaperId,
                        caseFile.Decision.Number,
                        caseFile.Division,
                        caseFile.EnterpriseId,
                        caseFile.Decision.On,
                        false
                    )
                );
            }
        );
        await Host.InScope(async all =>
        {
            var db = all.GetRequiredService<InsightDb>();
            var serious = await db.Publications.SingleAsync(p => p.CaseId == later.Case);
            (serious.Serious, serious.RepairFrom, serious.ShownUntil).ShouldBe((true, new DateOnly(2027, 12, 2), new DateOnly(2029, 12, 1)));
            serious.PartyId = story.EnterpriseId;
            await db.Commit(new AuditRecord("test.seed", "test", later.Case, "测试数据"), default);
            return 0;
        });

        await Host.Migrate(DataMigration.PublicationTerms);
        await story.Sweep(2027, 10, 23, 23);
        (await story.Public($"decisions/{publication.Last()}")).Text("shownUntil").ShouldBe("2027-10-23");
        var asked = story.Party.PostAsJsonAsync($"/api/my/penalties/{publication.Last()}/repair", new { statement = "已改正", promised = true });
        (await asked.Refusal("repair-unmet")).ShouldContain("2026年12月1日再次受到处罚");
        // A penalty that only its case knows of counts too, as an imported one does.
        await later.Change(
            (caseFile, _) =>
            {
                (caseFile.EnterpriseId, caseFile.ActedAt) = (story.EnterpriseId, Host.Clock.GetUtcNow());
                caseFile.Decision = caseFile.Decision! with { On = new(2026, 11, 20) };
            }
        );
        asked = story.Party.PostAsJsonAsync($"/api/my/penalties/{publication.Last()}/repair", new { statement = "已改正", promised = true });
        (await asked.Refusal("repair-unmet")).ShouldContain("2026年11月20日再次受到处罚");
        await story.Sweep(2027, 10, 24, 0);
        var page = await story.Public($"decisions/{publication.Last()}");
        (await story.State(publication), page.Text("party"), page.Text("endNote")).ShouldBe(("expired", null!, "公示期已满，停止公示。"));
        // The platforms were told the last day with the decision.
        (await story.Things("信用报送")).Count.ShouldBe(2);
    }

    [Theory]
    [InlineData("not_published", false)]
    [InlineData("published", true)]
    public void A_decision_without_penalty_is_published_only_where_ruling_U19_says_so(string setting, bool shown)
    {
        var ruling = $$""" "rulings":[{"code":"U19","question":"q","answer":"a","setting":"{{setting}}"}] """;
        var (book, faults) = Rulebook.Load([Law.File("rulings.json", Law.Head("rulings", "rulings", "2026-01-01", ruling))]);
        faults.ShouldBeEmpty();
        var fact = new CaseDecided("case", "paper", "演环不罚〔2026〕1号", CaseStory.County, null, new(2026, 10, 23), NoPenalty: true);
        (PreparePublication.ShouldPublish(fact, book), PreparePublication.ShouldPublish(fact with { NoPenalty = false }, book)).ShouldBe((shown, true));
    }
}
