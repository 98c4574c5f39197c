using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Released;

/// <summary>Format 4 in which one hotline order and one firm were entered twice.</summary>
public abstract class DuplicatesHost(StorageKind kind) : ReleasedHost(kind, format: 4)
{
    protected override string OwnRows =>
        """
            UPDATE matters_complaint SET outer_number = 'GD-7', division = '611002', channel = 'CityLine' WHERE state = 'Received';
            UPDATE registry_enterprise SET name = '重复的厂', credit_code = NULL
              WHERE id IN (SELECT id FROM registry_enterprise WHERE division = '611021' ORDER BY id LIMIT 2);
            """;
}

public sealed class DuplicatesSqliteHost() : DuplicatesHost(StorageKind.Embedded);

public sealed class DuplicatesPostgresHost() : DuplicatesHost(StorageKind.Postgres);

public abstract class OldDuplicateTests(DuplicatesHost host)
{
    [Fact]
    public async Task The_upgrade_keeps_duplicates_and_shows_them_to_the_head_of_their_area_until_one_is_withdrawn()
    {
        host.Lost.ShouldBeEmpty();
        var database = host.Services.GetRequiredService<MainDatabase>();
        await database.Execute("UPDATE platform_migration SET applied_at = @p0 WHERE number = 2230", default, host.Clock.GetUtcNow().ToUnixTimeMilliseconds());
        using var head = await host.As(Role.EnforcementLead, "611002");
        using var otherHead = await host.As(Role.EnforcementLead, "611021");
        using var officer = await host.As(Role.EnforcementOfficer, "611002");
        (await Reported(otherHead)).ShouldHaveSingleItem();
        (await Reported(officer)).ShouldBeEmpty();
        var complaint = (await Reported(head)).ShouldHaveSingleItem();
        (await head.Read("/api/complaints?q=GD-7")).GetProperty("items").GetArrayLength().ShouldBeGreaterThan(1);

        await database.Execute("INSERT INTO platform_withdrawal (id, at) VALUES (@p0, 0)", default, complaint);
        (await Reported(head)).ShouldBeEmpty();
        host.Clock.Set(host.Clock.GetUtcNow().AddDays(31));
        (await Reported(otherHead)).ShouldBeEmpty();

        static async Task<List<string>> Reported(HttpClient who) =>
            [
                .. (await who.Read("/api/inbox?box=todo&kind=系统"))
                    .Each("items", "id")
                    .Where(id => id.StartsWith("duplicate-", StringComparison.Ordinal))
                    .Select(id => id["duplicate-".Length..]),
            ];
    }
}

[Trait("run", "full")]
public sealed class OldDuplicatesOnSqlite(DuplicatesSqliteHost host) : OldDuplicateTests(host), IClassFixture<DuplicatesSqliteHost>;

[Trait("run", "full")]
public sealed class OldDuplicatesOnPostgres(DuplicatesPostgresHost host) : OldDuplicateTests(host), IClassFixture<DuplicatesPostgresHost>;
