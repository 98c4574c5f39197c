using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Platform.Operations.Health;
using Qingjian.Platform.Operations.Schedule;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Workflows;

/// <summary>Steps that older builds stored without an evidence entry get one when a newer build starts, and it says that it came late.</summary>
public abstract class CatchUpTests(HostFixture host)
{
    [Fact]
    public async Task A_step_without_an_entry_gets_one_that_says_it_came_late()
    {
        var (task, step) = (NewId.Make(), NewId.Make());
        await Store(host, step, task, "task.initiate");

        await host.Migrate(DataMigration.StepEvidence);
        await host.Migrate(DataMigration.StepEvidence);

        var entry = (await Entries(task)).ShouldHaveSingleItem();
        entry.Type.ShouldBe("case.step");
        var content = JsonElement.Parse(entry.Content!);
        content.GetProperty("id").GetString().ShouldBe(step);
        content.GetProperty("enteredLate").GetBoolean().ShouldBeTrue();
        (await EntryOf(host, step)).ShouldBe(entry.Id);
    }

    [Fact]
    public async Task A_step_that_has_its_entry_keeps_it()
    {
        var (order, step) = (NewId.Make(), NewId.Make());
        await Store(host, step, order, "order.issue");
        await host.InScope(async services =>
        {
            // As older builds wrote it: the entry names the step, the step not the entry.
            await services
                .GetRequiredService<PlatformDb>()
                .Commit(new AuditRecord("order.issue", "order", order, "下发").AddEvidence("case.step", new { id = step, order }), default);
            return 0;
        });

        await host.Migrate(DataMigration.StepEvidence);

        (await EntryOf(host, step)).ShouldBe((await Entries(order)).ShouldHaveSingleItem().Id);
    }

    [Fact]
    public async Task A_start_runs_a_migration_only_while_it_is_not_recorded()
    {
        var step = NewId.Make();
        await Store(host, step, NewId.Make(), "task.initiate");
        await host.Restart();
        (await EntryOf(host, step)).ShouldBeNull();

        await host.Services.GetRequiredService<MainDatabase>().Execute("DELETE FROM platform_data_migration WHERE number = 2", default);
        await host.Restart();
        (await EntryOf(host, step)).ShouldNotBeNull();
    }

    [Fact]
    public async Task Deadlines_are_counted_once_and_again_after_another_law_or_an_interruption()
    {
        var (caughtUp, runs) = (host.Services.GetRequiredService<CaughtUp>(), 0);
        foreach (var law in new[] { "one law", "one law", "another law" })
            await caughtUp.RunOnce(law, () => Task.FromResult(++runs), default);
        runs.ShouldBe(2);

        await Should.ThrowAsync<IOException>(() => caughtUp.RunOnce("a third law", () => throw new IOException("cut off"), default));
        await caughtUp.RunOnce("another law", () => Task.FromResult(++runs), default);
        runs.ShouldBe(3);
        await host.Restart();
    }

    [Fact]
    public async Task The_last_runs_of_jobs_count_until_the_next_catch_up()
    {
        host.Clock.Advance(TimeSpan.FromMinutes(1));
        await host.Services.GetRequiredService<Jobs>().Run(typeof(MeasureHouse), null, default);
        await host.Services.GetRequiredService<Jobs>().Run(typeof(TellPulse), null, default);
        await host.Restart();
        (await Earlier()).ShouldContain(run => run.Key == "Platform-MeasureHouse" && run.StartedAt == host.Clock.GetUtcNow());

        host.Clock.Advance(TimeSpan.FromMinutes(1));
        await host.Services.GetRequiredService<CaughtUp>().Forget(default);
        await host.Restart();
        (await Earlier()).ShouldBeEmpty();

        Task<List<JobRun>> Earlier() => host.Services.GetRequiredService<EarlierRuns>().Read(default);
    }

    private static Task<int> Store(HostFixture host, string step, string thing, string kind) =>
        host.InScope(services =>
        {
            var db = services.GetRequiredService<PlatformDb>();
            var at = db.Now.AddDays(-3).ToUnixTimeMilliseconds();
            return db.Database.ExecuteSqlAsync(
                $"""
                INSERT INTO platform_step (id, object_type, object_id, at, person_id, person_name, post, kind, title)
                VALUES ({step}, 'task', {thing}, {at}, 'p1', '王执法', '执法人员', {kind}, '发起任务')
                """
            );
        });

    private Task<List<EvidenceRow>> Entries(string thing) =>
        host.InScope(services => services.GetRequiredService<PlatformDb>().Evidence.AsNoTracking().Where(row => row.ObjectId == thing).ToListAsync());

    private static Task<string?> EntryOf(HostFixture host, string step) =>
        host.InScope(services => services.GetRequiredService<PlatformDb>().Set<Step>().Where(row => row.Id == step).Select(row => row.EntryId).SingleAsync());
}

[Trait("run", "full")]
public sealed class CatchUpOnSqlite(SqliteHost host) : CatchUpTests(host), IClassFixture<SqliteHost>;

[Trait("run", "full")]
public sealed class CatchUpOnPostgres(PostgresHost host) : CatchUpTests(host), IClassFixture<PostgresHost>;
