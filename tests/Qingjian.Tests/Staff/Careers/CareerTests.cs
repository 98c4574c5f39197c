using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Registry.Contract;
using Qingjian.Staff.Agencies;
using Qingjian.Staff.Careers;
using Qingjian.Staff.Careers.Exemptions;
using Qingjian.Staff.Careers.Mentors;
using Qingjian.Staff.Careers.Uniforms;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Qingjian.Tests.Staff.Equipment;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Staff.Careers;

/// <summary>Files of officers, and the agencies that count them. Today is 2026-11-18.</summary>
[Drives(
    typeof(KeepStaffFile),
    typeof(CareerNoteActions),
    typeof(IssueUniform),
    typeof(SetEstablishment),
    typeof(PairOfficers),
    typeof(ReachGoal),
    typeof(SumUpMentoring),
    typeof(PassMentoring),
    typeof(ProlongMentoring),
    typeof(ApplyForExemption),
    typeof(ReviewExemption),
    typeof(DecideExemption)
)]
public abstract class CareerTests(HostFixture host)
{
    [Fact]
    public async Task A_roster_fills_the_files_of_known_people_and_changes_them_only_when_asked()
    {
        var team = await host.Unit("支队", "610400", OrganisationKind.Team, 4);
        await host.Unit("分局", "610402", OrganisationKind.Branch, 1);
        using var lead = await host.As(Role.EnforcementLead, "610400");
        using var colleague = await host.As(Role.EnforcementOfficer, "610400");
        const string roster = """
            执法人员花名册
            姓名,所在单位,编制性质,从事工作,最高学历,所学专业,开始一线执法
            王 0,演示支队,事业编制,一线执法,硕士研究生,环境工程,２０１８年
            王1,,不在编,环境监测,大学专科,,2020.07
            王0,,在编,执法,,,
            王1,支队,在编,执法,,,
            王2,,,执法,,,
            王3,,在编,执法,,,2099
            李九,,在编,执法,,,
            """;
        (await Import(roster)).ShouldBe((2, 5));
        (await File(0)).ShouldBe("established enforcement graduate 环境工程 2018");
        (await File(1)).ShouldBe("contracted monitoring college  2020");
        const string later = "姓名,编制,学历,开始一线执法\n王1,在编,,202007\n";
        (await Import(later)).ShouldBe((0, 1));
        (await Import(later, changes: true)).ShouldBe((1, 0));
        (await File(1)).ShouldBe("established monitoring college  2020");
        (await lead.Read($"/api/staff-files/{team}0/exams")).GetProperty("results").GetArrayLength().ShouldBe(0);
        (await colleague.Read($"/api/staff-files/{team}0/exams")).GetProperty("results").ValueKind.ShouldBe(JsonValueKind.Null);

        async Task<string> File(int person) =>
            string.Join(
                ' ',
                (await lead.Read($"/api/staff-files/{team}{person}"))
                    .GetProperty("file")
                    .EnumerateObject()
                    .Where(field => field.Name is not ("version" or "majorField"))
                    .Select(field => field.Value)
            );

        async Task<(int Good, int Bad)> Import(string table, bool changes = false)
        {
            using var form = new MultipartFormDataContent { { new StringContent(table), "file", "花名册.csv" } };
            form.Add(new StringContent((await lead.PostAsync("/api/imports/staff-files/columns", form).Done()).GetProperty("headings").ToString()), "mapping");
            form.Add(new StringContent($"{changes}"), "changes");
            form.Headers.ContentLength = null;
            var batch = await lead.PostAsync("/api/imports/staff-files", form).Done();
            if (batch.GetProperty("good").GetInt32() > 0)
                await lead.PostAsync($"/api/imports/batches/{batch.Id()}/take", null).Done();
            return (batch.GetProperty("good").GetInt32(), batch.GetProperty("bad").GetInt32());
        }
    }

    [Fact]
    public async Task A_file_counts_days_lent_and_keeps_health_to_himself_and_its_keepers()
    {
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        using var wang = await scene.Officer(scene.Wang, "王执法");
        using var li = await scene.Officer(scene.Li, "李执法");
        using var county = await host.As(Role.EnforcementLead, "611002");
        var file = $"/api/staff-files/{scene.Wang}";
        var facts = new
        {
            version = 0,
            tenure = "established",
            work = "enforcement",
            major = "法学",
            frontLineYear = 2015,
        };
        await lead.PostAsJsonAsync(file, facts).Done();
        (await lead.PostAsJsonAsync(file, facts).Code()).ShouldBe("changed-by-other");
        (await county.GetAsync(file).Code()).ShouldBe("not-found");
        (await wang.Read("/api/staff-files/mine")).Text("personId").ShouldBe(scene.Wang);

        var lent = (await Note(lead, scene.Wang, "lent", "省厅", "2026-11-01").Done()).Id();
        (await Note(lead, scene.Wang, "borrowed", "县局", "2027-01-01").Code()).ShouldBe("secondment-twice");
        var checkup = (await Note(lead, scene.Wang, "checkup", "血压复查", "2026-09-01").Done()).Id();
        (await wang.Read(file)).Each("notes", "kind").ShouldBe(["lent", "checkup"]);
        var seen = await li.Read(file);
        seen.Each("notes", "kind").ShouldBe(["lent"]);
        seen.GetProperty("notes")[0].GetProperty("days").GetInt32().ShouldBe(18);
        (await li.Read($"/api/people/{scene.Wang}")).Each("history", "title").ShouldAllBe(title => !title.Contains("血压"));
        (await MayBeSent(scene.Wang)).ShouldBeFalse();

        await lead.PostAsJsonAsync($"{file}/notes/{lent}/end", new { lastDay = "2026-11-17" }).Done();
        (await MayBeSent(scene.Wang)).ShouldBeTrue();
        await lead.DeleteAsync($"{file}/notes/{checkup}").Done();
        (await lead.Read(file)).GetProperty("notes").EnumerateArray().Single().GetProperty("days").GetInt32().ShouldBe(17);
    }

    [Fact]
    public async Task Uniforms_fall_due_by_climate_zone()
    {
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        Task<HttpResponseMessage> Issue(string personId, string zone, string issuedOn, string? garment = null, string? reason = null) =>
            lead.PostAsJsonAsync(
                "/api/uniforms",
                new
                {
                    personId,
                    zone,
                    issuedOn,
                    garment,
                    reason,
                }
            );
        await Issue(scene.Wang, "southTemperate", "2022-11-18").Done();
        await Issue(scene.Li, "northTemperate", "2022-11-18").Done();
        (await lead.Read($"/api/uniforms?person={scene.Wang}&state=worn")).Each("items", "garment").ShouldBe(["winter-cap"]);
        (await lead.Read($"/api/uniforms?person={scene.Li}&state=worn")).Each("items", "garment").ShouldBe(["cap", "summer-cap", "winter-cap"]);
        (await Issue(scene.Li, "hot", "2026-11-18", "winter-cap").Code()).ShouldBe("uniform-garment");
        (await Issue(scene.Li, "northTemperate", "2026-11-18", "cap").Code()).ShouldBe("uniform-early");
        await Issue(scene.Li, "northTemperate", "2026-11-18", "cap", "因公损坏").Done();

        await Issue(scene.Wang, "southTemperate", "2026-11-18").Done();
        (await Issue(scene.Wang, "southTemperate", "2026-11-18").Code()).ShouldBe("uniform-none-due");
        var duty = (await lead.Read($"/api/uniforms?person={scene.Wang}&q=春秋")).GetProperty("items").EnumerateArray().ToList();
        duty.Select(row => (row.Text("state"), row.GetProperty("pieces").GetInt32())).ShouldBe([("worn", 1), ("replaced", 2)]);
        await lead.DeleteAsync($"/api/uniforms/{duty[0].Id()}").Done();
        (await lead.Read($"/api/uniforms?person={scene.Wang}&state=due")).Each("items", "garment").ShouldBe(["spring-duty"]);
    }

    [Fact]
    public async Task The_tree_runs_down_to_the_township_and_each_number_opens_its_rows()
    {
        using var admin = await host.As(Role.SecurityAdministrator, "410000");
        using var lead = await host.As(Role.EnforcementLead, "410000");
        async Task<string> Unit(string name, string kind, string division) =>
            (
                await admin
                    .PostAsJsonAsync(
                        "/api/organisations",
                        new
                        {
                            name,
                            shortName = name,
                            kind,
                            division,
                            closed = false,
                            version = 0,
                        }
                    )
                    .Done()
            ).Id();
        async Task<string> Hire(string organisationId, string? tenure, string work = "enforcement")
        {
            var id = (
                await admin
                    .PostAsJsonAsync(
                        "/api/people",
                        new
                        {
                            name = "某甲",
                            organisationId,
                            version = 0,
                        }
                    )
                    .Done()
            ).Id();
            if (tenure is not null)
                await lead.PostAsJsonAsync(
                        $"/api/staff-files/{id}",
                        new
                        {
                            version = 0,
                            tenure,
                            work,
                        }
                    )
                    .Done();
            return id;
        }
        Task<HttpResponseMessage> Quota(string id, int quota, bool combined = false) =>
            lead.PostAsJsonAsync(
                $"/api/establishments/{id}",
                new
                {
                    version = 0,
                    quota,
                    combined,
                }
            );
        await Unit("省厅", "bureau", "410000");
        var (city, branch, town) = (
            await Unit("市局", "bureau", "410100"),
            await Unit("中原分局", "branch", "410102"),
            await Unit("环保所", "team", "410102001")
        );
        await Hire(branch, "established", "monitoring");
        await Hire(branch, "contracted");
        await Note(lead, await Hire(branch, "established"), "lent", "市局", "2026-11-01").Done();
        await Note(lead, await Hire(branch, "established"), "borrowed", "邻县", "2026-11-01").Done();
        await Hire(town, null);
        (await Quota(city, 9, combined: true).Code()).ShouldBe("combined-unfit");
        await Quota(branch, 5, combined: true).Done();
        await Quota(town, 2).Done();

        List<JsonElement> line = [(await lead.Read("/api/establishments")).EnumerateArray().Single()];
        while (line[^1].GetProperty("below").GetArrayLength() > 0)
            line.Add(line[^1].GetProperty("below").EnumerateArray().Single());
        line.Select(node => node.Text("level")).ShouldBe(["province", "city", "county", "township"]);
        var whole = line[0].GetProperty("whole");
        // The township has somebody without a file, so how many of its posts are vacant is not known.
        (whole.GetProperty("quota").GetInt32(), whole.GetProperty("vacant").GetInt32(), whole.GetProperty("unknown").GetInt32()).ShouldBe((7, 3, 3));
        line[3].GetProperty("own").GetProperty("established").GetProperty("value").ValueKind.ShouldBe(JsonValueKind.Null);
        var figures = whole.EnumerateObject().Select(each => each.Value).Where(value => value.ValueKind == JsonValueKind.Object).ToList();
        figures.AddRange(line[2].GetProperty("duties").EnumerateArray());
        figures
            .Select(figure => $"{figure.Text("title")}{figure.GetProperty("value")}")
            .ShouldBe(["在编2", "在岗4", "借出1", "借入1", "持证0", "缺证2", "培训超期0", "未建档1", "行政管理0", "综合执法2", "环境监测1"]);
        foreach (var figure in figures)
            (await lead.Read($"/api{figure.Text("path")}")).GetProperty("total").GetInt32().ShouldBe(figure.GetProperty("value").GetInt32());
        line.Select(node => (node.Text("issuesAs"), node.GetProperty("ownPowers").GetArrayLength()))
            .ShouldBe([("省厅", 0), ("市局", 0), ("市局", 5), ("市局", 0)]);
    }

    [Fact]
    public async Task A_learner_passes_once_his_mentor_has_seen_every_goal()
    {
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        using var wang = await scene.Officer(scene.Wang, "王执法");
        using var li = await scene.Officer(scene.Li, "李执法");
        Task<HttpResponseMessage> Pair(string mentorId) =>
            lead.PostAsJsonAsync(
                "/api/mentorings",
                new
                {
                    mentorId,
                    learnerId = scene.Uncertified,
                    goals = "做笔录\r\n\r\n采样",
                    until = "2027-05-01",
                }
            );
        (await Pair(scene.Expired).Code()).ShouldBe("mentor-unfit");
        var pair = $"/api/mentorings/{(await Pair(scene.Wang).Done()).Id()}";
        (await Pair(scene.Li).Code()).ShouldBe("learner-paired");
        (await li.Take(pair, "reach", new { goal = "做笔录", shown = "见过" }).Code()).ShouldBe("not-mentor");
        await wang.Take(pair, "reach", new { goal = "做笔录", shown = "独立完成两份" }).Done();
        await wang.Take(pair, "sum-up", new { summary = "采样还不熟" }).Done();
        (await lead.Take(pair, "pass", new { review = "合格" }).Code()).ShouldBe("goals-open");
        await lead.Take(pair, "prolong", new { until = "2027-08-01", reason = "补上采样" }).Done();
        await wang.Take(pair, "reach", new { goal = "采样", shown = "独立采样三次" }).Done();
        await wang.Take(pair, "sum-up", new { summary = "可以独立工作" }).Done();
        await lead.Take(pair, "pass", new { review = "合格" }).Done();

        // A certified colleague teaches also from a post that handles no tasks.
        using var legal = await host.As(Role.LegalReviewer, personId: scene.Li);
        var second = (await Pair(scene.Li).Done()).Id();
        (await legal.Box("todo")).ShouldContain(second);
        await legal.Take($"/api/mentorings/{second}", "reach", new { goal = "做笔录", shown = "审过三份" }).Done();
        await legal.Take($"/api/mentorings/{second}", "sum-up", new { summary = "徒弟将调离" }).Done();
        await lead.Take($"/api/mentorings/{second}", "dissolve", new { reason = "调离" }).Done();
        (await li.Read($"/api/staff-files/{scene.Uncertified}")).Each("mentorings", "state").ShouldBe(["passed", "dissolved"], ignoreOrder: true);
    }

    [Fact]
    public async Task An_exemption_passes_three_hands_and_colleagues_do_not_see_it()
    {
        var scene = await MattersScene.Set(host);
        using var wang = await scene.Officer(scene.Wang, "王执法");
        using var li = await scene.Officer(scene.Li, "李执法");
        using var legal = await host.As(Role.LegalReviewer, personId: scene.Expired);
        using var same = await host.As(Role.BureauLeader, personId: scene.Expired);
        using var leader = await host.As(Role.BureauLeader);
        async Task<string> Apply() => (await wang.PostAsJsonAsync("/api/exemptions", new { matter = "暗管未发现", diligence = "按清单检查" }).Done()).Id();
        var id = await Apply();
        var plea = $"/api/exemptions/{id}";
        (await li.GetAsync(plea).Code()).ShouldBe("not-found");
        (await li.Read($"/api/staff-files/{scene.Wang}")).Each("exemptions", "id").ShouldBeEmpty();
        (await legal.Box("todo")).ShouldContain(id);
        await legal.Take(plea, "review", new { findings = "记录齐全", advice = "exempt" }).Done();
        var finding = new { result = "lessen", grounds = "基本尽责" };
        (await same.Take(plea, "decide", finding).Code()).ShouldBe("own-exemption");
        await leader.Take(plea, "decide", finding).Done();
        await wang.Take($"/api/exemptions/{await Apply()}", "withdraw").Done();
        (await wang.Read("/api/exemptions")).Each("items", "state").ShouldBe(["lessened", "withdrawn"], ignoreOrder: true);
    }

    private static Task<HttpResponseMessage> Note(HttpClient who, string person, string kind, string title, string firstDay) =>
        who.PostAsJsonAsync(
            $"/api/staff-files/{person}/notes",
            new
            {
                kind,
                title,
                firstDay,
            }
        );

    private async Task<bool> MayBeSent(string person) =>
        (await host.InScope(scope => scope.GetRequiredService<IOfficers>().ListQualified("611002", host.Clock.GetUtcNow(), default))).Any(each =>
            each.PersonId == person
        );
}

[Trait("run", "quick")]
public sealed class CareerOnSqlite(SqliteHost host) : CareerTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class CareerOnPostgres(PostgresHost host) : CareerTests(host), IClassFixture<PostgresHost>;
