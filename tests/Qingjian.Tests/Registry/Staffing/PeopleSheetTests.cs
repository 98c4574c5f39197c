using System.Net;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Guide;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Imports;
using Qingjian.Registry.Staffing;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Staffing;

[Drives(typeof(PeopleSheet), typeof(PeopleImport), typeof(UndoPeople), typeof(CorrectImport))]
public abstract class PeopleSheetTests(HostFixture host)
{
    [Fact]
    public async Task Five_people_of_one_sheet_sign_in_and_a_task_reaches_its_officer()
    {
        var bureau = await Bureau.Of(host, "640100", "640104");
        (await Opening("6401"))
            .Lacks.Select(lack => lack.Stops)
            .OfType<TrialStage>()
            .ShouldBe([TrialStage.Clue, TrialStage.Inspection, TrialStage.Filing, TrialStage.Review]);
        var sheet = await bureau.Upload([.. bureau.Five(), "史文,市局,科员,系统管理员,,,,", "沈计,市局,科员,审计员,,,,"]);
        Bureau.Said(sheet, 3, "note").ShouldContain("“大队长”按岗位“执法负责人”");
        (Missing(Bureau.Branch(sheet, "before")), Missing(Bureau.Branch(sheet))).ShouldBe((5, 0));
        sheet.GetProperty("unstaffed").GetArrayLength().ShouldBe(0);
        sheet = await bureau.Correct(sheet, "单位", "城关分局", 8);
        Bureau.Said(sheet, 8, "doubt").ShouldContain("仅管理城关分局的辖区");
        sheet.GetProperty("unstaffed").EnumerateArray().Single().GetString().ShouldStartWith("尚无审计管理员");
        (await bureau.Security.Read("/api/people")).GetProperty("total").GetInt32().ShouldBe(0);

        var slips = (await bureau.Take(sheet)).GetProperty("slips").EnumerateArray().ToDictionary(slip => slip.Text("name"));
        slips.Count.ShouldBe(7);
        (await bureau.Security.PostAsync($"{Bureau.Batch(sheet)}/take", null).Code()).ShouldBe("import-taken");
        (await bureau.Security.Read(Bureau.Batch(sheet))).GetProperty("slips").GetArrayLength().ShouldBe(0);
        var trail = JsonSerializer.Serialize(await host.InScope(scope => scope.GetRequiredService<PlatformDb>().Audit.AsNoTracking().ToListAsync()));
        slips.Values.ShouldAllBe(slip => !trail.Contains(slip.Text("password")));
        using (var fresh = host.Anonymous())
        {
            await Bureau.SignIn(fresh, slips["叶青"]).Done();
            (await fresh.GetAsync("/api/inbox").Code()).ShouldBe("password-due");
        }

        using var lead = await bureau.Enter(slips["杜明辉"]);
        using var officer = await bureau.Enter(slips["田甜"]);
        var task = await Dispatch(lead, await bureau.Person("贺强"), await bureau.Person("田甜"), bureau.County);
        (await officer.Box("todo")).ShouldContain(task);
        await officer.Take($"/api/tasks/{task}", "accept").Done();

        var opening = await Opening("6401");
        opening.Lacks.ShouldAllBe(lack => lack.Stops == null);
        (opening.Ready, opening.Of).ShouldBe((1, 2));
        var team = (await InCity("6401", scope => scope.GetRequiredService<ICaseTeams>().FindBest(default))).ShouldNotBeNull();
        team.People[TrialStage.Investigation].ShouldBe(["田甜", "贺强"], ignoreOrder: true);
        new[] { TrialStage.Clue, TrialStage.Review, TrialStage.LegalReview, TrialStage.Decision }
            .Select(stage => team.People[stage].Single())
            .ShouldBe(["杜明辉", "杜明辉", "叶青", "高志远"]);
    }

    [Fact]
    public async Task The_same_sheet_again_doubles_nobody_and_renews_a_certificate()
    {
        var bureau = await Bureau.Of(host, "640200", "640202");
        var first = await bureau.Upload(bureau.Five("2026-12-20"));
        Bureau.Branch(first).Text("lastDay").ShouldBe("2026-12-20");
        await bureau.Take(first);
        (await Opening("6402")).Lacks.ShouldContain(lack => lack.Title == "城关分局只能办案到2026年12月20日");

        var again = await bureau.Upload(bureau.Five("2031-12-20"));
        Bureau.Said(again, 5, "doubt").ShouldContain("以名单为准");
        (await bureau.Take(again)).GetProperty("slips").GetArrayLength().ShouldBe(0);
        (await bureau.Security.Read("/api/people")).GetProperty("total").GetInt32().ShouldBe(5);
        (await bureau.Security.Read($"/api/people/{await bureau.Person("田甜")}")).Each("certificates", "validTo").ShouldBe(["2031-12-20"]);
        (await bureau.Security.Read($"/api/people/{await bureau.Person("杜明辉")}/account")).GetProperty("posts").GetArrayLength().ShouldBe(2);
        Bureau.Branch(await bureau.Security.Read(Bureau.Sheet)).GetProperty("lastDay").ValueKind.ShouldBe(JsonValueKind.Null);

        var strangers = await bureau.Upload("贺强,市局,科员,执法人员,,,,", $"白宇,市局,科员,执法人员,{bureau.County}002,2030-01-01,,");
        Bureau.Said(strangers, 2, "fault").ShouldContain("名录中已有城关分局的贺强");
        Bureau.Said(strangers, 3, "fault").ShouldContain("已经登记给城关分局的田甜");
        await bureau.Take(await bureau.Correct(strangers, "同名", "另一人", 2));
        (await bureau.Security.Read("/api/people")).GetProperty("total").GetInt32().ShouldBe(6);
    }

    [Fact]
    public async Task Faulty_rows_wait_with_their_corrections_while_the_good_ones_are_taken()
    {
        var bureau = await Bureau.Of(host, "640300", "640302");
        var sheet = await bureau.Upload(
            "王芳,市局,科员,监管科室,,,,",
            "王芳,市局,科员,监管科室,,,,",
            "李一,市局,科员,执法人员,6403001,2030-01-01,,",
            "李二,市局,科员,执法人员,6403001,2030-01-01,,",
            "赵三,河西分局,科员,执法人员,,,,",
            "钱四,市局,科长,科长,,,,",
            "孙五,市局,科员,系统管理员、执法人员,,,,",
            "安若文,市局,科员,安全管理员、局领导,,,,",
            "周六,市局,副局长,不开账号,,,,",
            "吴七,市局,局长,,,,,"
        );
        string[] faults =
        [
            "第2行、第3行都是“王芳”",
            "都是“王芳”",
            "第4行、第5行的执法证号都是6403001",
            "执法证号都是",
            "“河西分局”",
            "“科长”对应的岗位",
            "三员分立",
            "三员分立",
        ];
        foreach (var (at, fault) in faults.Index())
            Bureau.Said(sheet, at + 2, "fault").ShouldContain(fault);
        Bureau.Said(sheet, 11, "doubt").ShouldContain("按职务“局长”登记为局领导");
        var taken = await bureau.Take(sheet);
        (taken.GetProperty("taken").GetInt32(), taken.Each("slips", "name").Single()).ShouldBe((2, "吴七"));

        taken.GetProperty("rows")[2].Each("faults", "message").Single().ShouldContain(faults[2]);

        var corrected = await bureau.Correct(await bureau.Security.Read(Bureau.Sheet), "同名", "另一人", 2, 3);
        (await bureau.Put(sheet, []).Code()).ShouldBe("changed-by-other");
        host.Clock.Advance(TimeSpan.FromDays(7));
        var later = await bureau.Security.Read(Bureau.Sheet);
        later.GetProperty("rows").GetRawText().ShouldBe(corrected.GetProperty("rows").GetRawText());
        later = await bureau.Correct(await bureau.Correct(later, "执法证号", "6403002", 5), "岗位", "安全管理员", 9);
        taken = await bureau.Take(later);
        taken.Each("slips", "name").ShouldBe(["王芳", "王芳", "李一", "李二"]);
        taken.Each("slips", "userName").ShouldBeUnique();
        (await bureau.Security.Read($"/api/people/{await bureau.Person("安若文")}/account")).Text("userName").ShouldNotBeNull();

        using var other = await host.As(Role.SecurityAdministrator, bureau.City);
        (await other.Read(Bureau.Sheet)).GetProperty("rows").GetArrayLength().ShouldBe(0);
        (await other.PostAsync($"{Bureau.Batch(later)}/take", null)).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        await bureau.Put(await bureau.Security.Read(Bureau.Sheet), []).Done();
        (await bureau.Security.Read(Bureau.Sheet)).GetProperty("rows").GetArrayLength().ShouldBe(0);
    }

    [Fact]
    public async Task Nobody_covers_two_parts_of_a_case_and_the_city_may_stand_in()
    {
        var bureau = await Bureau.Of(host, "640400", "640402");
        var five = bureau.Five();
        var sheet = await bureau.Upload(
            five[0],
            "杜明辉,城关分局,大队长,大队长、案件审查、法制审核,,,,A20150001",
            five[2],
            five[3],
            "叶青,城关分局,法制员,法制员,,,,"
        );
        var legal = Bureau.Part(Bureau.Branch(sheet), "legalReview");
        (Missing(legal), Missing(Bureau.Branch(sheet))).ShouldBe((1, 0), "a small case needs no legal review");
        legal.Each("holders", "why").ShouldBe(["资格未登记", "不能兼任，已做案件审查"], ignoreOrder: true);

        // With another reviewer the head of the team is free for the legal review.
        Missing(Bureau.Part(Bureau.Branch(await bureau.Correct(sheet, "岗位", "案件审查", 6)), "legalReview")).ShouldBe(0);

        sheet = await bureau.Upload([.. five[..4], "林书瑶,市局,科长,法制审核,,,,A20150002"]);
        Missing(Bureau.Branch(sheet)).ShouldBe(0);
        Bureau.Part(Bureau.Branch(sheet), "legalReview").GetProperty("holders")[0].GetProperty("above").GetBoolean().ShouldBeTrue();

        sheet = await bureau.Upload([.. five[..3], "田甜,城关分局,科员,执法人员,640402002,2026-11-17,,", five[4]]);
        Missing(Bureau.Part(Bureau.Branch(sheet), "investigation")).ShouldBe(1);
        await bureau.Take(sheet);
        (await Opening("6404"))
            .Lacks.Where(lack => lack.Stops is not null)
            .Select(lack => (lack.Title, lack.Stops))
            .ShouldBe([("城关分局的调查取证还缺一人", TrialStage.Inspection)]);
    }

    [Fact]
    public async Task The_most_rows_of_one_sheet_are_taken_at_once()
    {
        var bureau = await Bureau.Of(host, "630100", "630102");
        var sheet = await bureau.Upload(
            Enumerable.Range(0, 200).Select(number => $"某{number},城关分局,科员,执法人员、监控中心,6301{number:000},2030-01-01,,")
        );
        (await bureau.Take(sheet)).Each("slips", "password").Distinct().Count().ShouldBe(200);
        (await bureau.Security.Read("/api/people?state=valid")).GetProperty("total").GetInt32().ShouldBe(200);
    }

    [Fact]
    public async Task An_office_list_is_read_by_its_own_headings_and_too_long_a_one_is_refused()
    {
        var bureau = await Bureau.Of(host, "640500", "640502");
        string[] list =
        [
            "执法人员花名册",
            "序号,姓名,所在单位,职务,执法证编号,执法证有效期,联系电话",
            "1,马兰,城关区分局,队员,6405001,2024.7.1-2029.6.30,13900000001",
        ];
        var seen = await bureau.Security.PostAsync($"{Bureau.Import}/columns", Bureau.File(list)).Done();
        var mapping = seen.GetProperty("headings").EnumerateArray().Select(each => new { at = each.GetProperty("at"), column = each.Text("column") });
        var form = Bureau.File(list);
        form.Add(new StringContent(JsonSerializer.Serialize(mapping)), "mapping");
        await bureau.Security.PostAsync(Bureau.Import, form).Done();
        await bureau.Take(await bureau.Security.Read(Bureau.Sheet));
        var person = await bureau.Security.Read($"/api/people/{await bureau.Person("马兰")}");
        (person.Text("organisationId"), person.Each("certificates", "validFrom").Single()).ShouldBe((bureau.BranchId, "2024-07-01"));

        var none = await bureau.Security.Read(Bureau.Sheet);
        var cells = none.GetProperty("columns").EnumerateArray().Select(_ => "");
        await bureau.Put(none, [new { number = 2, cells }]).Done();
        Bureau.Said(await bureau.Security.Read(Bureau.Sheet), 2, "fault").ShouldContain("请填写姓名");
        var many = Enumerable.Range(0, 201).Select(number => $"某{number},市局,科员,监管科室,,,,");
        (await bureau.Security.PostAsync(Bureau.Import, Bureau.File([Bureau.Heads, .. many])).Code()).ShouldBe("import-too-many");
        using var lead = await host.As(Role.EnforcementLead, bureau.City);
        (await lead.GetAsync(Bureau.Sheet)).StatusCode.ShouldBe(HttpStatusCode.Forbidden);
        (await lead.PostAsync(Bureau.Import, Bureau.File(list))).StatusCode.ShouldBe(HttpStatusCode.Forbidden);
        (
            await lead.PostAsJsonAsync(
                $"{Bureau.Import}/rows",
                new
                {
                    batchId = (string?)null,
                    version = 0,
                    rows = new[] { new { number = 2, cells } },
                }
            )
        ).StatusCode.ShouldBe(HttpStatusCode.Forbidden);
    }

    [Fact]
    public async Task A_sheet_is_taken_back_but_for_those_who_signed_in_or_were_given_work()
    {
        // In a year of its own: the bureaus of these tests share one installation and number their tasks alike.
        var bureau = await Bureau.Of(host, "620100", "620102", year: 2027);
        var sheet = await bureau.Upload(bureau.Five());
        var slips = (await bureau.Take(sheet)).GetProperty("slips").EnumerateArray().ToDictionary(slip => slip.Text("name"));
        using var lead = await bureau.Enter(slips["杜明辉"]);
        await Dispatch(lead, await bureau.Person("贺强"), await bureau.Person("田甜"), bureau.County);

        (await bureau.Undo(sheet)).ShouldBe((2, 0, 3));
        (await bureau.Security.Read("/api/people")).Each("items", "name").ShouldBe(["杜明辉", "贺强", "田甜"], ignoreOrder: true);
        using var browser = host.Anonymous();
        (await Bureau.SignIn(browser, slips["叶青"])).IsSuccessStatusCode.ShouldBeFalse();
        await Bureau.SignIn(browser, slips["田甜"]).Done();
        (await bureau.Security.PostAsJsonAsync($"{Bureau.Batch(sheet)}/undo", new { reason = "再撤销" }).Code()).ShouldBe("import-untraced");
        (await bureau.Take(await bureau.Upload(bureau.Five()))).Each("slips", "name").ShouldBe(["高志远", "叶青"]);
    }

    [Fact]
    public async Task Taking_a_sheet_back_restores_what_it_changed_and_frees_its_certificates()
    {
        var bureau = await Bureau.Of(host, "620200", "620201");
        await bureau.Take(await bureau.Upload(bureau.Five()));
        host.Clock.Advance(TimeSpan.FromMinutes(2));
        var wrong = await bureau.Upload("田甜,城关分局,局长,局领导,620201002,2035-01-01,,", "白宇,城关分局,科员,执法人员,620201009,2030-01-01,,");
        await bureau.Take(wrong);

        (await bureau.Undo(wrong)).ShouldBe((1, 1, 0));
        var person = $"/api/people/{await bureau.Person("田甜")}";
        var file = await bureau.Security.Read(person);
        (file.Text("jobTitle"), file.Each("certificates", "validTo").Single()).ShouldBe(("科员", "2029-06-30"));
        (await bureau.Security.Read($"{person}/account")).GetProperty("posts").EnumerateArray().Single().GetString().ShouldBe("执法人员");
        Bureau.Said(await bureau.Upload("白雨,城关分局,科员,执法人员,620201009,2030-01-01,,"), 2, "fault").ShouldBeEmpty();
    }

    internal static async Task<string> Dispatch(HostFixture host, HttpClient lead, string first, string second, string county)
    {
        using var engineer = await host.Engineer(county);
        var enterpriseId = await engineer.NewEnterprise($"某{county}建材有限公司", county);
        var task = (
            await lead.PostAsJsonAsync(
                    "/api/tasks",
                    new
                    {
                        enterpriseId,
                        element = "air",
                        matter = "查看治污设施",
                    }
                )
                .Done()
        ).Id();
        await lead.Take($"/api/tasks/{task}", "dispatch", new { lead = first, second }).Done();
        return task;
    }

    private Task<string> Dispatch(HttpClient lead, string first, string second, string county) => Dispatch(host, lead, first, second, county);

    private static int Missing(JsonElement cover) => cover.GetProperty("missing").GetInt32();

    private Task<OpeningPart> Opening(string city) =>
        InCity(city, async scope => (await scope.GetServices<IOpeningSource>().OfType<CaseTeams>().Single().Read(default)).Single());

    // The cities of these tests share one installation.
    private Task<T> InCity<T>(string city, Func<IServiceProvider, Task<T>> work) =>
        host.InScope(scope =>
        {
            scope.GetRequiredService<CallerContext>().Current = Caller.System with { Division = city };
            return work(scope);
        });
}

[Trait("run", "full")]
public sealed class PeopleSheetOnSqlite(SqliteHost host) : PeopleSheetTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class PeopleSheetOnPostgres(PostgresHost host) : PeopleSheetTests(host), IClassFixture<PostgresHost>;
