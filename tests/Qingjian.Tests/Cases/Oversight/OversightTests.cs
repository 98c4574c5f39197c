using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases.Oversight;
using Qingjian.Evidence.Draws;
using Qingjian.Matters;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry;
using Qingjian.Registry.Contract;
using Qingjian.Registry.People;
using Qingjian.Registry.People.SignIn;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;
using QualityStory = Qingjian.Tests.Cases.Quality.QualityStory;

namespace Qingjian.Tests.Cases.Oversight;

[Drives(
    typeof(PlanOversight),
    typeof(DrawSamples),
    typeof(JoinOversight),
    typeof(NameSample),
    typeof(ExamineSample),
    typeof(NoteFinding),
    typeof(ConcludeOversight),
    typeof(IssueOpinion),
    typeof(VoidOversight),
    typeof(AssignFinding),
    typeof(ReportMending),
    typeof(ReturnFinding),
    typeof(EndFinding)
)]
public abstract class OversightTests(HostFixture host)
{
    private readonly string branch = NewId.Make(),
        headId = NewId.Make(),
        leadId = NewId.Make(),
        memberId = NewId.Make();

    [Fact]
    public async Task A_branch_is_inspected_from_the_sealed_list_to_the_last_finding_put_right()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        await story.ReviewMonitor();
        await QualityStory.Decide(story);
        var bureau = await Organise(story);
        story.Day(11, 10);
        using var lead = await host.As(Role.EnforcementLead, personId: leadId, organisationId: bureau);
        using var member = await host.As(Role.EnforcementOfficer, personId: memberId, organisationId: bureau);
        using var officer = await host.As(Role.EnforcementOfficer, CaseStory.County, organisationId: branch);
        (await Plan(lead, "full").Code()).ShouldBe("oversight-no-head");
        using var head = await host.As(Role.EnforcementLead, CaseStory.County, personId: headId, organisationId: branch);
        using var other = await host.As(Role.EnforcementLead, "611021");

        (await Plan(head, "full").Code()).ShouldBe("oversight-own-agency");
        (await Plan(other, "full").Code()).ShouldBe("oversight-agency-unknown");
        (await Plan(lead, "full", with: story.OfficerId).Code()).ShouldBe("oversight-own-agency");
        (await Plan(lead, "special", keyword: "放射源").Code()).ShouldBe("oversight-empty");
        var round = $"/api/oversights/{(await Plan(lead, "full").Done()).Id()}";
        (await other.GetAsync(round).Code()).ShouldBe("not-found");
        (await lead.Take(round, "draw", new { value = "04 11" }).Code()).ShouldBe("round-value-unknown");
        story.Day(11, 12);
        (await head.Take(round, "draw", new { value = "04 11" }).Code()).ShouldBe("oversight-own-agency");
        await lead.Take(round, "draw", new { value = "04　11" }).Done();
        DrawFile.Read(await head.GetStringAsync($"{round}/file")).Check().ShouldBe(new(true, true, 2, 2, 2));
        var samples = await lead.Read($"{round}/samples");
        samples.Each("samples", "kind").ShouldBe(["case", "inspection"]);
        var (ofCase, ofRecord) = (samples.Each("samples", "id")[0], samples.Each("samples", "id")[1]);
        (await lead.Take(round, "name-sample", new { number = samples.Each("samples", "number")[0] }).Code()).ShouldBe("oversight-sample-twice");

        // The leader decided this case: on the team, he still does not examine it.
        (await story.Leader.Take(round, "examine", new { sampleId = ofRecord }).Code()).ShouldBe("oversight-not-member");
        await lead.Take(round, "add-member", new { memberId = story.LeaderId }).Done();
        (await story.Leader.Take(round, "examine", new { sampleId = ofCase }).Code()).ShouldBe("oversight-own-work");
        foreach (var sampleId in new[] { ofCase, null })
            await Find(member, round, sampleId).Done();
        var opinion = new { opinion = "总体规范。", mendBy = "2026-11-30" };
        (await lead.Take(round, "conclude", opinion).Code()).ShouldBe("oversight-unexamined");
        await member.Take(round, "examine", new { sampleId = ofRecord }).Done();
        (await lead.Take(round, "conclude", new { opinion = "总体规范。" }).Code()).ShouldBe("oversight-mend-by");
        await lead.Take(round, "conclude", opinion).Done();
        await story.Leader.Take(round, "send-back", new { reason = "评价再具体些" }).Done();
        await lead.Take(round, "conclude", opinion).Done();
        await ShutOutHead(true);
        (await story.Leader.Take(round, "issue").Code()).ShouldBe("oversight-no-head");
        await ShutOutHead(false);
        await story.Leader.Take(round, "issue").Done();
        var paper = await head.GetStringAsync($"/api/papers/{(await head.Read(round)).Each("papers", "id").Single()}");
        foreach (
            var words in new[]
            {
                "演环稽〔2026〕1号",
                "演示市生态环境局商州分局：",
                "案件1件、现场检查1件，其中随机抽取2件",
                "（二）执法程序方面",
                "2026年11月30日前",
            }
        )
            paper.ShouldContain(words);

        var ids = (await lead.Read($"{round}/samples")).Each("findings", "id");
        var (first, second) = ($"/api/oversight-findings/{ids[0]}", $"/api/oversight-findings/{ids[1]}");
        ids.ShouldBeSubsetOf(await head.Box("todo"));
        await head.Take(second, "contest", new { reason = "当天有两人在场，有录像" }).Done();
        await lead.Take(second, "drop", new { reason = "申辩成立" }).Done();
        (await Assign(lead, story.OfficerId, "2026-11-20").Code()).ShouldBe("oversight-other-agency");
        (await Assign(head, memberId, "2026-11-20").Code()).ShouldBe("oversight-owner");
        (await Assign(head, story.OfficerId, "2026-12-01").Code()).ShouldBe("oversight-due");
        await Assign(head, story.OfficerId, "2026-11-20").Done();

        story.Day(11, 21);
        await Remind();
        await Remind();
        (await lead.Read(first)).Each("steps", "title").Count(title => title.Contains("已催办", StringComparison.Ordinal)).ShouldBe(1);
        foreach (var reminded in new[] { story.Officer, head, lead })
            (await reminded.Box("urged")).ShouldContain(ids[0]);
        var share = (await lead.Read("/api/oversight-findings/spread")).GetProperty("byAgency").EnumerateArray().Single();
        foreach (var (name, count) in new[] { ("upheld", 1), ("accepted", 0), ("late", 1) })
        {
            share.GetProperty(name).GetProperty("value").GetInt32().ShouldBe(count);
            (await lead.Read($"/api{share.GetProperty(name).Text("path")}")).GetProperty("total").GetInt32().ShouldBe(count);
        }

        (await story.Second.Take(first, "report", new { report = "已改" }).Code()).ShouldBe("oversight-not-owner");
        await story.Officer.Take(first, "report", new { report = "已改" }).Done();
        (await head.Take(first, "accept", new { reason = "合格" }).Code()).ShouldBe("oversight-own-agency");
        (await story.Reviewer.Take(first, "accept", new { reason = "合格" }).Code()).ShouldBe("oversight-own-work");
        await lead.Take(first, "send-back", new { reason = "缺少证明", mendBy = "2026-12-10" }).Done();
        (await head.Box("urged")).ShouldNotContain(ids[0]);
        await head.Take(first, "report", new { report = "补充证明" }).Done();
        await lead.Take(first, "accept", new { reason = "合格" }).Done();
        (await lead.Read(round)).GetProperty("thing").Text("state").ShouldBe("closed");

        // Directed: files are named, however their brackets are typed, and what is sealed is not found.
        var directed = $"/api/oversights/{(await Plan(lead, "directed").Done()).Id()}";
        var typed = samples.Each("samples", "number").ConvertAll(number => number.Replace('〔', '[').Replace('〕', ']'));
        await lead.Take(directed, "name-sample", new { number = typed[1] }).Done();
        var overtaken = $"/api/oversights/{(await Plan(lead, "directed").Done()).Id()}";
        await lead.Take(overtaken, "name-sample", new { number = typed[0] }).Done();
        await Find(lead, overtaken, (await lead.Read($"{overtaken}/samples")).Each("samples", "id").Single()).Done();
        await lead.Take(overtaken, "conclude", opinion).Done();
        await QualityStory.Meanwhile<MattersDb>(story, db => db.AddAsync(
                    new CaseSeal
                    {
                        CaseId = story.Case,
                        ObjectId = story.Case,
                        Readers = $"|{leadId}|{story.LeaderId}|",
                    }
                )
                .AsTask());
        (await lead.Take(directed, "name-sample", new { number = typed[0] }).Code()).ShouldBe("oversight-sample-unknown");
        (await head.Read($"{round}/samples")).Each("samples", "kind").ShouldBe(["inspection"]);
        (await head.GetAsync(first).Code()).ShouldBe("not-found");
        (await head.GetStringAsync(round)).ShouldNotContain(samples.Each("samples", "number")[0]);
        // The paper would tell the agency of a case that was sealed after it was examined, whether its signer reads that case or not.
        using var outsider = await host.As(Role.BureauLeader);
        foreach (var signer in new[] { story.Leader, outsider })
            (await signer.Take(overtaken, "issue").Code()).ShouldBe("oversight-sealed");
        await Find(lead, directed, null).Done();
        await lead.Take(directed, "void", new { reason = "并入省厅的稽查" }).Done();
        (await lead.Read($"{directed}/samples")).Each("findings", "state").ShouldBe(["dropped"]);

        Task<HttpResponseMessage> Assign(HttpClient who, string ownerId, string dueOn) =>
            who.Take(
                first,
                "assign",
                new
                {
                    ownerId,
                    measures = "组织学习",
                    dueOn,
                }
            );
    }

    private static Task<HttpResponseMessage> Find(HttpClient who, string round, string? sampleId) =>
        who.Take(
            round,
            "find",
            new
            {
                sampleId,
                sort = "procedure",
                facts = "只有一人在场",
                basis = "行政处罚法第四十二条",
                demand = "两人到场",
            }
        );

    private Task<HttpResponseMessage> Plan(HttpClient who, string kind, string? with = null, string? keyword = null) =>
        who.PostAsJsonAsync(
            "/api/oversights",
            new
            {
                kind,
                organisationId = branch,
                subject = "检查和处罚是否规范",
                periodFrom = "2026-09-01",
                periodTo = "2026-10-31",
                memberId = with ?? memberId,
                finishBy = "2026-12-20",
                keyword,
                cases = 5,
                inspections = 5,
                valueName = "第2026130期双色球开奖号码",
                valueOn = "2026-11-12",
            }
        );

    private Task<int> ShutOutHead(bool disabled) =>
        host.InScope(all =>
            all.GetRequiredService<SignInDb>()
                .Accounts.Where(account => account.PersonId == headId)
                .ExecuteUpdateAsync(set => set.SetProperty(account => account.Disabled, disabled))
        );

    private Task<int> Remind() =>
        host.InScope(async all =>
        {
            await all.GetRequiredService<WatchFindings>().Run(default);
            return 0;
        });

    // The officers of the story are of a branch; the bureau has two more people.
    private Task<string> Organise(CaseStory story) =>
        host.InScope(async all =>
        {
            var db = all.GetRequiredService<RegistryDb>();
            var bureau = (await db.Organisations.SingleAsync()).Id;
            db.Add(
                new Organisation
                {
                    Id = branch,
                    Division = CaseStory.County,
                    Kind = OrganisationKind.Branch,
                    Name = "演示市生态环境局商州分局",
                    ShortName = "商州分局",
                    DocumentPrefix = "演环(商州)",
                }
            );
            foreach (var id in new[] { leadId, memberId })
                db.Add(
                    new Person
                    {
                        Id = id,
                        Division = "611000",
                        OrganisationId = bureau,
                        Name = "稽查员",
                        JobTitle = "科员",
                    }
                );
            await db.Commit(new AuditRecord("test.seed", "test", branch, "测试数据"), default);
            await db
                .People.Where(each => each.Id == story.OfficerId || each.Id == story.SecondId)
                .ExecuteUpdateAsync(set => set.SetProperty(each => each.OrganisationId, branch));
            return bureau;
        });
}

[Trait("run", "quick")]
public sealed class OversightOnSqlite(SqliteHost host) : OversightTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class OversightOnPostgres(PostgresHost host) : OversightTests(host), IClassFixture<PostgresHost>;
