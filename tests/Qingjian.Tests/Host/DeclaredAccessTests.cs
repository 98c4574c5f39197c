using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host;

/// <summary><see cref="AccessMatrixTests"/> tries whether the program obeys the permissions that it declares. This test holds the declarations against a
/// list, so that nobody gains or loses a route unnoticed.</summary>
[Trait("run", "quick")]
public sealed class DeclaredAccessTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    private const string Kept = "tests/Qingjian.Tests/Host/declared-access.txt";

    [Fact]
    public async Task Routes_need_and_roles_hold_the_permissions_on_the_list()
    {
        List<string> now = [.. ListRoles(), .. ListRoutes().Distinct().Order(StringComparer.Ordinal)];
        var kept = await File.ReadAllLinesAsync(Path.Combine(HostFixture.Repository, Kept));
        var made = Path.Combine(AppContext.BaseDirectory, "declared-access.txt");
        await File.WriteAllLinesAsync(made, now);

        string[] differences = [.. kept.Except(now).Select(line => $"was: {line}"), .. now.Except(kept).Select(line => $"is: {line}")];
        differences.ShouldBeEmpty($"If each of these is meant, copy {made} to {Kept}.");
    }

    private static IEnumerable<string> ListRoles() =>
        from role in Enum.GetValues<Role>()
        from permission in Permissions.Of(role).Select(each => $"{each}").Order(StringComparer.Ordinal)
        select $"{role} may {permission}";

    private IEnumerable<string> ListRoutes() =>
        from endpoint in host.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
        let rule = endpoint.Metadata.GetMetadata<AccessRule>()
        where rule is not null
        let area = endpoint.Metadata.GetMetadata<WholeInstallation>() is null ? "" : ", changes by the whole installation's posts"
        from method in endpoint.Metadata.GetMetadata<HttpMethodMetadata>()?.HttpMethods ?? ["ANY"]
        select $"{endpoint.RoutePattern.RawText} {method}: {rule.Permission?.ToString() ?? "open"}{area}";
}
