using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Schedule;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Schedule;

public abstract partial class QueuedJobTests(HostFixture host)
{
    private readonly Notes notes = new();

    [Fact]
    public async Task A_backlog_is_worked_off_in_portions_and_a_new_change_goes_first()
    {
        notes.All.AddRange(["a", "b", "c", "d", "e"]);
        (await Run()).ShouldBe("a b more");
        await Changed("x");
        await Changed("x");
        (await Run(), await Run(), await Run()).ShouldBe(("x c more", "d e", ""));
    }

    [Fact]
    public async Task The_program_goes_on_with_a_backlog_before_the_next_interval()
    {
        notes.All.AddRange(["a", "b", "c", "d", "e"]);
        var last = new TaskCompletionSource();
        notes.During = ids => Task.FromResult(ids.Contains("e") && last.TrySetResult());
        await using var scope = host.Services.CreateAsyncScope();
        var services = new ServiceCollection().AddLogging().AddScoped<Qingjian.Platform.Core.Access.CallerContext>().AddSingleton(notes);
        services.AddSingleton(scope.ServiceProvider.GetRequiredService<PlatformDb>()).AddRecurring<Noting>(TimeSpan.FromDays(1));
        await using var provider = services.BuildServiceProvider();
        var jobs = provider.GetRequiredService<Jobs>();
        await jobs.StartAsync(default);
        jobs.RequestRun(typeof(Noting));
        await last.Task.WaitAsync(TimeSpan.FromMinutes(3));
        // It waits for the portion that is under way.
        await jobs.Run(typeof(Noting), null, default);
        await jobs.StopAsync(default);
        notes.Done.ShouldBe(notes.All);
    }

    [Fact]
    public async Task A_change_that_shows_during_the_work_is_kept_even_with_an_earlier_position()
    {
        await Changed("a");
        notes.During = _ => Sql($"INSERT INTO platform_job_item (position, queue, subject_id) VALUES (-1, {notes.Queue}, 'a')");
        (await Run()).ShouldBe("a");
        notes.During = null;
        (await Run(), await Run()).ShouldBe(("a", ""));
    }

    [Fact]
    public async Task A_failing_id_holds_up_no_other_and_is_tried_again()
    {
        notes.All.AddRange(["bad", "b"]);
        notes.During = ids => ids.Contains("bad") ? throw new IOException("broken") : Task.CompletedTask;
        await Should.ThrowAsync<IOException>(Run);
        notes.Done.ShouldBe(["b"]);
        notes.During = null;
        (await Run()).ShouldBe("bad");
    }

    [Fact]
    public Task A_whole_portion_that_fails_does_not_stop_the_backlog() =>
        host.InScope(async all =>
        {
            notes.All.AddRange(["x", "y", "z", "a", "b"]);
            notes.During = ids => ids.Except(["a", "b"]).Any() ? throw new IOException("broken") : Task.CompletedTask;
            var job = new Noting(all.GetRequiredService<PlatformDb>(), notes);
            foreach (var goesOn in new[] { true, true, false })
            {
                await Should.ThrowAsync<IOException>(() => job.Run(default));
                job.HasBacklog.ShouldBe(goesOn);
            }
            notes.Done.ShouldBe(["a", "b"]);
            return 0;
        });

    private Task<int> Changed(string id) => Sql($"INSERT INTO platform_job_item (queue, subject_id) VALUES ({notes.Queue}, {id})");

    private Task<int> Sql(FormattableString sql) => host.InScope(all => all.GetRequiredService<PlatformDb>().Database.ExecuteSqlAsync(sql));

    private Task<string> Run() =>
        host.InScope(async all =>
        {
            notes.Done.Clear();
            var job = new Noting(all.GetRequiredService<PlatformDb>(), notes);
            await job.Run(default);
            return string.Join(' ', notes.Done) + (job.HasBacklog ? " more" : "");
        });

    private sealed class Notes
    {
        public string Queue { get; } = $"test-{NewId.Make()}";
        public List<string> All { get; } = [];
        public List<string> Done { get; } = [];
        public Func<List<string>, Task>? During { get; set; }
    }

    private sealed class Noting(PlatformDb db, Notes notes) : QueuedJob(notes.Queue)
    {
        protected override ModuleDb Db => db;

        protected override int Portion => 2;

        protected override Task<List<string>> Find(string[]? changed, CancellationToken ct) => Task.FromResult(changed?.ToList() ?? notes.All);

        protected override async Task WorkOn(List<string> ids, CancellationToken ct)
        {
            await (notes.During?.Invoke(ids) ?? Task.CompletedTask);
            notes.Done.AddRange(ids);
        }
    }
}

[Trait("run", "quick")]
public sealed class QueuedJobOnSqlite(SqliteHost host) : QueuedJobTests(host), IClassFixture<SqliteHost>;

// Each engine has triggers of its own.
[Trait("run", "full")]
public sealed class QueuedJobOnPostgres(PostgresHost host) : QueuedJobTests(host), IClassFixture<PostgresHost>;
