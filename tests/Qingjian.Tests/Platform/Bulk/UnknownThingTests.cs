using Qingjian.Cases;
using Qingjian.Cases.Ordinary;
using Qingjian.Platform.Core.Access;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters.Corrections;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Bulk;

/// <summary>Routes that take the id of anything answer for what the caller may not read as for an id that names nothing.</summary>
[Trait("run", "full")]
public sealed class UnknownThingsOnSqlite(SqliteHost host) : IClassFixture<SqliteHost>
{
    [Fact]
    public async Task The_preview_of_a_correction_does_not_name_the_kind()
    {
        using var it = await SlipScene.Set(host);
        var (complaint, clue) = await it.Accepted("SL001");
        foreach (var role in new[] { Role.Enterprise, Role.GridWorker, Role.SystemAdministrator })
        {
            using var who = await host.As(role, "611002", role == Role.Enterprise ? it.Wrong : null);
            foreach (var id in new[] { complaint, clue })
                (await who.Preview(id, ("place", "河滨路8号")).Code()).ShouldBe("not-found", $"{role}");
        }
    }

    [Fact]
    public async Task An_enterprise_does_not_find_a_case_of_which_it_was_not_told()
    {
        using var firm = await host.As(Role.Enterprise, BareThings.Place, BareThings.Firm);
        foreach (var state in new[] { CaseState.Filing, CaseState.Filed, CaseState.Investigating, CaseState.Suspended, CaseState.UnderReview })
        {
            var id = (await host.Bear(CasesModule.StateMachine, state)).Id;
            (await firm.PostAsJsonAsync("/api/many/check", new { ids = new[] { id } }).Done()).ToString().ShouldNotContain(id, customMessage: $"{state}");
            var many = new
            {
                type = "case",
                act = "waiveStatement",
                things = new[] { new { id, version = 1 } },
            };
            (await firm.PostAsJsonAsync("/api/many/take", many).Done()).Each("refused", "code").ShouldBe(["not-found"]);
        }
    }
}
