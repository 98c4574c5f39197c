using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Access;
using Qingjian.Registry;
using Qingjian.Registry.Imports;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Registry.Imports;

public abstract class InterruptedImportTests(HostFixture host)
{
    [Fact]
    public async Task An_import_whose_program_died_is_listed_and_is_free_after_the_start_but_that_of_another_program_is_not()
    {
        using var before = await host.As(Role.MonitoringEngineer, name: "导入的");
        var own = await Interrupted(before, "陕H70001", claimedBy: null);
        var foreign = await Interrupted(before, "陕H70002", claimedBy: "another program");
        (await before.PostAsJsonAsync($"{own}/undo", new { reason = "导错了" }).Code()).ShouldBe("import-working");

        await host.Restart();
        using var colleague = await host.As(Role.MonitoringEngineer);
        var listed = (await colleague.Read("/api/imports/batches?all=true")).EnumerateArray();
        listed.Select(row => (row.GetProperty("importUnfinished").GetBoolean(), row.Text("by"))).ShouldBe([(true, "导入的"), (true, "导入的")]);
        (await colleague.PostAsJsonAsync($"{own}/undo", new { reason = "导错了" }).Done()).GetProperty("removed").GetInt32().ShouldBe(1);
        (await colleague.PostAsJsonAsync($"{foreign}/undo", new { reason = "导错了" }).Code()).ShouldBe("import-working");
    }

    // Leaves a batch as a kill does after the commit of its first rows.
    private async Task<string> Interrupted(HttpClient who, string plate, string? claimedBy)
    {
        var path = await ImportSamples.Import(who, "vehicles", $"号牌号码,区划代码\n{plate},611021");
        var id = path.Split('/')[^1];
        await host.InScope(async all =>
        {
            var db = all.GetRequiredService<RegistryDb>();
            (await ImportBatch.Claim(id, db, default)).ShouldBeTrue();
            return await db
                .Imports.Where(b => b.Id == id)
                .ExecuteUpdateAsync(set => set.SetProperty(b => b.TakenAt, (DateTimeOffset?)null).SetProperty(b => b.ClaimedBy, b => claimedBy ?? b.ClaimedBy));
        });
        return path;
    }
}

[Trait("run", "full")]
public sealed class InterruptedImportsOnSqlite(SqliteHost host) : InterruptedImportTests(host), IClassFixture<SqliteHost>;

[Trait("run", "full")]
public sealed class InterruptedImportsOnPostgres(PostgresHost host) : InterruptedImportTests(host), IClassFixture<PostgresHost>;
