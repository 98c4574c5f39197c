using System.Net;
using System.Text.Json;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Platform.Core.Access;
using Qingjian.Registry.People.SignIn;
using Qingjian.Registry.Staffing;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Staffing;

[Drives(typeof(OpenAccount), typeof(JoinAccount), typeof(ReissuePasswords), typeof(InviteEnterprises))]
public abstract class StaffAccountTests(HostFixture host)
{
    [Fact]
    public async Task An_account_is_opened_from_the_person_and_follows_his_name()
    {
        var bureau = await Bureau.Of(host, "640100", "640104");
        await bureau.Take(await bureau.Upload("周陆,城关分局,副局长,不开账号,,,,"));
        var person = $"/api/people/{await bureau.Person("周陆")}";
        (await Open([Role.BureauLeader, Role.AuditAdministrator]).Code()).ShouldBe("administrators-apart");
        (await Open([Role.Police]).Code()).ShouldBe("account-roles");
        var slip = await Open([Role.BureauLeader]).Done();
        (await Open([Role.BureauLeader]).Code()).ShouldBe("account-exists");
        using var elsewhere = await host.As(Role.SecurityAdministrator, "640200");
        (await elsewhere.GetAsync($"{person}/account")).StatusCode.ShouldBe(HttpStatusCode.NotFound);

        using var head = await bureau.Enter(slip);
        await bureau
            .Security.PutAsJsonAsync(
                person,
                new
                {
                    name = "周六",
                    organisationId = bureau.BranchId,
                    version = 1,
                }
            )
            .Done();
        (await head.Read("/api/session")).Text("name").ShouldBe("周六");

        Task<HttpResponseMessage> Open(Role[] roles) =>
            bureau.Security.PostAsJsonAsync($"{person}/account", new { roles = roles.Select(role => JsonNamingPolicy.CamelCase.ConvertName($"{role}")) });
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task An_account_of_nobody_is_joined_to_its_person_and_keeps_what_it_did()
    {
        var bureau = await Bureau.Of(host, "640200", "640202");
        await bureau.Take(
            await bureau.Upload(
                "吴十,城关分局,科员,不开账号,6402001,2030-01-01,,",
                "王三,城关分局,科员,不开账号,6402002,2030-01-01,,",
                "郑九,城关分局,大队长,不开账号,,,,"
            )
        );
        using var officer = await host.As(Role.EnforcementOfficer, bureau.County, name: "吴十");
        using var second = await host.As(Role.EnforcementOfficer, bureau.County, name: "王三");
        using var lead = await host.As(Role.EnforcementLead, bureau.County, name: "郑九");
        var (wu, wang) = (await bureau.Person("吴十"), await bureau.Person("王三"));
        var task = await PeopleSheetTests.Dispatch(host, lead, wu, wang, bureau.County);
        (await officer.GetAsync($"/api/tasks/{task}").Code()).ShouldBe("not-found");
        var loose = (await bureau.Security.Read("/api/accounts?state=loose"))
            .GetProperty("items")
            .EnumerateArray()
            .ToDictionary(each => each.Text("name"), each => each.Id());

        await Join("吴十", wang).Done();
        (await Join("王三", wang).Code()).ShouldBe("account-exists");
        await Join("吴十", null).Done();
        await Join("吴十", wu).Done();
        (await Join("吴十", wang).Code()).ShouldBe("join-joined");
        (await officer.Box("todo")).ShouldContain(task);

        // The sheet joins them too.
        (await second.Box("todo")).ShouldNotContain(task);
        var taken = await bureau.Take(await bureau.Upload("王三,城关分局,,执法人员,,,,", "郑九,城关分局,,执法负责人,,,,"));
        taken.GetProperty("slips").GetArrayLength().ShouldBe(0);
        (await second.Box("todo")).ShouldContain(task);
        (await lead.Box("done")).ShouldContain(task);
        (await bureau.Security.Read("/api/accounts?state=loose")).Each("items", "name").Intersect(["吴十", "王三", "郑九"]).ShouldBeEmpty();
        await officer.Take($"/api/tasks/{task}", "accept").Done();

        Task<HttpResponseMessage> Join(string name, string? personId) =>
            bureau.Security.PostAsJsonAsync($"/api/accounts/{loose[name]}/person", new { personId });
    }

    [Fact]
    public void Whoever_reviewed_a_case_before_his_account_was_joined_does_not_decide_it()
    {
        CaseRole[] roles = [new("former", "郑九", CaseRoleKind.Reviewer, null, "案件审查", new DateOnly(2026, 11, 1))];
        var caller = Caller.System with { PersonId = "now" };
        CaseSeparation.Check(roles, caller, CaseRoleKind.Decider).ShouldBeNull();
        CaseSeparation.Check(roles, caller with { FormerPersonId = "former" }, CaseRoleKind.Decider).ShouldNotBeNull().Code.ShouldBe("same-person");
    }

    [Fact]
    public async Task Lost_slips_are_drawn_again_for_those_who_have_not_chosen_a_password()
    {
        var bureau = await Bureau.Of(host, "640300", "640302");
        var lost = (await bureau.Take(await bureau.Upload(bureau.Five()))).GetProperty("slips").EnumerateArray().ToList();
        using var early = await bureau.Enter(lost[0]);
        var unused = (await bureau.Security.Read("/api/accounts?state=unused")).Each("items", "id");
        unused.ShouldBe(lost.Skip(1).Select(slip => slip.Text("accountId")), ignoreOrder: true);
        (await Again(bureau.Security, [lost[0].Text("accountId")]).Code()).ShouldBe("password-chosen");
        using var elsewhere = await host.As(Role.SecurityAdministrator, "640400");
        (await Again(elsewhere, unused).Code()).ShouldBe("not-found");

        var slips = (await Again(bureau.Security, unused).Done()).EnumerateArray().ToList();
        slips.Count.ShouldBe(4);
        using var finder = host.Anonymous();
        (await Bureau.SignIn(finder, lost[1])).IsSuccessStatusCode.ShouldBeFalse();
        using var owner = await bureau.Enter(slips.Single(slip => slip.Text("accountId") == lost[1].Text("accountId")));
        var forgot = new { accountIds = new[] { lost[0].Text("accountId") }, forgotten = true };
        (await bureau.Security.PostAsJsonAsync("/api/accounts/first-passwords", forgot).Done()).GetArrayLength().ShouldBe(1);

        static Task<HttpResponseMessage> Again(HttpClient who, List<string> accountIds) =>
            who.PostAsJsonAsync("/api/accounts/first-passwords", new { accountIds });
    }

    [Fact]
    public async Task Enterprises_are_invited_by_name_and_each_sees_itself_alone()
    {
        const string list = "/api/enterprise-accounts";
        var bureau = await Bureau.Of(host, "640500", "640502");
        using var engineer = await host.Engineer(bureau.City);
        string[] enterpriseIds = [await engineer.NewEnterprise("甲水泥有限公司", bureau.County), await engineer.NewEnterprise("乙造纸有限公司", bureau.County)];
        var row = (await bureau.Security.Read($"{list}?state=none&q=水泥")).GetProperty("items").EnumerateArray().Single();
        row.EnumerateObject().Select(field => field.Name).Except(["accountId", "userName"]).ShouldBe(["id", "name", "division", "divisionName", "state"]);
        using var elsewhere = await host.As(Role.SecurityAdministrator, "640400");
        (await elsewhere.PostAsJsonAsync(list, new { enterpriseIds }).Code()).ShouldBe("not-found");

        var slips = (await bureau.Security.PostAsJsonAsync(list, new { enterpriseIds }).Done()).EnumerateArray().ToList();
        (await bureau.Security.PostAsJsonAsync(list, new { enterpriseIds }).Code()).ShouldBe("enterprise-invited");
        using var firm = await bureau.Enter(slips.Single(slip => slip.Text("name") == "甲水泥有限公司"));
        (await firm.Read("/api/sources")).Each("items", "id").ShouldBe([enterpriseIds[0]]);
        (await bureau.Security.Read($"{list}?state=invited")).Each("items", "name").ShouldBe(["乙造纸有限公司"]);
        (await bureau.Security.Read($"{list}?state=inUse")).Each("items", "name").ShouldBe(["甲水泥有限公司"]);
    }
}

[Trait("run", "full")]
public sealed class StaffAccountOnSqlite(SqliteHost host) : StaffAccountTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class StaffAccountOnPostgres(PostgresHost host) : StaffAccountTests(host), IClassFixture<PostgresHost>;
