using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry;
using Qingjian.Registry.Contract;
using Qingjian.Registry.People;
using Qingjian.Tests.Fixtures;

namespace Qingjian.Tests.Cases.Ordinary;

/// <summary>People of the bureau who have no part in a story yet.</summary>
internal static class ColleagueScene
{
    /// <summary>Registers a person with an enforcement certificate, and returns his id.</summary>
    public static async Task<string> AddColleague(this HostFixture host, string name, DateOnly certifiedUntil)
    {
        var id = NewId.Make();
        await host.InScope(async all =>
        {
            var db = all.GetRequiredService<RegistryDb>();
            var bureau = await db.Organisations.FirstAsync(o => o.Kind == OrganisationKind.Bureau);
            db.Add(
                new Person
                {
                    Id = id,
                    Division = CaseStory.County,
                    OrganisationId = bureau.Id,
                    Name = name,
                    JobTitle = "科员",
                }
            );
            db.Add(
                new Certificate
                {
                    Id = NewId.Make(),
                    PersonId = id,
                    Number = $"DEMO{id[..8]}",
                    Issuer = "演示省司法厅",
                    Area = "611000",
                    ValidFrom = new(2023, 3, 1),
                    ValidTo = certifiedUntil,
                }
            );
            await db.Commit(new AuditRecord("test.seed", "test", id, "测试数据"), default);
            return 0;
        });
        return id;
    }
}
