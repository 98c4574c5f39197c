using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Operations.Guide;
using Qingjian.Registry.Home;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Places;

[Drives(typeof(ChooseHome))]
public abstract class HomeTests(HostFixture host)
{
    [Fact]
    public async Task The_division_follows_from_the_bureaus_until_it_is_chosen_and_can_be_corrected()
    {
        using var admin = await host.As(Role.SecurityAdministrator, "000000");
        using var anybody = host.Anonymous();
        async Task<(string?, string?)> Known()
        {
            var known = await anybody.Read("/api/public/place");
            return (known.GetProperty("division").GetString(), known.GetProperty("bureau").GetString());
        }
        Task Register(string name, string kind, string division) =>
            admin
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
                .Done();
        async Task<List<string>> Roots(string query) =>
            [.. (await admin.Read($"/api/divisions/tree{query}")).EnumerateArray().Select(root => root.Text("code"))];

        (await Known()).ShouldBe((null, null));
        (await Step()).Lacks.ShouldHaveSingleItem().Title.ShouldBe("尚未选定行政区划");
        await Register("银川市生态环境局", "bureau", "640100");
        (await Known()).ShouldBe(("640100", "银川市生态环境局"));
        await Register("吴忠市生态环境局", "bureau", "640300");
        (await Known()).ShouldBe(("640000", null));

        (await admin.PutAsJsonAsync("/api/place", new { division = "110100" }).Code()).ShouldBe("home-unknown");
        await admin.PutAsJsonAsync("/api/place", new { division = "640121" }).Done();
        (await Known()).ShouldBe(("640121", "银川市生态环境局"));
        await Register("银川市生态环境局永宁分局", "branch", "640121");
        (await Known()).ShouldBe(("640121", "银川市生态环境局永宁分局"));
        (await Roots("?own=true")).ShouldBe(["640121"]);
        (await Roots("")).Count.ShouldBeGreaterThan(30);

        (await admin.PutAsJsonAsync("/api/place", new { division = "640100", version = 0 }).Refused()).Status.ShouldBe(409);
        await admin.PutAsJsonAsync("/api/place", new { division = "640100", version = 1 }).Done();
        (await admin.Read("/api/place")).Text("name").ShouldBe("宁夏回族自治区银川市");
        (await Step()).Lacks.ShouldAllBe(lack => lack.Stops == null && lack.Title != "尚未选定行政区划");
        using var ofCounty = await host.As(Role.SecurityAdministrator, "640121");
        (await ofCounty.PutAsJsonAsync("/api/place", new { division = "640121", version = 2 }).Code()).ShouldBe("home-beyond");
    }

    [Theory]
    [InlineData("银川", "640100")]
    [InlineData("宁夏", "640000")]
    [InlineData("银川市 永宁", "640121")]
    [InlineData("６４０１８１", "640181")]
    [InlineData("北京", "110000")]
    public async Task A_division_is_found_by_what_people_type(string typed, string first)
    {
        using var admin = await host.As(Role.SecurityAdministrator, "000000");
        (await admin.Read($"/api/place/offers?q={Uri.EscapeDataString(typed)}"))[0].Text("code").ShouldBe(first);
    }

    private async Task<OpeningPart> Step() =>
        (await host.InScope(scope => scope.GetServices<IOpeningSource>().OfType<PlaceOpening>().Single().Read(default))).Single();
}

[Trait("run", "full")]
public sealed class HomeOnSqlite(SqliteHost host) : HomeTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class HomeOnPostgres(PostgresHost host) : HomeTests(host), IClassFixture<PostgresHost>;
