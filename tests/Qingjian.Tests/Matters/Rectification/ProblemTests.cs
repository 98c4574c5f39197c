using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Matters.Rectification;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters.Corrections;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Rectification;

/// <summary>问题清单: pressed step by step when it is late, closed by another person, and looked at again.</summary>
[Drives(
    typeof(ListProblem),
    typeof(AssignProblem),
    typeof(ReportMending),
    typeof(AnswerProblem),
    typeof(RecordTalk),
    typeof(CloseProblem),
    typeof(ReturnProblem),
    typeof(UrgeProblem),
    typeof(SummonProblem),
    typeof(HandOverProblem),
    typeof(LookBack),
    typeof(EndLookBack),
    typeof(ProposeStep),
    typeof(WatchProblems)
)]
public abstract class ProblemTests(HostFixture host)
{
    [Fact]
    public async Task What_an_inspection_found_is_pressed_mended_closed_and_looked_at_again()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        using var wang = await scene.Officer(scene.Wang, "王执法");
        using var firm = await host.As(Role.Enterprise, "611002", scene.EnterpriseId);

        var clue = await scene.ClueFromExceedance(lead);
        await Inspect(scene, lead, wang, await scene.TaskFor(lead, clue.Id()), found: true);
        var problem = (await lead.GetAsync("/api/problems?state=listed").Done())
            .GetProperty("items")
            .EnumerateArray()
            .Single(each => each.Text("enterpriseId") == scene.EnterpriseId);
        problem.GetProperty("beforeIds").GetArrayLength().ShouldBe(1, "of the two photos, that of the officers shows no problem");
        var at = $"/api/problems/{problem.Id()}";
        await lead.Registers("秦岭水泥");
        await lead.Registers("演示市纪委监委");
        (await Assign(lead, at, "2026-11-01").Refused()).Problem.Text("code").ShouldBe("problem-due");
        await Assign(lead, at, "2026-11-25", problem.Text("target")).Done();
        (await firm.GetStringAsync("/api/inbox?box=todo")).ShouldContain(problem.Id());

        // Late: each step is proposed, and has its paper only once a person has signed.
        (string Day, string Proposal, string Act, object Draft)[] steps =
        [
            ("2026-11-26", "督办", "urge", new { demand = "立即整改" }),
            (
                "2026-12-05",
                "约谈",
                "summon",
                new
                {
                    at = "2026-12-05T15:00:00+08:00",
                    place = "三楼会议室",
                    topic = "说明原因",
                }
            ),
            (
                "2026-12-15",
                "移交",
                "hand-over",
                new
                {
                    to = "演示市纪委监委",
                    demand = "依规处理",
                    replyBy = "2026-12-30",
                }
            ),
        ];
        foreach (var (count, (day, proposal, act, draft)) in steps.Index())
        {
            host.Clock.SetBeijing(DateOnly.Parse(day, null).Year, DateOnly.Parse(day, null).Month, DateOnly.Parse(day, null).Day, 9);
            await Watch();
            var file = await lead.Read(at);
            (file.GetProperty("thing").Text("proposal"), file.GetProperty("papers").GetArrayLength()).ShouldBe((proposal, count + 1));
            (await lead.Box("todo")).ShouldContain(problem.Id());
            await lead.Take(at, act, draft).Done();
        }
        var letter = (await lead.Read($"/api/papers/{(await lead.Read(at)).Each("papers", "id").Last()}")).ToString();
        letter.ShouldContain("演示市纪委监委：");
        letter.ShouldContain("发出约谈通知");
        letter.ShouldNotContain("约谈记录");
        var version = (await lead.GetAsync(at).Done()).GetProperty("version").GetInt64();
        await lead.PostAsJsonAsync(
                $"{at}/talk",
                new
                {
                    version,
                    on = "2026-12-15",
                    people = "周某",
                    agreed = "一周内完成",
                    mendBy = "2026-12-22",
                }
            )
            .Done();
        (await lead.GetAsync(at).Done()).GetProperty("papers").GetArrayLength().ShouldBe(5);

        var photo = await MattersScene.Upload(firm, "整改后.png", 3);
        (
            await firm.PostAsJsonAsync(
                    $"{at}/answer",
                    new
                    {
                        version = version + 1,
                        mending = "已恢复",
                        afterIds = Array.Empty<string>(),
                    }
                )
                .Refused()
        ).Status.ShouldBe(422);
        await firm.PostAsJsonAsync(
                $"{at}/answer",
                new
                {
                    version = version + 1,
                    mending = "已恢复",
                    afterIds = new[] { photo },
                }
            )
            .Done();
        (await lead.Take(at, "return", new { reason = "只改了一部分", mendBy = "2026-12-01" }).Code()).ShouldBe("problem-due");
        await lead.PostAsJsonAsync($"{at}/return", new ReturnProblem.Request(version + 2, "只改了一部分", "补齐台账", new DateOnly(2026, 12, 28))).Done();
        var returned = (await lead.Read(at)).GetProperty("thing");
        (returned.Text("demand"), returned.Text("mendBy")).ShouldBe(("补齐台账", "2026-12-28"));
        await lead.PostAsJsonAsync(
                $"{at}/report",
                new
                {
                    version = version + 3,
                    mending = "现场核实已恢复",
                    afterIds = new[] { photo },
                }
            )
            .Done();
        (await lead.PostAsJsonAsync($"{at}/close", new { version = version + 4, opinion = "属实" }).Refused()).Problem.Text("code").ShouldBe("problem-own");
        (await lead.Take(at, "return", new { reason = "还要几天", mendBy = "2026-12-31" }).Code()).ShouldBe("problem-own");
        using var leader = await host.As(Role.BureauLeader, "611000");
        await leader.PostAsJsonAsync($"{at}/close", new { version = version + 4, opinion = "属实" }).Done();
        (await lead.GetAsync("/api/problems/standing").Done())
            .EnumerateArray()
            .Single(line => line.Text("owner") == problem.Text("target"))
            .GetProperty("closed")
            .GetInt32()
            .ShouldBe(1);

        // It is looked at again; what came back is on the list once more, and no visit is counted.
        await host.InScope(async services =>
        {
            var db = services.GetRequiredService<Qingjian.Matters.MattersDb>();
            (await db.FindAsync<Problem>(problem.Id()))!.RecheckOn = new(2026, 12, 20);
            await db.Commit(new("test.sample", "problem", problem.Id(), "抽中回头看"), default);
            return true;
        });
        // Not on a Sunday: nobody would dispatch it in time.
        host.Clock.SetBeijing(2026, 12, 20, 1);
        await Watch();
        (await lead.GetAsync(at).Done()).GetProperty("thing").GetProperty("recheckTaskId").GetString().ShouldBeNull();
        host.Clock.SetBeijing(2026, 12, 21, 9);
        await Watch();
        var task = (await lead.GetAsync(at).Done()).GetProperty("thing").Text("recheckTaskId");
        await Inspect(scene, lead, wang, task, found: true, triaged: true);
        (await lead.GetAsync(at).Done()).GetProperty("thing").GetProperty("recurred").GetBoolean().ShouldBeTrue();
        (await lead.GetAsync("/api/problems?state=listed").Done())
            .GetProperty("items")
            .EnumerateArray()
            .ShouldContain(each => each.Text("recurrenceOf") == problem.Id());
        (await lead.GetAsync("/api/visits?year=2026").Done())
            .GetProperty("items")
            .EnumerateArray()
            .Single(each => each.Text("enterpriseId") == scene.EnterpriseId)
            .GetProperty("made")
            .GetInt32()
            .ShouldBe(0);
    }

    [Fact]
    public async Task A_problem_without_an_enterprise_is_listed_with_its_place()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        await MattersScene.Set(host);
        using var lead = await host.As(Role.EnforcementLead, "611000");
        var body = new
        {
            source = "media",
            matter = "裸土未覆盖",
            target = "城东工地",
            division = "610100",
        };
        (await lead.PostAsJsonAsync("/api/problems", body).Refused()).Problem.Text("code").ShouldBe("problem-division");
        var id = (
            await lead.PostAsJsonAsync(
                    "/api/problems",
                    new
                    {
                        body.source,
                        body.matter,
                        body.target,
                        division = "611002",
                    }
                )
                .Done()
        ).Id();
        await lead.PostAsJsonAsync($"/api/problems/{id}/withdraw", new { version = 1, reason = "重复登记" }).Done();
    }

    [Fact]
    public async Task An_enterprise_downloads_the_paper_addressed_to_it_and_no_other_enterprise_does()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        var (scene, neighbour) = (await MattersScene.Set(host), await MattersScene.Set(host));
        using var lead = await host.As(Role.EnforcementLead, "611002");
        using var firm = await host.As(Role.Enterprise, "611002", scene.EnterpriseId);
        using var other = await host.As(Role.Enterprise, "611002", neighbour.EnterpriseId);
        var at =
            $"/api/problems/{(await lead.PostAsJsonAsync("/api/problems", new { source = "superior", matter = "料场未封闭", enterpriseId = scene.EnterpriseId }).Done()).Id()}";
        await lead.Registers("水泥厂");
        await lead.Take(
                at,
                "assign",
                new
                {
                    owner = "水泥厂",
                    demand = "封闭料场",
                    mendBy = "2026-12-01",
                }
            )
            .Done();

        var paper = (await firm.GetAsync($"{at}/papers").Done()).EnumerateArray().ShouldHaveSingleItem().Id();
        (await firm.GetAsync($"{at}/papers/{paper}")).Content.Headers.ContentType!.MediaType!.ShouldContain("wordprocessingml");
        (await other.GetAsync($"{at}/papers/{paper}")).StatusCode.ShouldBe(HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task Problems_that_are_handed_out_together_each_get_their_own_demand()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        (string Matter, string Demand)[] problems =
        [
            ("料场未封闭。", "针对“料场未封闭”的问题，按期完成整改，并提交整改前后的照片。"),
            ("危废间没有标识。台账缺三个月。", "针对“危废间没有标识”等所列全部问题，按期完成整改，并提交整改前后的照片。"),
        ];
        var drafts = new Dictionary<string, string>();
        foreach (var (matter, demand) in problems)
        {
            var id = (
                await lead.PostAsJsonAsync(
                        "/api/problems",
                        new
                        {
                            source = "superior",
                            matter,
                            enterpriseId = scene.EnterpriseId,
                        }
                    )
                    .Done()
            ).Id();
            (await lead.Read($"/api/problems/{id}")).GetProperty("thing").Text("draftDemand").ShouldBe(demand);
            drafts[id] = demand;
        }

        var entities = drafts.Keys.Select(id => new { id, version = 1 });
        await lead.PostAsJsonAsync(
                "/api/many/take",
                new
                {
                    type = "problem",
                    act = "assign",
                    things = entities,
                    body = new { mendBy = "2026-12-01" },
                }
            )
            .Done();

        foreach (var (id, demand) in drafts)
        {
            var file = await lead.Read($"/api/problems/{id}");
            file.GetProperty("thing").Text("demand").ShouldBe(demand);
            (await lead.Read($"/api/papers/{file.Each("papers", "id").Single()}")).ToString().ShouldContain("并提交整改前后的照片");
        }

        using var leader = await host.As(Role.BureauLeader);
        var asked = await lead.Correct(drafts.Keys.First(), ("matter", "煤场未封闭。")).Done();
        await leader.Take($"/api/corrections/{asked.Id()}", "approve").Done();
        (await lead.Read($"/api/problems/{drafts.Keys.First()}")).GetProperty("thing").Text("demand").ShouldStartWith("针对“煤场未封闭”");
    }

    private async Task Inspect(MattersScene scene, HttpClient lead, HttpClient wang, string task, bool found, bool triaged = false)
    {
        if (triaged)
        {
            await MattersScene.Post(
                lead,
                $"/api/tasks/{task}/dispatch",
                new
                {
                    version = await MattersScene.TaskVersion(lead, task),
                    lead = scene.Wang,
                    second = scene.Li,
                }
            );
            await MattersScene.Post(wang, $"/api/tasks/{task}/accept", new { version = await MattersScene.TaskVersion(wang, task) });
        }
        else
            await scene.Accepted(lead, wang, task);
        var record = await scene.Arrived(wang, task);
        await MattersScene.Post(
            wang,
            $"/api/inspections/{record}/photos",
            new
            {
                fileId = await MattersScene.Upload(wang, "亮证.png", 5),
                subject = "两名检查人出示执法证件",
                proves = "两名执法人员到场并亮证",
                takenAt = host.Clock.GetUtcNow(),
            }
        );
        await scene.Filled(wang, record, found);
        (await scene.Seal(wang, record)).StatusCode.ShouldBe(HttpStatusCode.OK);
    }

    private static Task<HttpResponseMessage> Assign(HttpClient who, string at, string mendBy, string owner = "秦岭水泥") =>
        who.PostAsJsonAsync(
            $"{at}/assign",
            new
            {
                version = 1,
                owner,
                demand = "恢复脱硫设施运行",
                mendBy,
            }
        );

    private Task<bool> Watch() =>
        host.InScope(async services =>
        {
            await services.GetRequiredService<WatchProblems>().Run(default);
            return true;
        });
}

[Trait("run", "full")]
public sealed class ProblemOnSqlite(SqliteHost host) : ProblemTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class ProblemOnPostgres(PostgresHost host) : ProblemTests(host), IClassFixture<PostgresHost>;
