using System.Net;
using System.Text.Json;
using Qingjian.Platform.Core.Access;
using Qingjian.Registry;
using Qingjian.Registry.People.SignIn.Office;
using Qingjian.Registry.People.SignIn.Policy;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry.People.SignIn;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Staffing;

/// <summary>A county branch of five without loggers, from the one-time link on. The steps need one another, so they are one test.</summary>
[Drives(typeof(SmallOffice), typeof(SayLoggers))]
public abstract class SmallOfficeTests(HostFixture host)
{
    private const string County = "341825",
        Password = "Kestrel-Marble-7041",
        Office = "/api/small-office";

    [Fact]
    public async Task Five_people_without_loggers_can_carry_a_case_and_the_head_watches_the_administrator()
    {
        host.Clock.SetBeijing(2026, 11, 18);
        using var keeper = await Open();
        var office = new Bureau(host, keeper, "341800", County, "");
        await AdministratorIsOfferedForReview(office);
        var sheet = await office.Upload(
            "高志远,,分局长,,,,,",
            "杜明辉,,大队长,大队长、案件审查,,,,",
            $"贺强,,科员,执法人员,{County}001,2029-06-30,,",
            $"田甜,,科员,执法人员,{County}002,2029-06-30,,",
            "叶青,,法制员,,,,,A20156401000123"
        );
        Bureau.Said(sheet, 6, "doubt").ShouldContain("经局领导批准后才生效");
        var slips = (await office.Take(sheet)).GetProperty("slips").EnumerateArray().ToDictionary(slip => slip.Text("name"));
        slips.Keys.ShouldBe(["高志远", "杜明辉", "贺强", "田甜"], ignoreOrder: true);

        // A small case gets through; what only a large one lacks is announced.
        var guide = await keeper.Read("/api/opening");
        guide.Each("steps", "step").ShouldNotContain("outlets");
        Lacks(guide).ShouldAllBe(lack => lack.GetProperty("stops").ValueKind == JsonValueKind.Null);
        OfLarge(guide).ShouldBe(["叶青担任法制审核，待局领导批准", "集体讨论还缺一人"]);

        using var head = await Enter(slips["高志远"]);
        using var lead = await Enter(slips["杜明辉"]);
        await OwnPostWaits(keeper, head, lead);
        await office.Take(await office.Upload("马文,,副局长,不开账号,,,,"));
        OfLarge(await keeper.Read("/api/opening")).ShouldBeEmpty();

        await NoWayRound(office, head);
        await FirmsComeIn(lead);
        await FirstMonitorBringsLoggersBack(keeper, lead);
        await HeadLetsAdministratorIn(keeper, head, lead);
    }

    // The administrator's post as head of the team still waits for approval, and so would his post as reviewer.
    private static async Task AdministratorIsOfferedForReview(Bureau office)
    {
        var sheet = await office.Upload(
            "高志远,,分局长,,,,,",
            "叶青,,大队长,大队长,,,,",
            $"贺强,,科员,执法人员,{County}001,2029-06-30,,",
            $"田甜,,科员,执法人员,{County}002,2029-06-30,,",
            "杜明辉,,法制员,,,,,A20156401000123"
        );
        Bureau.Part(sheet.GetProperty("after")[0], "review").Each("candidates", "name").ShouldContain("叶青");
    }

    private async Task<HttpClient> Open()
    {
        var keeper = host.Anonymous();
        var code = await host.Services.FirstAdministratorCode();
        await keeper
            .PostAsJsonAsync(
                "/api/setup",
                new
                {
                    code,
                    name = "叶青",
                    userName = "yeq",
                    password = Password,
                    smallOffice = true,
                    noLoggers = true,
                }
            )
            .Done();
        // The second factor has tests of its own.
        await host.Rule(SignInPolicy.Initial);
        var session = await keeper.PostAsJsonAsync("/api/session", new { name = "yeq", password = Password }).Done();
        session.Each("posts", "role").ShouldBe(["securityAdministrator", "systemAdministrator", "auditAdministrator"], ignoreOrder: true);
        session.GetProperty("post").Text("role").ShouldBe("securityAdministrator");
        await keeper.PutAsJsonAsync("/api/place", new { division = County }).Done();
        var proposed = (await keeper.Read($"/api/organisations/proposals?division={County}"))[0];
        (proposed.Text("documentPrefix"), proposed.Text("reviewBody")).ShouldBe(("宣旌德环", "宣城市人民政府或者旌德县人民政府"));
        var form = proposed.Deserialize<Dictionary<string, object?>>()!;
        (form["closed"], form["version"], form["address"], form["phone"], form["court"], form["bank"]) = (
            false,
            0,
            "示例路1号",
            "0563-0000001",
            "旌德县人民法院",
            "示例银行"
        );
        var id = (await keeper.PostAsJsonAsync("/api/organisations", form).Done()).Id();
        var series = (await keeper.Read($"/api/organisations/{id}/numbers")).GetProperty("series").EnumerateArray();
        await keeper
            .PutAsJsonAsync(
                $"/api/organisations/{id}/numbers",
                new
                {
                    series = series.Select(each => new
                    {
                        kind = each.Text("kind"),
                        lead = each.Text("lead"),
                        used = 0,
                    }),
                }
            )
            .Done();
        return keeper;
    }

    private async Task<HttpClient> Enter(JsonElement slip)
    {
        var browser = host.Anonymous();
        (await Bureau.SignIn(browser, slip).Done()).GetProperty("cameWithSlip").GetBoolean().ShouldBeTrue();
        await browser.PostAsJsonAsync("/api/session/password", new { current = "", password = Password }).Done();
        (await browser.PostAsJsonAsync("/api/session/password", new { current = "", password = Password + "x" }).Code()).ShouldBe("password-current");
        return browser;
    }

    private static async Task OwnPostWaits(HttpClient keeper, HttpClient head, HttpClient lead)
    {
        var post = (await head.Read(Office)).Each("waiting", "id").Single();
        (await head.Box("todo")).ShouldContain(post);
        (await keeper.PostAsJsonAsync("/api/session/post", new { postId = post })).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        foreach (var other in new[] { keeper, lead })
        {
            (await other.PostAsync($"{Office}/posts/{post}/approve", null)).StatusCode.ShouldBe(HttpStatusCode.Forbidden);
            (await other.GetAsync($"{Office}/acts")).StatusCode.ShouldBe(HttpStatusCode.Forbidden);
        }
        await head.PostAsync($"{Office}/posts/{post}/approve", null).Done();
        (await head.Box("todo")).ShouldNotContain(post);
        (await keeper.Read("/api/session")).Each("posts", "id").First().ShouldBe(post);
        var acts = await head.Read($"{Office}/acts?size=100");
        acts.Each("items", "title").ShouldContain(title => title.Contains("叶青的账号：授予岗位 法制审核（待局领导批准）"));
        acts.Each("items", "person").ShouldAllBe(name => name == "叶青");
        (await head.PutAsJsonAsync(Office, new { small = false }).Code()).ShouldBe("posts-joined");
        await head.PutAsJsonAsync(Office, new { small = true }).Done();
    }

    private async Task NoWayRound(Bureau office, HttpClient head)
    {
        var keeper = office.Security;
        Bureau.Said(await office.Upload("叶青,,法制员,局领导,,,,"), 2, "fault").ShouldContain("本人不能担任管理员");

        var sheet = await office.Correct(await office.Upload("叶 青,,科员,案件审查,,,yeq2,"), "同名", "另一人", 2);
        Bureau.Said(sheet, 2, "doubt").ShouldContain("与您同名");
        var slip = (await office.Take(sheet)).GetProperty("slips")[0];
        using var twin = host.Anonymous();
        (await Bureau.SignIn(twin, slip)).StatusCode.ShouldBe(HttpStatusCode.Unauthorized);
        var post = (await head.Read(Office)).Each("waiting", "id").Single();
        await head.PostAsync($"{Office}/posts/{post}/refuse", null).Done();
        (await head.PostAsync($"{Office}/posts/{post}/approve", null)).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        (await Bureau.SignIn(twin, slip)).StatusCode.ShouldBe(HttpStatusCode.Unauthorized);

        var unit = (await keeper.Read("/api/organisations")).Each("items", "id").Single();
        var renamed = new
        {
            name = "叶青",
            organisationId = unit,
            version = 1,
        };
        (await keeper.PutAsJsonAsync($"/api/people/{await office.Person("贺强")}", renamed).Code()).ShouldBe("own-name");
    }

    private static async Task FirmsComeIn(HttpClient lead)
    {
        var file = Bureau.File(
            "企业名称,行业代码,乡镇,排污许可管理类别",
            "旌德一汽修厂,汽修,旌阳镇,登记管理",
            "旌德二汽修厂,汽修,白地,简化",
            "旌德三作坊,小作坊,经开区,",
            "旌德四商行,,,",
            "填表人：杜明辉,,,"
        );
        var batch = await lead.PostAsync("/api/imports/enterprises", file).Done();
        var doubts = batch.GetProperty("doubts").EnumerateArray().ToList();
        doubts.Select(doubt => doubt.Text("typed")).ShouldBe(["汽修", "小作坊"], ignoreOrder: true);
        var answers =
            from doubt in doubts
            let options = doubt.GetProperty("options")
            select new
            {
                column = doubt.GetProperty("column"),
                typed = doubt.Text("typed"),
                options,
                chosen = doubt.Text("typed") == "汽修" ? options[0].GetString() : "先空着",
            };
        await lead.PostAsJsonAsync($"/api/imports/batches/{batch.Id()}/settle", new { answers }).Done();
        (await lead.PostAsync($"/api/imports/batches/{batch.Id()}/take", null).Done()).GetProperty("taken").GetInt32().ShouldBe(4);

        var firms = (await lead.Read("/api/sources")).GetProperty("items").EnumerateArray().ToDictionary(firm => firm.Text("name"));
        string Said(string name) =>
            $"{firms[name].Text("industryName")}|{firms[name].Text("divisionName")}|{string.Join(',', firms[name].GetProperty("tags").EnumerateArray())}";
        Said("旌德一汽修厂").ShouldMatch("^汽车修理与维护\\|.*旌阳镇\\|排污许可登记管理$");
        Said("旌德二汽修厂").ShouldMatch("白地镇\\|排污许可简化管理$");
        Said("旌德三作坊").ShouldMatch("^\\|.*旌德县\\|小作坊,经开区$");
        firms.Values.ShouldAllBe(firm => firm.Text("condition") == "在产");
        (await lead.PostAsync("/api/imports/outlets", Bureau.File("企业名称"))).StatusCode.ShouldBe(HttpStatusCode.Forbidden);
    }

    private async Task FirstMonitorBringsLoggersBack(HttpClient keeper, HttpClient lead)
    {
        using var engineer = await host.As(Role.MonitoringEngineer, County);
        async Task<bool> Shown()
        {
            var shown = !(await lead.Read("/api/menu")).GetProperty("off").EnumerateArray().Any(part => part.GetString() == "monitoring");
            (await engineer.Read("/api/imports")).EnumerateArray().Any(kind => kind.Text("key") == "monitors").ShouldBe(shown);
            (await lead.Read("/api/public/place")).GetProperty("noLoggers").GetBoolean().ShouldBe(!shown);
            var guide = await lead.Read("/api/opening");
            guide.Each("steps", "step").Contains("outlets").ShouldBe(shown);
            Lacks(guide).Any(lack => lack.Text("path") == "/rules/needed").ShouldBe(shown);
            return shown;
        }
        (await Shown()).ShouldBeFalse();
        await keeper.PutAsJsonAsync("/api/opening/loggers", new { none = false }).Done();
        (await Shown()).ShouldBeTrue();
        await keeper.PutAsJsonAsync("/api/opening/loggers", new { none = true }).Done();
        (await Shown()).ShouldBeFalse();

        var batch = await engineer
            .PostAsync("/api/imports/outlets", Bureau.File("企业代码或名称,排放口编号,排放口名称,介质", "旌德一汽修厂,DA001,喷漆房排气筒,废气"))
            .Done();
        await engineer.PostAsync($"/api/imports/batches/{batch.Id()}/take", null).Done();
        // An outlet is also registered for the limits of a hand sample.
        (await Shown()).ShouldBeFalse();
        batch = await engineer
            .PostAsync(
                "/api/imports/monitors",
                Bureau.File("企业代码或名称,设备标识MN,设备名称,排放口编号", "旌德一汽修厂,010000A8900016F000169DC0,数采仪,DA001")
            )
            .Done();
        await engineer.PostAsync($"/api/imports/batches/{batch.Id()}/take", null).Done();
        (await Shown()).ShouldBeTrue();
        (await keeper.PutAsJsonAsync("/api/opening/loggers", new { none = true }).Code()).ShouldBe("monitors-exist");
    }

    private async Task HeadLetsAdministratorIn(HttpClient keeper, HttpClient head, HttpClient lead)
    {
        var (account, reason) = ((await head.Read(Office)).Each("administrators", "accountId").Single(), new { reason = "手机丢了，已当面核实" });
        var other = (await keeper.Read("/api/accounts?q=杜明辉")).Each("items", "id").Single();
        (await head.PostAsJsonAsync($"{Office}/administrators/{other}/restore", reason)).StatusCode.ShouldBe(HttpStatusCode.NotFound);
        (await lead.PostAsJsonAsync($"{Office}/administrators/{account}/restore", reason)).StatusCode.ShouldBe(HttpStatusCode.Forbidden);
        var slip = await head.PostAsJsonAsync($"{Office}/administrators/{account}/restore", reason).Done();
        (await keeper.GetAsync("/api/session")).StatusCode.ShouldBe(HttpStatusCode.Unauthorized);

        // A browser that was left open does not change the first password without knowing it.
        using var again = host.Anonymous();
        await Bureau.SignIn(again, slip).Done();
        host.Clock.Advance(TimeSpan.FromMinutes(6));
        (await again.PostAsJsonAsync("/api/session/password", new { current = "", password = Password + "x" }).Code()).ShouldBe("password-current");
        await again.PostAsJsonAsync("/api/session/password", new { current = slip.Text("password"), password = Password + "x" }).Done();
    }

    private static IEnumerable<JsonElement> Lacks(JsonElement guide) =>
        guide.GetProperty("steps").EnumerateArray().SelectMany(step => step.GetProperty("lacks").EnumerateArray());

    private static List<string> OfLarge(JsonElement guide) =>
        [.. Lacks(guide).Where(lack => lack.GetProperty("stopsLarge").GetBoolean()).Select(lack => lack.Text("title"))];
}

[Trait("run", "quick")]
public sealed class SmallOfficeOnSqlite(SqliteHost host) : SmallOfficeTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class SmallOfficeOnPostgres(PostgresHost host) : SmallOfficeTests(host), IClassFixture<PostgresHost>;
