using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.AuditLog;

[Trait("run", "quick")]
public sealed class AuditAreaTests(SqliteHost host) : IClassFixture<SqliteHost>
{
    private static readonly string[] Lists = ["/api/audit", "/api/audit/export?format=csv"];

    [Fact]
    public async Task What_the_house_did_by_itself_is_read_by_the_auditor_with_the_widest_area()
    {
        await using (var scope = host.Services.AsSystem())
            await scope.ServiceProvider.GetRequiredService<PlatformDb>().Commit(new AuditRecord("order.issue", "list", "one", "督办邻县水泥厂"), default);
        using var county = await host.As(Role.AuditAdministrator, "611002");
        (await Shown(county)).ShouldBe([true, true]);

        using var city = await host.As(Role.AuditAdministrator, "611000");
        (await Shown(county)).ShouldBe([false, false]);
        (await Shown(city)).ShouldBe([true, true]);
    }

    private static Task<bool[]> Shown(HttpClient auditor) =>
        Task.WhenAll(Lists.Select(async list => (await auditor.GetStringAsync(list)).Contains("邻县水泥厂", StringComparison.Ordinal)));
}
