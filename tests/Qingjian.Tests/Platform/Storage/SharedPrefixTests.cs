using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Host.Backup;
using Qingjian.Matters;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Registry;
using Qingjian.Registry.Contract;
using Qingjian.Registry.People;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Registry;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Storage;

/// <summary>Several bureaus in one installation, two of which begin their numbers with the same words.</summary>
public abstract class SharedPrefixTests(HostFixture host)
{
    [Fact]
    public async Task Bureaus_with_one_prefix_go_on_above_one_another_and_another_counts_for_itself()
    {
        var (first, second, other) = (await Bureau("611002", "商环"), await Bureau("611021", "商环"), await Bureau("611022", "丹环"));
        (await NewTask(first)).ShouldBe("商环任务〔2026〕1号");
        (await NewTask(second)).ShouldBe("商环任务〔2026〕2号");
        (await NewTask(other)).ShouldBe("丹环任务〔2026〕1号");
        (await NewTask(first)).ShouldBe("商环任务〔2026〕3号");
        (await NewTask(first)).ShouldBe("商环任务〔2026〕4号");

        // As older versions left it: only the bureaus have counters.
        await host.InScope(all => all.GetRequiredService<MattersDb>().Database.ExecuteSqlAsync($"DELETE FROM platform_counter WHERE division NOT LIKE '6%'"));
        (await NewTask(second)).ShouldBe("商环任务〔2026〕5号");
        (await NewTask(other)).ShouldBe("丹环任务〔2026〕2号");

        var atOnce = await Task.WhenAll(NewTask(first), NewTask(second), NewTask(first), NewTask(second));
        atOnce.ShouldBe(Enumerable.Range(6, 4).Select(ordinal => $"商环任务〔2026〕{ordinal}号"), ignoreOrder: true);

        // One action may number entities of both kinds before it stores any.
        var inOneAct = await host.InScope(async all =>
        {
            var db = all.GetRequiredService<MattersDb>();
            var one = await db.NextWrittenNumber<FieldTask>("商环任务", "task", first.Division, 2026, default);
            return (one, await db.NextWrittenNumber<FieldTask>("商环任务", "task", second.Division, 2026, default));
        });
        inOneAct.ShouldBe(("商环任务〔2026〕10号", "商环任务〔2026〕11号"));
        (await NewTask(second)).ShouldBe("商环任务〔2026〕10号", "an act that stores nothing takes no number");
        await ARestoreSkipsWhatMayHaveBeenGiven(first, second);
    }

    private async Task ARestoreSkipsWhatMayHaveBeenGiven((string, string) first, (string, string) second)
    {
        var backupAt = new DateTimeOffset(2026, 1, 1, 0, 0, 0, TimeSpan.FromHours(8));
        await Restore(backupAt.AddHours(1));
        (await NewTask(first)).ShouldBe("商环任务〔2026〕100061号");
        (await NewTask(second)).ShouldBe("商环任务〔2026〕100062号");
        (await Unused(2026)).ShouldBe(100_061, "a series may have begun after the backup");
        (await Unused(2025)).ShouldBe(625_661);
        (await Unused(2027)).ShouldBe(1);
        (await Unused(0)).ShouldBe(100_061, "equipment is numbered without a year");
        await Restore(backupAt.AddHours(2));
        (await NewTask(first)).ShouldBe("商环任务〔2026〕100121号", "the same backup was restored again");

        Task<int> Unused(int year) => host.InScope(all => all.GetRequiredService<MattersDb>().NextNumber("unused", "", year, default));

        async Task Restore(DateTimeOffset now)
        {
            var database = host.Services.GetRequiredService<MainDatabase>();
            await database.Execute("DELETE FROM platform_counter WHERE last > 100000", default);
            await RestoreMark.Write(database, backupAt, now, default);
            await RestoreMark.Confirm(database, default);
            await RestoreMark.Handle(database, now, default);
        }
    }

    private async Task<(string Division, string Source)> Bureau(string division, string prefix)
    {
        await host.InScope(async all =>
        {
            var db = all.GetRequiredService<RegistryDb>();
            var bureau = new Organisation
            {
                Id = NewId.Make(),
                Division = division,
                Kind = OrganisationKind.Bureau,
                Name = $"{division}生态环境局",
                ShortName = $"{division}局",
                DocumentPrefix = prefix,
            };
            db.Add(bureau);
            await db.Commit(new AuditRecord("test.unit", "organisation", bureau.Id, "测试"), default);
            return 0;
        });
        using var engineer = await host.Engineer();
        return (division, await engineer.NewEnterprise($"编号测试{division}有限公司", division));
    }

    private async Task<string> NewTask((string Division, string Source) bureau)
    {
        using var lead = await host.As(Role.EnforcementLead, bureau.Division);
        var asked = new
        {
            enterpriseId = bureau.Source,
            element = "air",
            matter = "日常检查",
        };
        var id = (await lead.PostAsJsonAsync("/api/tasks", asked).Done()).Id();
        return await host.InScope(all =>
            all.GetRequiredService<MattersDb>().Set<FieldTask>().Where(task => task.Id == id).Select(task => task.Number).SingleAsync()
        );
    }
}

[Trait("run", "full")]
public sealed class SharedPrefixOnSqlite(SqliteHost host) : SharedPrefixTests(host), IClassFixture<SqliteHost>;

[Trait("run", "full")]
public sealed class SharedPrefixOnPostgres(PostgresHost host) : SharedPrefixTests(host), IClassFixture<PostgresHost>;
