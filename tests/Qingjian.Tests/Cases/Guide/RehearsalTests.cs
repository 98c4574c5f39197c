using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases.Guide;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Guide;
using Qingjian.Registry;
using Qingjian.Registry.Contract;
using Qingjian.Registry.People;
using Qingjian.Tests.Cases.Ordinary;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Cases.Guide;

[Drives(typeof(BeginRehearsal), typeof(PassRehearsalStage))]
public abstract class RehearsalTests(HostFixture host)
{
    private Task<int> Change(Func<RegistryDb, Organisation, Task> change) =>
        host.InScope(async all =>
        {
            var db = all.GetRequiredService<RegistryDb>();
            await change(db, await db.Organisations.SingleAsync());
            await db.Commit(new AuditRecord("test.seed", "test", "registry", "测试数据"), default);
            return 0;
        });

    [Fact]
    public async Task A_rehearsal_goes_through_five_inboxes_stops_where_a_case_would_and_takes_no_number()
    {
        var story = await CaseStory.Begin(host);
        string headId = NewId.Make(),
            legalId = NewId.Make(),
            bureau = "";
        await Change(
            (db, office) =>
            {
                bureau = office.Id;
                db.Add(
                    new Person
                    {
                        Id = headId,
                        Division = "611000",
                        OrganisationId = office.Id,
                        Name = "周海峰",
                        JobTitle = "大队长",
                    }
                );
                db.Add(
                    new Person
                    {
                        Id = legalId,
                        Division = "611000",
                        OrganisationId = office.Id,
                        Name = "林书瑶",
                        JobTitle = "科员",
                        LegalStanding = LegalStanding.Certified,
                        LegalProof = "A20190001",
                    }
                );
                db.Add(new OpeningMark { BegunAt = db.Now });
                return Task.CompletedTask;
            }
        );
        using var keeper = await host.As(Role.SecurityAdministrator);
        using var head = await host.As(Role.EnforcementLead, name: "周海峰", personId: headId, organisationId: bureau);
        using var reviewer = await host.As(Role.CaseReviewer, name: "周海峰", personId: headId, organisationId: bureau);
        using var legal = await host.As(Role.LegalReviewer, name: "林书瑶", personId: legalId, organisationId: bureau);
        foreach (var digest in (await legal.Read("/api/rules?state=waiting&size=200")).Each("items", "digest"))
            await legal.PostAsJsonAsync($"/api/rules/{digest}/confirm", new { source = "公布的文本", note = "逐项核对" }).Done();

        Task<HttpResponseMessage> Begin(string division = CaseStory.County) => keeper.PostAsJsonAsync("/api/rehearsals", new { division });
        (await Begin("640104").Code()).ShouldBe("rehearsal-division");
        var first = (await Begin().Done()).Id();
        (await Begin().Code()).ShouldBe("rehearsal-open");
        await keeper.Take($"/api/rehearsals/{first}", "abandon", new { reason = "选错了区县" }).Done();
        var id = (await Begin().Done()).Id();
        var path = $"/api/rehearsals/{id}";
        async Task Pass(HttpClient who, string act)
        {
            (await who.Box("todo")).ShouldContain(id, act);
            await who.Take(path, act).Done();
        }

        await Pass(head, "dispatch");
        using var uncertified = await host.As(Role.EnforcementOfficer, personId: story.DeputyId);
        (await uncertified.Take(path, "inspect").Refused()).Problem.Text("title").ShouldContain("执法证");
        await Pass(story.Officer, "inspect");
        await Pass(head, "endorse");
        await Pass(story.Leader, "approve-filing");
        (await story.Officer.Take(path, "investigate").Code()).ShouldBe("two-officers");
        await Pass(story.Second, "investigate");
        await Pass(reviewer, "review");
        await host.InScope(all =>
            all.GetRequiredService<RegistryDb>().Organisations.ExecuteUpdateAsync(set => set.SetProperty(each => each.ReviewBody, (string?)null))
        );
        var (_, stopped) = await story.Officer.Take(path, "notify").Refused();
        stopped.Text("path").ShouldEndWith("field=reviewBody");
        await story.CompleteAgency();
        await Pass(story.Officer, "notify");
        using var twice = await host.As(Role.LegalReviewer, name: "周海峰", personId: headId);
        (await twice.Take(path, "legal-review").Code()).ShouldBe("same-person");
        await Pass(legal, "legal-review");
        await Pass(story.Leader, "decide");
        (await keeper.Box("todo")).ShouldContain("opening");
        await Pass(head, "publish");

        (await keeper.Read("/api/opening")).GetProperty("rehearsed").GetBoolean().ShouldBeTrue();
        (await keeper.Box("todo")).ShouldNotContain("opening");
        (await legal.Read("/api/paper-numbers")).GetProperty("total").GetInt32().ShouldBe(0);
        (await legal.Read("/api/cases")).GetProperty("total").GetInt32().ShouldBe(0);
    }
}

[Trait("run", "quick")]
public sealed class RehearsalOnSqlite(SqliteHost host) : RehearsalTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class RehearsalOnPostgres(PostgresHost host) : RehearsalTests(host), IClassFixture<PostgresHost>;
