using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry.Contract;
using Qingjian.Registry.People;
using Qingjian.Registry.People.SignIn;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.People;

[Drives(typeof(CertificateActions), typeof(OrganisationActions), typeof(PersonActions))]
public abstract class PeopleTests(HostFixture host)
{
    private static readonly DateTimeOffset Noon = new(2026, 11, 18, 12, 0, 0, TimeSpan.FromHours(8));

    [Fact]
    public async Task The_list_of_a_past_day_shows_people_as_they_were()
    {
        var before = host.Clock.GetUtcNow();
        using var security = await host.As(Role.SecurityAdministrator);
        var person = Human(await Organisation(security, "往日支队", "611000"), "科员", 0);
        var id = (await security.PostAsJsonAsync("/api/people", person).Done()).Id();
        host.Clock.Set(before.AddDays(10));
        await security.PutAsJsonAsync($"/api/people/{id}", Human(person.OrganisationId, "大队长", 1)).Done();

        (await Title(before.AddDays(5))).ShouldBe("科员");
        (await Title(null)).ShouldBe("大队长");
        (await Title(before.AddDays(-5))).ShouldBeNull();
        host.Clock.Set(before);

        async Task<string?> Title(DateTimeOffset? on)
        {
            var day = on is { } past ? $"&on={past.ToOffset(TimeSpan.FromHours(8)):yyyy-MM-dd}" : "";
            var found = (await security.GetAsync($"/api/people?q={Uri.EscapeDataString("往日人")}{day}").Done()).GetProperty("items");
            return found.GetArrayLength() == 0 ? null : found[0].GetProperty("jobTitle").GetString();
        }
    }

    private sealed record Form(string Name, string OrganisationId, string JobTitle, string Phone, string? LeftOn, long Version);

    private static Form Human(string organisation, string title, long version) => new("往日人", organisation, title, "13900000003", null, version);

    [Fact]
    public async Task A_certified_officer_is_qualified_until_away_suspended_or_expired()
    {
        using var security = await host.As(Role.SecurityAdministrator);
        var team = await Organisation(security, "市支队", "611000");
        var person = (
            await security
                .PostAsJsonAsync(
                    "/api/people",
                    new
                    {
                        name = "钱一鸣",
                        organisationId = team,
                        jobTitle = "科员",
                        phone = "13900000002",
                        leftOn = (string?)null,
                        version = 0,
                    }
                )
                .Done()
        ).Id();
        (await Why(person)).ShouldBe("certificate-missing");

        var paper = new
        {
            number = $"61{Guid.NewGuid():N}"[..14],
            issuer = "省政府",
            area = "611000",
            validFrom = "2024-01-01",
            validTo = "2026-12-01",
            suspendedFrom = (string?)null,
            suspendedTo = (string?)null,
            revokedOn = (string?)null,
            reason = "",
            version = 0,
        };
        var certificate = (await security.PostAsJsonAsync($"/api/people/{person}/certificates", paper).Done()).Id();
        (await Why(person)).ShouldBeNull();
        (await Qualified(Noon)).ShouldContain(person);
        (await Qualified(Noon.AddDays(14))).ShouldNotContain(person);

        var list = await security.GetAsync("/api/people?q=qym").Done();
        list.GetProperty("items")[0].GetProperty("state").GetString().ShouldBe("expiring");
        list.GetProperty("counts").GetProperty("expiring").GetInt32().ShouldBe(1);

        await security
            .PostAsJsonAsync(
                $"/api/people/{person}/absences",
                new
                {
                    reason = "培训",
                    from = "2026-11-18",
                    until = "2026-11-18",
                }
            )
            .Done();
        (await Qualified(Noon)).ShouldNotContain(person);
        (await Qualified(Noon.AddDays(1))).ShouldContain(person);

        (
            await security
                .PutAsJsonAsync($"/api/people/{person}/certificates/{certificate}", With(paper, suspendedFrom: "2026-11-18", reason: "", version: 1))
                .Refused()
        )
            .Problem.GetProperty("errors")
            .TryGetProperty("reason", out _)
            .ShouldBeTrue();
        await security
            .PutAsJsonAsync($"/api/people/{person}/certificates/{certificate}", With(paper, suspendedFrom: "2026-11-18", reason: "投诉调查", version: 1))
            .Done();
        (await Why(person)).ShouldBe("certificate-suspended");
    }

    [Fact]
    public async Task The_nearest_organisation_answers_for_a_place()
    {
        using var security = await host.As(Role.SecurityAdministrator);
        var city = await Organisation(security, "某市局", "610900", "bureau");
        var county = await Organisation(security, "某县分局", "610921", "bureau");
        await host.InScope(async services =>
        {
            var officers = services.GetRequiredService<IOfficers>();
            (await officers.FindCovering("610921102", OrganisationKind.Bureau, default))!.Id.ShouldBe(county);
            (await officers.FindCovering("610922", OrganisationKind.Bureau, default))!.Id.ShouldBe(city);
            return 0;
        });
    }

    [Fact]
    public async Task Only_the_security_administrator_keeps_people()
    {
        using var officer = await host.As(Role.EnforcementOfficer);
        (
            await officer
                .PostAsJsonAsync(
                    "/api/people",
                    new
                    {
                        name = "甲",
                        organisationId = "x",
                        version = 0,
                    }
                )
                .Refused()
        ).Status.ShouldBe(403);
        (await officer.GetAsync("/api/people").Done()).GetProperty("page").GetInt32().ShouldBe(1);
    }

    [Fact]
    public async Task A_post_that_names_a_registered_organisation_acts_for_it()
    {
        using var security = await host.As(Role.SecurityAdministrator, "611000");
        var name = $"演示市第{NewId.Make()[..6]}执法队";
        var organisation = await Organisation(security, name, "611000");
        var post = new
        {
            title = "执法人员",
            role = "enforcementOfficer",
            organisation = name,
            division = "611000",
            divisionName = "商洛市",
        };
        var account = (
            await security
                .PostAsJsonAsync(
                    "/api/accounts",
                    new
                    {
                        userName = "o" + NewId.Make()[..8],
                        password = "Given-Pass-2026",
                        name = "李某",
                        post,
                    }
                )
                .Done()
        ).GetString();
        (
            await host.InScope(async services =>
            {
                var db = services.GetRequiredService<SignInDb>();
                var person = (await db.Accounts.SingleAsync(each => each.Id == account)).PersonId;
                return (await db.Posts.SingleAsync(each => each.PersonId == person)).OrganisationId;
            })
        ).ShouldBe(organisation);
    }

    private static object With(dynamic paper, string suspendedFrom, string reason, int version) =>
        new
        {
            paper.number,
            paper.issuer,
            paper.area,
            paper.validFrom,
            paper.validTo,
            suspendedFrom,
            suspendedTo = (string?)null,
            revokedOn = (string?)null,
            reason,
            version,
        };

    private async Task<string> Organisation(HttpClient security, string name, string division, string kind = "team")
    {
        // The clerk of a city keeps its own organisations; for another city one of that city is asked.
        using var own = division.StartsWith("6110", StringComparison.Ordinal) ? null : await host.As(Role.SecurityAdministrator, division);
        var body = new
        {
            name,
            shortName = name,
            kind,
            division,
            documentPrefix = "测环",
            parentId = (string?)null,
            address = "",
            phone = "",
            creditCode = (string?)null,
            closed = false,
            version = 0,
        };
        return (await (own ?? security).PostAsJsonAsync("/api/organisations", body).Done()).Id();
    }

    private Task<string?> Why(string person) =>
        host.InScope(async services =>
            (await services.GetRequiredService<IOfficers>().MayEnforceAt(person, Noon, "611002", default)).Try(out _, out var why) ? null : why.Code
        );

    private Task<List<string>> Qualified(DateTimeOffset at) =>
        host.InScope(async services => (await services.GetRequiredService<IOfficers>().ListQualified("611002", at, default)).Select(o => o.PersonId).ToList());
}

[Trait("run", "full")]
public sealed class SqlitePeopleTests(SqliteHost host) : PeopleTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class PostgresPeopleTests(PostgresHost host) : PeopleTests(host), IClassFixture<PostgresHost>;
