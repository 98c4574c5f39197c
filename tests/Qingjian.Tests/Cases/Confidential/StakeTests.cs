using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases.Confidential;
using Qingjian.Cases.Discretion;
using Qingjian.Cases.Discretion.SimilarCases;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Judgement.Discretion;
using Qingjian.Matters;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry.Contract;
using Qingjian.Registry.People.SignIn;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Cases.Transfers;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Confidential;

/// <summary>A second post does not put a person over his own matter, a seal does not outlive its head, and a figure does not depend on its reader.</summary>
[Drives(typeof(TakeOverSpecialCase))]
public abstract class StakeTests(HostFixture host)
{
    private const string Leaderless = "/api/leaderless-cases";
    private static readonly object Why = new { reason = "办案需要" };

    [Fact]
    public async Task An_investigator_with_a_heads_post_neither_seals_his_case_nor_chooses_who_sees_it()
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        using var acting = await host.As(Role.BureauLeader, personId: story.OfficerId);
        await story.Refused(acting, "begin-special", Team(true), "own-case");
        var special = await story.Begins("begin-special", Team(false), acting);
        await acting.MayNot(special, "seal", Why, "own-case");
        await story.Leader.Does(special, "seal", Why);
        await acting.MayNot(special, "remove-member", new { personId = story.LeaderId, reason = "不需要" }, "own-case");
        await acting.MayNot(special, "add-member", new { personId = story.DeputyId, part = "协助" }, "own-case");
        await acting.MayNot(special, "unseal", Why, "own-case");
    }

    [Theory]
    [InlineData("runs out")]
    [InlineData("leaves")]
    [InlineData("is disabled")]
    [InlineData("is moved")]
    public async Task When_the_head_of_a_sealed_case_is_gone_the_director_is_told_and_enters_with_a_reason(string how)
    {
        var story = await CaseStory.Begin(host);
        await story.ToInvestigation();
        using var deputy = await host.As(Role.BureauLeader, personId: story.DeputyId);
        using var investigator = await host.As(Role.BureauLeader, personId: story.OfficerId);
        using var neighbour = await host.As(Role.BureauLeader, "611021");
        await story.Try(deputy, "begin-special", Team(true)).Done();
        var id = (await deputy.Read("/api/special-cases")).GetProperty("items").EnumerateArray().Single(each => each.Text("caseId") == story.Case).Id();
        var special = $"/api/special-cases/{id}";
        Task<HttpResponseMessage> Enter(HttpClient who, string reason = "原负责人不在任") =>
            who.PostAsJsonAsync($"{Leaderless}/{id}/take-over", new { reason });
        (await story.Leader.Box("todo")).ShouldNotContain(id);
        (await Enter(story.Leader).Code()).ShouldBe("not-found");

        await host.InScope(all =>
        {
            var db = all.GetRequiredService<SignInDb>();
            var (posts, past) = (db.Posts.Where(post => post.PersonId == story.DeputyId), db.Today.AddDays(-1));
            return how switch
            {
                "runs out" => posts.ExecuteUpdateAsync(set => set.SetProperty(post => post.Until, past)),
                "leaves" => db.Tenures.Where(person => person.Id == story.DeputyId).ExecuteUpdateAsync(set => set.SetProperty(person => person.LeftOn, past)),
                "is moved" => posts.ExecuteUpdateAsync(set => set.SetProperty(post => post.Division, "611021")),
                _ => db.Accounts.Where(each => each.PersonId == story.DeputyId).ExecuteUpdateAsync(set => set.SetProperty(each => each.Disabled, true)),
            };
        });
        (await story.Leader.Box("todo")).ShouldContain(id);
        var listed = await story.Leader.Said(Leaderless);
        listed.ShouldContain(id);
        listed.ShouldNotContain("丹江");
        (await story.Leader.Status($"/api/cases/{story.Case}")).ShouldBe(404);
        (await Enter(investigator).Code()).ShouldBe("not-found");
        (await Enter(neighbour).Code()).ShouldBe("not-found");
        (await Enter(story.Leader, " ").Refused()).Status.ShouldBe(422);

        await Enter(story.Leader).Done();
        (await story.Leader.Status($"/api/cases/{story.Case}")).ShouldBe(200);
        (await story.Leader.Said(special)).ShouldContain("原负责人不在任");
        (await story.Leader.Said(Leaderless)).ShouldNotContain(id);
        (await story.Reviewer.Status($"/api/cases/{story.Case}")).ShouldBe(404);
        await story.Leader.Does(special, "unseal", Why);
    }

    [Fact]
    public async Task A_head_leaves_the_filing_limit_of_his_own_clue_to_another_head_where_there_is_one()
    {
        host.Clock.SetBeijing(2026, 11, 18);
        const string county = "620102";
        var person = NewId.Make();
        using var lead = await host.As(Role.EnforcementLead, county, personId: person);
        using var head = await host.As(Role.BureauLeader, county, personId: person);
        using var engineer = await host.Engineer(county);
        using var security = await host.As(Role.SecurityAdministrator, "620100");
        var bureau = new
        {
            name = "某市生态环境局",
            shortName = "市局",
            kind = "bureau",
            division = "620100",
            documentPrefix = "某环",
            closed = false,
            version = 0,
        };
        await security.PostAsJsonAsync("/api/organisations", bureau).Done();
        var found = new
        {
            sourceCode = "public_complaint",
            sourceSubcode = "media",
            foundAt = host.Clock.GetUtcNow(),
            enterpriseId = await engineer.NewEnterprise("冒烟的厂", county),
            element = "air",
            content = "夜间冒黑烟",
        };
        async Task<string> Clue() => $"/api/clues/{(await lead.PostAsJsonAsync("/api/clues", found).Done()).Id()}";
        var (first, second) = (await Clue(), await Clue());
        await head.Does(first, "extend-filing", Why);
        (await head.Said(first)).ShouldContain(OwnApproval.HistorySuffix);

        using var other = await host.As(Role.BureauLeader, county);
        await head.MayNot(second, "extend-filing", Why, "own-approval");
        await other.Does(second, "extend-filing", Why);
    }

    [Fact]
    public async Task A_penalty_counts_alike_for_every_reader_after_a_merger_and_a_sealed_one_only_as_an_unnamed_earlier_offence()
    {
        // The merger frees the code. If it were the usual one, the next story would take it and be the same party.
        var story = await CaseStory.Begin(host, creditCode: "91611002MA7000001X");
        await story.ToServed();
        using var engineer = await host.Engineer();
        using var city = await host.As(Role.EnforcementLead);
        using var county = await host.As(Role.EnforcementLead, "611024");
        var kept = await engineer.NewEnterprise("山阳的同一家", "611024");
        await engineer.PostAsJsonAsync($"/api/sources/{story.EnterpriseId}/merge", new { intoId = kept, reason = "营业执照为同一家" }).Done();
        var credit = $"/api/sources/{kept}/credit";
        var number = $"{(await story.Read(city))["case"]!["decision"]!["number"]}";
        (await county.Said(credit)).ShouldBe(await city.Said(credit));
        (await county.Said(credit)).ShouldContain(number);
        (await county.Said($"/api/sources/{kept}/history")).ShouldContain($"受过行政处罚：{number}");
        (await county.Status($"/api/cases/{story.Case}")).ShouldBe(404);
        var open = await Repeats();
        (open.Value, open.Sources.Single().Name).ShouldBe((2, number));
        var (there, here) = (await Like("611024"), await Like("6110"));
        (there.Compared, there.Spread).ShouldBe((here.Compared, here.Spread));
        here.Cases.ShouldContain(each => each.Name == number);
        there.Cases.ShouldNotContain(each => each.Name == number);

        await host.InScope(async all =>
        {
            var db = all.GetRequiredService<MattersDb>();
            db.Add(
                new CaseSeal
                {
                    CaseId = story.Case,
                    ObjectId = story.Case,
                    Readers = NameList.Of([story.LeaderId]),
                }
            );
            await db.Commit(new AuditRecord("test.seed", "test", "seal", "测试数据"), default);
            return true;
        });
        (await story.Leader.Said(credit)).ShouldBe(await county.Said(credit));
        (await story.Leader.Said(credit)).ShouldNotContain(number);
        (await county.Said($"/api/sources/{kept}/history")).ShouldNotContain(number);
        var hidden = await Repeats();
        (hidden.Value, hidden.Sources.Count).ShouldBe((2, 0));
        hidden.Said.ShouldEndWith("连同本次共2次（其中1次不在此列明，请向局领导核实）");
        hidden.OnPaper.ShouldEndWith("另有环境违法记录1次");
        (await Like("6110")).Compared.ShouldBe(here.Compared - 1);

        // What an officer of the new county is told when he weighs a later violation of the same enterprise.
        async Task<Known> Repeats() =>
            (await Weighing("611024", (all, later, one) => all.GetRequiredService<GatherKnown>().Gather(later, one, false, default))).Single(each =>
                each.Fact == KnownFact.Repeats
            );

        Task<LikeCases.Found> Like(string area) => Weighing(area, (all, later, one) => all.GetRequiredService<LikeCases>().FindSimilar(later, one, default));

        Task<T> Weighing<T>(string area, Func<IServiceProvider, Qingjian.Cases.Ordinary.Case, Violation, Task<T>> ask) =>
            host.InScope(async all =>
            {
                var db = all.GetRequiredService<MattersDb>();
                var later = await db.Set<Qingjian.Cases.Ordinary.Case>().AsNoTracking().SingleAsync(each => each.Id == story.Case);
                db.Entry(later).Property(each => each.Id).CurrentValue = NewId.Make();
                all.GetRequiredService<CallerContext>().Current = new("p", "某", "", "", Role.EnforcementOfficer, null, area, null, null);
                return await ask(all, later, later.Violations()[0] with { FoundOn = new(2026, 10, 20) });
            });
    }

    private static object Team(bool hidden) =>
        new
        {
            name = "丹江专案",
            aim = "查清废水去向",
            @sealed = hidden,
        };
}

[Trait("run", "full")]
public sealed class StakeOnSqlite(SqliteHost host) : StakeTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class StakeOnPostgres(PostgresHost host) : StakeTests(host), IClassFixture<PostgresHost>;
