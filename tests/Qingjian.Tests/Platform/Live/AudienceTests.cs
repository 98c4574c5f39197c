using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Messaging.Live;
using Qingjian.Registry.People.SignIn;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Shouldly;
using Xunit;
using Clue = Qingjian.Matters.Inquiry.Clues.Clue;
using MattersDb = Qingjian.Matters.MattersDb;

namespace Qingjian.Tests.Platform.Live;

/// <summary>Who hears of a change, and what he then finds in his inbox while answers are shared.</summary>
[Trait("run", "full")]
public sealed class AudienceTests(AudienceTests.Crowded host) : IClassFixture<AudienceTests.Crowded>
{
    private const string Own = "611002",
        Other = "611021";

    public sealed class Crowded() : HostFixture(StorageKind.Embedded)
    {
        protected override IEnumerable<KeyValuePair<string, string?>> Settings => [new(AnswerSharing.Setting, "0")];
    }

    [Fact]
    public async Task A_clue_is_told_to_its_area_and_rings_only_where_an_inbox_changes()
    {
        var scene = await MattersScene.Set(host);
        using var author = await host.As(Role.EnforcementOfficer, Own, personId: "author");
        using var deputising = await host.As(Role.EnforcementLead, Own, personId: "deputy");
        using OpenPage head = await Page(Role.EnforcementLead, "611000"),
            officer = await Page(Role.EnforcementOfficer, Own),
            handler = await Page(Role.EnforcementOfficer, Own, "author"),
            neighbour = await Page(Role.EnforcementLead, Other),
            deputy = await Page(Role.EnforcementOfficer, Other, "deputy"),
            police = await Page(Role.Police, Own),
            firm = await OpenPage.Of(host.As(Role.Enterprise, Own, scene.EnterpriseId)),
            otherFirm = await OpenPage.Of(host.As(Role.Enterprise, Other, "another"));
        var clue = await Register(author, scene);
        // The firm cannot tell that it is meant.
        (await Heard(clue, head, officer, handler, neighbour, deputy, police, firm, otherFirm)).ShouldBe([
            "clues+id inbox",
            "clues+id",
            "clues+id inbox",
            "",
            "clues inbox",
            "clues",
            "clues",
            "clues",
        ]);

        await Change(clue, (db, row) => db.Entry(row).Property(each => each.Division).CurrentValue = Other);
        (await Heard(clue, head, officer, neighbour)).ShouldBe(["clues+id inbox", "clues", "clues+id inbox"]);

        await Change(clue, (db, _) => db.Add(Seal(clue, "somebody")));
        (await Heard(clue, head, officer, neighbour)).ShouldBe(["clues inbox", "", "clues inbox"]);
    }

    [Fact]
    public async Task A_visit_is_named_once_its_crew_has_arrived()
    {
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        using var wang = await scene.Officer(scene.Wang, "王");
        var clue = await Register(lead, scene);
        var task = await scene.TaskFor(lead, clue);
        using OpenPage partner = await Page(Role.EnforcementOfficer, "611000", scene.Li),
            officer = await Page(Role.EnforcementOfficer, Own);
        await Heard(task, partner, officer);
        await scene.Accepted(lead, wang, task);
        (await Heard(task, partner, officer)).ShouldBe(["tasks inbox", "tasks"]);
        await scene.Arrived(wang, task);
        (await officer.Until("tasks"))["tasks"].ShouldBe([task, clue, scene.EnterpriseId], ignoreOrder: true);
    }

    [Fact]
    public async Task A_stream_that_outlasts_its_session_is_told_no_ids()
    {
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        using var page = await Page(Role.EnforcementOfficer, Own, "signed-out");
        await host.InScope(services =>
        {
            var db = services.GetRequiredService<SignInDb>();
            return db.Sessions.Where(session => db.Posts.Any(post => post.Id == session.PostId && post.PersonId == "signed-out")).ExecuteDeleteAsync();
        });
        host.Services.GetRequiredService<LiveSignals>().Raise("people");
        var clue = await Register(lead, scene);
        for (var tries = 0; await Heard(clue, page) is not ["clues"]; tries++)
        {
            tries.ShouldBeLessThan(100);
            await Change(clue, (_, _) => { });
        }
    }

    [Fact]
    public async Task The_inbox_in_memory_answers_as_the_database_does()
    {
        var scene = await MattersScene.Set(host);
        using HttpClient lead = await scene.Lead(),
            wang = await scene.Officer(scene.Wang, "王"),
            officer = await host.As(Role.EnforcementOfficer, Own),
            neighbour = await host.As(Role.EnforcementLead, Other);
        var (first, second, third) = (await Register(officer, scene), await Register(officer, scene), await Register(officer, scene));
        await Compare();
        var task = await scene.TaskFor(lead, first);
        await scene.Accepted(lead, wang, task);
        await Change(second, (db, _) => db.Add(Seal(second, scene.Wang)));
        (await host.ReadAsPage(officer, "/api/workbench/team")).ShouldNotContain(task);
        using (var chief = await host.As(Role.EnforcementLead, name: "只看工作台"))
            (await host.ReadAsPage(chief, "/api/workbench/team")).ShouldContain(task);
        var looks = await host.InScope(services => Qingjian.Platform.Core.Audit.VisitLooks.ListLooks(services.GetRequiredService<PlatformDb>(), task, default));
        looks.ShouldContain(look => look.Name == "只看工作台");
        await Compare();
        await host.InScope(services =>
            services
                .GetRequiredService<PlatformDb>()
                .Database.ExecuteSqlAsync($"UPDATE platform_turn SET division = {Other}, due_at = 1, shows_from = 1 WHERE object_id = {third}")
        );
        await Compare();
        (await neighbour.Read("/api/inbox/open")).GetProperty("overdue").GetInt32().ShouldBe(1);

        async Task Compare()
        {
            const string paths = "inbox inbox?box=urged inbox?box=overdue inbox?box=waiting inbox?kind=任务 inbox/open inbox/counts?whole=true workbench/team";
            foreach (var who in new[] { lead, wang, officer, neighbour })
            foreach (var path in paths.Split(' '))
                (await host.ReadAsPage(who, $"/api/{path}")).ShouldBe(await who.GetStringAsync($"/api/{path}"), path);
        }
    }

    private static CaseSeal Seal(string thing, string reader) =>
        new()
        {
            CaseId = thing,
            ObjectId = thing,
            Readers = NameList.Of([reader]),
        };

    private Task<OpenPage> Page(Role role, string area, string? person = null)
    {
        // In a slow run a heartbeat would ring the inbox.
        host.Services.GetRequiredService<LiveConnections>().HeartbeatEvery = Timeout.InfiniteTimeSpan;
        return OpenPage.Of(host.As(role, area, personId: person));
    }

    private async Task<string> Register(HttpClient who, MattersScene scene)
    {
        var clue = new
        {
            sourceCode = "other",
            foundAt = host.Clock.GetUtcNow(),
            enterpriseId = scene.EnterpriseId,
            element = "air",
            content = "料场未覆盖。",
        };
        return (await who.PostAsJsonAsync("/api/clues", clue).Done()).Id();
    }

    private Task<bool> Change(string clue, Action<MattersDb, Clue> change, string[]? topics = null) =>
        host.InScope(async services =>
        {
            var db = services.GetRequiredService<MattersDb>();
            var found = await db.Clues.FirstAsync(row => row.Id == clue || row.TaskId == clue);
            change(db, found);
            await db.Commit(new AuditRecord("clue.test", "clue", found.Id, "测试"), default);
            services.GetRequiredService<LiveSignals>().RaiseFor(db, topics ?? ["clues", "inbox"]);
            return true;
        });

    // Changes are told in their order, so one that all hear ends what each has to read.
    private async Task<string[]> Heard(string thing, params OpenPage[] pages)
    {
        string[] topics = ["clues", "tasks", "inbox"];
        await Change(thing, (_, _) => { }, ["library"]);
        return
        [
            .. from heard in await Task.WhenAll(pages.Select(page => page.Until("library")))
            select string.Join(
                ' ',
                topics
                    .Where(heard.ContainsKey)
                    .Select(topic =>
                        heard[topic] is [] ? topic
                        : heard[topic].Contains(thing) ? $"{topic}+id"
                        : $"{topic}+other"
                    )
            ),
        ];
    }
}
