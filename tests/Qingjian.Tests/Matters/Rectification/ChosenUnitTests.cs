using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Matters;
using Qingjian.Matters.Campaigns;
using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Matters.Rectification;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Departments;
using Qingjian.Registry.People;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Rectification;

/// <summary>Units and people come from registers: for problems, for the groups of a campaign, and for the letters of a clue.</summary>
[Drives(
    typeof(RegisterDepartment),
    typeof(EditDepartment),
    typeof(MergeDepartment),
    typeof(RestoreDepartment),
    typeof(DeclineStep),
    typeof(AskDelay),
    typeof(PleadDelay),
    typeof(GrantDelay),
    typeof(RefuseDelay),
    typeof(AddSites),
    typeof(StaffSite),
    typeof(DropSite),
    typeof(SharePoints),
    typeof(RegroupPoint),
    typeof(PledgePoint),
    typeof(ReopenPoint),
    typeof(RedirectClue),
    typeof(AmendTransfer),
    typeof(LogLetter),
    typeof(AnswerLetter)
)]
public abstract class ChosenUnitTests(HostFixture host)
{
    [Fact]
    public async Task All_spellings_of_a_branch_are_one_line_and_one_inbox()
    {
        var (scene, city) = await Begin();
        await Branch("611021", "演示市生态环境局洛南分局", "洛南分局");
        using var branch = await host.As(Role.EnforcementOfficer, "611021");
        using var firm = await host.As(Role.Enterprise, "611002", scene.EnterpriseId);
        var ids = new List<string>();
        foreach (var owner in new[] { "洛南分局", "洛南县分局", null })
            ids.Add(await Assigned(city, scene, owner));
        // A stored row may have a spelling that no register knows.
        await host.InScope(all =>
            all.GetRequiredService<MattersDb>()
                .Set<Problem>()
                .Where(row => row.Id == ids[2])
                .ExecuteUpdateAsync(set => set.SetProperty(row => row.Owner, "洛南局"))
        );

        (await branch.Box("todo")).ShouldBe(ids[..2], ignoreOrder: true);
        (await firm.Box("todo")).ShouldBe([ids[2]]);
        (await Lines(city, "洛南")).ShouldBe([("演示市生态环境局洛南分局", 2, false), ("洛南局", 1, true)]);

        await city.PostAsJsonAsync("/api/departments/spellings", new { text = "洛南局", unit = "洛南分局" }).Done();
        await Watch();
        (await Lines(city, "洛南")).ShouldBe([("演示市生态环境局洛南分局", 3, false)]);
        (await branch.Box("todo")).ShouldBe(ids, ignoreOrder: true);
        (await city.GetStringAsync("/api/problems/export?format=csv")).ShouldContain("商州区");

        await Branch("611021", "洛南县生态环境保护综合执法大队", "洛南大队", OrganisationKind.Team);
        await Assigned(city, scene, "洛南大队");
        (await Lines(city, "洛南")).ShouldBe([("演示市生态环境局洛南分局", 4, false)]);
    }

    [Fact]
    public async Task A_department_is_added_renamed_merged_and_parted_again()
    {
        var (scene, city) = await Begin();
        (await city.Read("/api/departments/offers")).Each("usual", "name").ShouldContain("商州区水利局");
        var at = $"/api/problems/{await Listed(city, scene)}";
        (await city.Take(at, "assign", Order("商州区水务局")).Code()).ShouldBe("unit-unknown");
        var (usual, twice) = (await Department(city, "商州区水利局"), await Department(city, "商州区水务局"));
        (await city.PostAsJsonAsync("/api/departments", new { name = "商州区 水利局" }).Code()).ShouldBe("department-known");
        await city.Take(at, "assign", Order("商州区水务局")).Done();
        await Assigned(city, scene, "区水利局");

        await city.Take(twice, "merge", new { into = "商州区水利局" }).Done();
        (await Lines(city, "区水")).ShouldBe([("商州区水利局", 2, false)]);
        await city.Take(twice, "restore").Done();
        (await Lines(city, "区水")).Count.ShouldBe(2);
        await city.Take(twice, "edit", new { name = "商州区水保局", kind = "other" }).Done();
        (await Lines(city, "区水")).ShouldContain(("商州区水保局", 1, false));
        await city.Take(usual, "retire", new { reason = "机构撤销" }).Done();
        (await city.Read("/api/departments/offers")).ToString().ShouldNotContain("商州区水利局");
    }

    [Fact]
    public async Task More_time_is_asked_for_and_granted_by_another_and_no_step_is_proposed_meanwhile()
    {
        var (scene, city) = await Begin();
        using var firm = await host.As(Role.Enterprise, "611002", scene.EnterpriseId);
        using var county = await host.As(Role.EnforcementLead, "611002");
        using var leader = await host.As(Role.BureauLeader, "611000");
        var at = $"/api/problems/{await Assigned(city, scene, null)}";
        host.Clock.SetBeijing(2026, 11, 27, 9);
        await firm.Take(at, "plead", new { until = "2026-12-20", reason = "设备未到" }).Done();
        await Watch();
        (await Proposal()).ShouldBeNull();
        (await county.Take(at, "grant-delay").Code()).ShouldBe("problem-above");
        await city.Take(at, "refuse-delay", new { reason = "时间太长" }).Done();
        await Watch();
        (await Proposal()).ShouldBe("督办");
        await city.Take(at, "decline", new { reason = "已电话催办" }).Done();
        await Watch();
        (await Proposal()).ShouldBeNull();

        await city.Take(at, "delay", new { until = "2026-12-05", reason = "设备下周到" }).Done();
        (await city.Take(at, "grant-delay").Code()).ShouldBe("problem-own");
        await leader.Take(at, "grant-delay").Done();
        (await firm.Box("urged")).ShouldBeEmpty();
        (await firm.Read($"{at}/papers")).EnumerateArray().Select(paper => paper.Text("code")).ShouldBe(["PROBLEM", "PROBDELAY"]);

        host.Clock.SetBeijing(2026, 12, 20, 9);
        var talk = new
        {
            on = "2026-12-20",
            people = "周某",
            agreed = "一周内完成",
        };
        (await city.Take(at, "talk", talk)).IsSuccessStatusCode.ShouldBeFalse("nobody was summoned");

        async Task<string?> Proposal() => (await city.Read(at)).GetProperty("thing").GetProperty("proposal").GetString();
    }

    [Fact]
    public async Task An_exam_site_lists_what_lies_in_its_ring_and_follows_its_correction()
    {
        var (_, city) = await Begin();
        var at = $"/api/campaigns/{await Campaign()}";
        (await city.Take(at, "group", new { name = "一组", members = "王执法、查无此人" }).Code()).ShouldBe("campaign-member");
        await city.Take(at, "group", new { name = "一组", members = "王执法、李执法" }).Done();
        await city.Take(at, "group", new { name = "二组", members = "钱无证" }).Done();
        await city.Take(at, "sites", Site()).Done();
        await city.Take(at, "start").Done();
        var board = await city.Read($"{at}/board");
        var (site, count) = (board.GetProperty("sites")[0].Id(), board.GetProperty("spots").GetArrayLength());
        board.GetProperty("spots")[0].GetProperty("metres").GetInt32().ShouldBeInRange(330, 337);
        await city.Take($"/api/exam-sites/{site}", "staff", new { keeper = "王执法" }).Done();
        foreach (var (target, latitude) in new[] { ("校门口的工地", 33.874), ("城外的砂场", 33.9) })
            await city.PostAsJsonAsync(
                    "/api/clues",
                    new
                    {
                        sourceCode = "public_complaint",
                        foundAt = host.Clock.GetUtcNow(),
                        target,
                        division = "611002",
                        place = target,
                        element = "noise",
                        content = $"{target}夜间作业，噪声扰民",
                        longitude = 109.94,
                        latitude,
                    }
                )
                .Done();
        var complaint = (await city.Read($"{at}/board")).GetProperty("complaints").EnumerateArray().ShouldHaveSingleItem();
        (complaint.Text("target"), complaint.Text("siteId")).ShouldBe(("校门口的工地", site));

        await Correct(site, "radius", "300");
        (await Waiting()).ShouldBeEmpty();
        await Correct(site, "radius", "400");
        (await Waiting()).Count.ShouldBe(count);
        var reminder = (await city.Read("/api/inbox?box=todo&kind=绿色护考")).GetProperty("items").EnumerateArray().ShouldHaveSingleItem();
        reminder.Text("matter").ShouldBe($"考点周边还有{count}个点位未检查");
        reminder.GetProperty("dueAt").GetDateTimeOffset().ShouldBe(new(2026, 11, 20, 8, 30, 0, TimeSpan.FromHours(8)));
        await city.Take(at, "share", new { to = "一组", count = 500 }).Done();
        var point = $"/api/campaign-points/{(await Waiting())[0]}";
        await city.Take(point, "regroup", new { group = "二组" }).Done();
        await city.Take(point, "pledge", new { on = "2026-11-18" }).Done();

        host.Clock.SetBeijing(2026, 11, 18, 23);
        await city.Take(point, "record", new { result = "missed", note = "大门锁着" }).Done();
        (await city.Read("/api/inbox?box=todo&kind=绿色护考")).Each("items", "matter").ShouldBe([reminder.Text("matter")]);
        await city.Take(point, "record", new { result = "found", note = "记错了点位" }).Done();
        await city.Take(point, "reopen", new { reason = "是隔壁的" }).Done();
        await city.Take(point, "record", new { result = "found", note = "夜间浇筑" }).Done();
        var found = (await city.Read($"{at}/board")).GetProperty("problems").EnumerateArray().ShouldHaveSingleItem();
        found.GetProperty("inQuietHours").GetBoolean().ShouldBeTrue();
        await Department(city, "商州区住房和城乡建设局");
        var problem = $"/api/problems/{found.Id()}";
        await city.Take(
                problem,
                "hand-over",
                new
                {
                    to = "区住建局",
                    demand = "责令停工",
                    replyBy = "2026-11-19",
                }
            )
            .Done();
        var letter = await LastPaper(city, problem);
        letter.ShouldContain("商州区住房和城乡建设局：");
        letter.ShouldNotContain("督办");

        await city.Take($"/api/exam-sites/{site}", "drop", new { reason = "考点调整" }).Done();
        (await Waiting()).ShouldBeEmpty();
        var twice = await Campaign();
        await city.Take($"/api/campaigns/{twice}", "sites", Site()).Done();
        await city.PostAsJsonAsync(
                "/api/corrections",
                new
                {
                    objectId = twice,
                    version = 2,
                    purpose = "withdraw",
                    reason = "重复新建",
                }
            )
            .Done();
        (await city.Read("/api/campaigns")).Each("items", "id").ShouldNotContain(twice);

        async Task<string> Campaign() =>
            (
                await city.PostAsJsonAsync(
                        "/api/campaigns",
                        new
                        {
                            kind = "exams",
                            title = "护考",
                            scheme = "停工",
                            from = "2026-11-18",
                            until = "2026-11-21",
                        }
                    )
                    .Done()
            ).Id();

        static object Site() =>
            new
            {
                places = "一中 109.94 33.873",
                beginsAt = "2026-11-20T08:30:00+08:00",
                endsAt = "2026-11-21T17:00:00+08:00",
                quietHours = "22:00-6:00",
            };

        async Task<List<string>> Waiting() => [.. (await city.Read($"/api/campaign-points?campaignId={at.Split('/')[^1]}&state=waiting")).Each("items", "id")];

        async Task Correct(string id, string key, string value)
        {
            var version = (await city.Read($"/api/exam-sites/{id}")).GetProperty("version").GetInt64();
            object[] values = [new { key, value }];
            await city.PostAsJsonAsync(
                    "/api/corrections",
                    new
                    {
                        objectId = id,
                        version,
                        purpose = "correct",
                        values,
                        reason = "量错了",
                    }
                )
                .Done();
        }
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task A_clue_goes_out_and_comes_in_by_letter()
    {
        var (scene, city) = await Begin();
        await Branch("611022", "演示市生态环境局丹凤分局", "丹凤分局");
        using var branch = await host.As(Role.EnforcementLead, "611022");
        await Department(city, "商州区城市管理局");
        var sent = await Clue("other");
        await city.Take(sent, "transfer", new { to = "丹凤县分局", reason = "在丹凤一侧" }).Done();
        (await branch.Box("todo")).Count.ShouldBe(1);
        await city.Take(sent, "redirect", new { to = "商州区城管局", reason = "选错了单位" }).Done();
        (await branch.Box("todo")).ShouldBeEmpty();
        var letter = await LastPaper(city, sent);
        foreach (var words in new[] { "商州区城市管理局：", "以本函为准", "签发人：支队长", "回执" })
            letter.ShouldContain(words);
        await city.Take(sent, "outcome", new { outcome = "记到别的线索上了" }).Done();
        await city.Take(sent, "amend-transfer", new { reason = "记错了", receivedOn = "2026-11-18" }).Done();
        (await city.Read("/api/clue-transfers?state=out")).Each("items", "awaits").ShouldBe(["待对方反馈"]);

        var came = await Clue("dept_transfer");
        await city.Take(
                came,
                "log-letter",
                new
                {
                    from = "商州区城管局",
                    receivedOn = "2026-11-18",
                    answerBy = "2026-11-19",
                }
            )
            .Done();
        await city.Take(
                came,
                "log-letter",
                new
                {
                    from = "商州区城管局",
                    receivedOn = "2026-11-18",
                    answerBy = "2026-11-20",
                    reason = "看错了",
                }
            )
            .Done();
        await city.Take(came, "dismiss", new { reason = "不属实" }).Done();
        host.Clock.SetBeijing(2026, 11, 21, 9);
        (await city.Box("urged")).ShouldContain(came.Split('/')[^1]);
        await city.Take(came, "answer-letter", new { outcome = "经核查不属实" }).Done();
        (await city.Box("urged")).ShouldNotContain(came.Split('/')[^1]);
        (await LastPaper(city, came)).ShouldContain("经核查不属实");

        async Task<string> Clue(string sourceCode)
        {
            var told = new
            {
                sourceCode,
                foundAt = host.Clock.GetUtcNow(),
                enterpriseId = scene.EnterpriseId,
                element = "air",
                content = $"露天焚烧{sourceCode.Length}",
            };
            return $"/api/clues/{(await city.PostAsJsonAsync("/api/clues", told).Done()).Id()}";
        }
    }

    private async Task<(MattersScene Scene, HttpClient City)> Begin()
    {
        host.Clock.SetBeijing(2026, 11, 18, 10);
        var scene = await MattersScene.Set(host);
        return (scene, await scene.Lead());
    }

    private Task<bool> Branch(string division, string name, string shortName, OrganisationKind kind = OrganisationKind.Branch) =>
        host.InScope(async services =>
        {
            var db = services.GetRequiredService<RegistryDb>();
            db.Add(
                new Organisation
                {
                    Id = NewId.Make(),
                    Division = division,
                    Kind = kind,
                    Name = name,
                    ShortName = shortName,
                }
            );
            await db.Commit(new AuditRecord("test.branch", "organisation", division, "设立分局"), default);
            return true;
        });

    private Task<bool> Watch() =>
        host.InScope(async services =>
        {
            await services.GetRequiredService<WatchProblems>().Run(default);
            return true;
        });

    private static async Task<string> Department(HttpClient who, string name) =>
        $"/api/departments/{(await who.PostAsJsonAsync("/api/departments", new { name }).Done()).Id()}";

    private static async Task<string> Listed(HttpClient who, MattersScene scene) =>
        (
            await who.PostAsJsonAsync(
                    "/api/problems",
                    new
                    {
                        source = "superior",
                        matter = "料场未封闭",
                        enterpriseId = scene.EnterpriseId,
                    }
                )
                .Done()
        ).Id();

    private static object Order(string? owner) =>
        new
        {
            owner,
            demand = "封闭料场",
            mendBy = "2026-11-25",
        };

    private static async Task<string> Assigned(HttpClient who, MattersScene scene, string? owner)
    {
        var id = await Listed(who, scene);
        await who.Take($"/api/problems/{id}", "assign", Order(owner)).Done();
        return id;
    }

    private static async Task<List<(string Owner, int Listed, bool Unmatched)>> Lines(HttpClient who, string part) =>
        [
            .. (await who.Read("/api/problems/standing"))
                .EnumerateArray()
                .Where(line => line.Text("owner").Contains(part, StringComparison.Ordinal))
                .Select(line => (line.Text("owner"), line.GetProperty("listed").GetInt32(), line.GetProperty("unmatched").ValueKind == JsonValueKind.True)),
        ];

    private static async Task<string> LastPaper(HttpClient who, string thing)
    {
        var papers = (await who.Read(thing)).GetProperty("papers").EnumerateArray().Where(paper => paper.Text("code") != "DOC01");
        return (await who.Read($"/api/papers/{papers.MaxBy(paper => paper.Text("number"), StringComparer.Ordinal).Id()}")).ToString();
    }
}

[Trait("run", "full")]
public sealed class ChosenUnitOnSqlite(SqliteHost host) : ChosenUnitTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class ChosenUnitOnPostgres(PostgresHost host) : ChosenUnitTests(host), IClassFixture<PostgresHost>;
