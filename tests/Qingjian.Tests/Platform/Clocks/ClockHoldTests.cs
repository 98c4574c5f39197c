using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Qingjian.Host;
using Qingjian.Matters;
using Qingjian.Matters.Deadlines;
using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Audit;
using Qingjian.Platform.Core.Clocks;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Cluster;
using Qingjian.Platform.Operations.Schedule;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Host.Faults;
using Qingjian.Tests.Monitoring.Ingestion.Gateway;
using Qingjian.Tests.Monitoring.Supervision.Orders;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Clocks;

/// <summary>After a jump of the clock that a holiday cannot explain, nothing acts on the date until a person confirms it or the clock is put right.</summary>
public abstract class ClockHoldTests(HostFixture host) : IAsyncLifetime
{
    private const string Confirm = "/api/server-clock/confirm";
    private static readonly DateTimeOffset Right = new(2026, 11, 18, 10, 0, 0, BeijingTime.Offset);
    private long recordsBefore;

    private T Get<T>()
        where T : notnull => host.Services.GetRequiredService<T>();

    private Task Look() => Get<WatchClockHold>().CheckHold(default);

    public async ValueTask InitializeAsync()
    {
        host.Clock.Set(Right);
        host.Clock.IsSimulated = false;
        await Look();
        (await host.Services.ConfirmDate(BeijingTime.DayOf(Right), default)).ShouldBeNull();
        await Look();
        recordsBefore = await host.InScope(all => all.GetRequiredService<PlatformDb>().Audit.MaxAsync(row => row.Position));
    }

    public ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        return ValueTask.CompletedTask;
    }

    // The clock is set, and the statement run, while no program runs.
    private async Task StartAt(DateTimeOffset time, string sql = "SELECT 1")
    {
        await Look();
        using var store = new MainDatabase(Get<IOptions<StorageOptions>>());
        await host.Restart(services =>
        {
            host.Clock.Set(time);
            store.RowsSync(sql, _ => "");
        });
    }

    private Task<List<AuditRow>> Records() =>
        host.InScope(all =>
            all.GetRequiredService<PlatformDb>()
                .Audit.Where(row => row.ObjectType == "clock" && row.Position > recordsBefore)
                .OrderBy(row => row.Position)
                .ToListAsync()
        );

    private static async Task<string?> Notice(HttpClient who) => (await who.GetFromJsonAsync<ClockHoldModule.ClockState>("/api/server-clock"))!.Notice;

    private static Task<HttpResponseMessage> RegisterClue(HttpClient who) =>
        who.PostAsJsonAsync(
            "/api/clues",
            new
            {
                sourceCode = "routine_inspection",
                sourceSubcode = "campaign",
                foundAt = Right.AddHours(-2),
                target = $"路边作坊{NewId.Make()}",
                division = "611002",
                place = "样例路1号",
                element = "air",
                content = "夜间有异味",
            }
        );

    [Fact]
    public async Task A_start_a_year_ahead_runs_no_job_and_takes_no_number_and_the_right_clock_ends_the_hold()
    {
        await StartAt(Right.AddDays(365));
        Get<ClockHold>().IsHeld.ShouldBeTrue("before the first look in the background");
        using (var lead = await host.As(Role.EnforcementLead))
        {
            (await Notice(lead)).ShouldNotBeNull().ShouldContain("的时间是2027年11月18日10:00，比系统记录的时间（2026年11月18日10:");
            (await RegisterClue(lead).Code()).ShouldBe("clock-held");
            (await lead.GetAsync("/api/field/now").Refused()).Status.ShouldBe(503, "a phone would date its evidence by this answer");
            await lead.Read("/api/clues");
        }
        var jobs = Get<Jobs>();
        foreach (var job in jobs.Kinds.Where(job => !job.StoresNothing))
            await jobs.Run(job.Type, null, default);
        jobs.Runs.Sum(run => run.Runs).ShouldBe(0);

        // A second start does not believe what the first one wrote.
        await StartAt(Right.AddDays(365).AddMinutes(5));
        Get<ClockHold>().IsHeld.ShouldBeTrue();

        await StartAt(Right.AddHours(1));
        await Look();
        using var again = await host.As(Role.EnforcementLead);
        (await Notice(again)).ShouldBeNull();
        await RegisterClue(again).Done();
        var records = await Records();
        records.Select(row => row.Kind).ShouldBe(["clock.hold", "clock.release"]);
        records[0].Reason.ShouldEndWith("快365天");
        records[1].Reason.ShouldBe("时钟已校正");
    }

    private sealed class JumpingJob(PlatformDb db, TimeProvider clock) : IRecurringJob
    {
        public Task Run(CancellationToken ct)
        {
            ((SettableClock)clock).Advance(TimeSpan.FromDays(365));
            return db.Commit(new AuditRecord("test.job", "clock", "clock", "测试"), ct);
        }
    }

    [Fact]
    public async Task A_job_that_is_running_when_the_clock_jumps_stores_nothing_more_and_has_not_failed()
    {
        await host.Restart(services => services.AddRecurring<JumpingJob>(TimeSpan.FromDays(1)));
        await Get<Jobs>().Run(typeof(JumpingJob), null, default);
        (await Records()).ShouldNotContain(row => row.Kind == "test.job");
        Get<Jobs>().Runs.ShouldAllBe(run => run.Failures == 0);
        using var administrator = await host.As(Role.SystemAdministrator);
        (await administrator.PostAsync("/api/backups", null).Code()).ShouldBe("clock-held");
        await StartAt(Right);
    }

    [Fact]
    public async Task Only_the_administrator_confirms_and_only_the_day_that_the_clock_shows_and_then_the_jobs_catch_up()
    {
        using var administrator = await host.As(Role.SystemAdministrator);
        using var lead = await host.As(Role.EnforcementLead);
        var clue = (await RegisterClue(lead).Done()).Id();
        host.Clock.Advance(TimeSpan.FromDays(30));
        (await RegisterClue(lead).Code()).ShouldBe("clock-held");
        (await lead.Take($"/api/clues/{clue}", "dismiss", new { reason = "查无此事" }).Code()).ShouldBe("clock-held");
        var job = Get<Jobs>().Kinds.Single(kind => kind.Type.Name == "ForgetExports");
        int Runs() => Get<Jobs>().Runs.Single(run => run.Key == job.Key).Runs;
        (await administrator.PostAsync($"/api/jobs/{job.Key}/run", null).Code()).ShouldBe("clock-held");
        await Get<Jobs>().Run(job.Type, null, default);
        (await administrator.Read("/api/system-health")).ToString().ShouldContain("faulty");

        (await lead.PostAsJsonAsync(Confirm, new { today = "2026-12-18" }).Code()).ShouldBe("no-duty");
        (await administrator.PostAsJsonAsync(Confirm, new { today = "2026-11-18" }).Code()).ShouldBe("clock-differs");
        (await Notice(lead)).ShouldNotBeNull();
        Runs().ShouldBe(0);

        await administrator.PostAsJsonAsync(Confirm, new { today = "2026-12-18" }).Done();
        (await Notice(lead)).ShouldBeNull();
        await RegisterClue(lead).Done();
        await Feed.Until(() => Task.FromResult(Runs() == 1), "the job that was left out");
        var records = await Records();
        records.Select(row => row.Kind).ShouldBe(["clock.hold", "clock.confirm", "clock.release"]);
        (records[1].Title, records[1].PersonName).ShouldBe(("确认今天是2026年12月18日", nameof(Role.SystemAdministrator)));

        await StartAt(Right.AddDays(31));
        Get<ClockHold>().IsHeld.ShouldBeFalse();
    }

    [Fact]
    public async Task A_session_that_was_opened_under_a_future_clock_ends_with_the_correction()
    {
        using var earlier = await host.InBrowser(await host.As(Role.EnforcementLead));
        host.Clock.Set(Right.AddYears(1));
        await Look();
        using var future = await host.InBrowser(await host.As(Role.EnforcementLead));
        await future.Read("/api/clues");

        host.Clock.Set(Right.AddMinutes(5));
        await Look();
        (await future.GetAsync("/api/clues").Refused()).Status.ShouldBe(401);
        await earlier.Read("/api/clues");
    }

    [Fact]
    public async Task The_deadline_that_was_started_later_is_the_latest_although_the_clock_was_set_back()
    {
        var owner = new ClockOwner("case", NewId.Make(), "611002");
        foreach (var paper in new[] { "first", "second" })
        {
            var latest = await host.InScope(async all =>
            {
                var (db, deadlines) = (all.GetRequiredService<MattersDb>(), all.GetRequiredService<Qingjian.Matters.Deadlines.Clocks>());
                await deadlines.EndAll(owner.Id, db.Today, "作废", default);
                await deadlines.Start(owner, "statement", db.Today, paper, null, default);
                await db.Commit(new AuditRecord("test.seed", "test", owner.Id, "测试数据"), default);
                return await deadlines.FindLatest(owner.Id, "statement", default);
            });
            latest!.PaperId.ShouldBe(paper);
            host.Clock.Advance(TimeSpan.FromMinutes(-20));
        }
    }

    [Theory]
    [InlineData(15 * 24 * 60, false)]
    [InlineData(17 * 24 * 60, true)]
    [InlineData(-50, false)]
    [InlineData(-70, true)]
    public void A_holiday_and_a_small_correction_hold_nothing(int minutes, bool held)
    {
        host.Clock.Advance(TimeSpan.FromMinutes(minutes));
        Get<ClockHold>().IsHeld.ShouldBe(held);
    }

    [Theory]
    [InlineData(-10)]
    [InlineData(10)]
    public async Task Packets_are_answered_and_none_is_deleted_with_the_clock_years_off(int years)
    {
        var scene = await SupervisionScene.Kiln(host);
        string[] sent = [.. Enumerable.Range(1, 2).Select(minute => Feed.Dust(scene.Mn, BeijingTime.ClockOf(Right).AddMinutes(minute * 8)))];
        using (var logger = host.Logger())
            logger.Deliver(sent[..1]);
        host.Clock.Set(Right.AddYears(years));
        using (var logger = host.Logger())
            logger.Deliver(sent[1..]);
        using var stores = ActivatorUtilities.CreateInstance<KeepStores>(host.Services);
        await stores.Run(host.Clock.GetUtcNow(), default);

        host.Clock.Set(Right.AddHours(1));
        await stores.Run(host.Clock.GetUtcNow(), default);
        (await host.Stored(scene.Mn)).Select(packet => packet.Frame).ShouldBe(sent);
    }

    [Fact]
    public async Task The_pages_show_the_hold_of_another_program_and_a_confirmation_reaches_all()
    {
        using var lead = await host.As(Role.EnforcementLead);
        var clock = new SettableClock(Right.AddYears(-1)) { IsSimulated = false };
        var (hold, node) = (new ClockHold(clock), new Node(Options.Create(new ClusterOptions { Name = "other" })));
        using var other = ActivatorUtilities.CreateInstance<WatchClockHold>(host.Services, hold, node, clock);
        await other.CheckHold(default);
        (hold.IsHeld, Get<ClockHold>().IsHeld).ShouldBe((true, false));
        (await Notice(lead)).ShouldNotBeNull().ShouldStartWith("服务器 other 的时间是2025年11月18日");

        // A confirmation on the machine whose clock is right does not free the other.
        await host.Services.ConfirmDate(BeijingTime.DayOf(Right), default);
        await other.CheckHold(default);
        (await Notice(lead)).ShouldNotBeNull();

        clock.Set(Right.AddDays(40));
        host.Clock.Set(Right.AddDays(40));
        await host.Services.ConfirmDate(BeijingTime.DayOf(Right.AddDays(40)), default);
        await Look();
        await other.CheckHold(default);
        (hold.IsHeld, Get<ClockHold>().IsHeld).ShouldBe((false, false));
        (await Notice(lead)).ShouldBeNull();
    }

    [Theory]
    [InlineData(59, false)]
    [InlineData(61, true)]
    [InlineData(-1, true)]
    public async Task Data_of_an_earlier_version_are_compared_with_their_last_audit_record(int days, bool held)
    {
        await StartAt(Right.AddDays(days), "DELETE FROM platform_clock");
        Get<ClockHold>().IsHeld.ShouldBe(held);
    }

    [Fact]
    public async Task The_command_confirms_the_date_beside_the_running_program()
    {
        // The command reads the real clock.
        var now = DateTimeOffset.UtcNow;
        await StartAt(now, $"UPDATE platform_clock SET at = {now.AddYears(-1).ToUnixTimeMilliseconds()}");
        Task<int> Command(string day) => CommandLine.Run(["confirm-date", day, .. host.CommandSettings]);

        (await Command("今天")).ShouldBe(5);
        (await Command("2020-01-01")).ShouldBe(1);
        await Look();
        Get<ClockHold>().IsHeld.ShouldBeTrue();
        (await Command($"{BeijingTime.DayOf(DateTimeOffset.UtcNow):O}")).ShouldBe(0);
        await Feed.Until(() => Task.FromResult(!Get<ClockHold>().IsHeld), "the end of the hold");
        (await Records()).Single(row => row.Kind == "clock.confirm").Title.ShouldEndWith("（命令行）");
    }

    [Fact]
    public async Task After_the_clock_is_set_back_the_later_step_and_the_later_check_are_still_the_newest()
    {
        using var lead = await host.As(Role.EnforcementLead);
        using var auditor = await host.As(Role.AuditAdministrator);
        async Task<string> Check()
        {
            var asked = (await auditor.PostAsync("/api/evidence/check", null).Done()).GetProperty("check").Id();
            await Get<Jobs>().Run(Get<Jobs>().Kinds.Single(kind => kind.Type.Name == "RunHouseChecks").Type, null, default);
            return asked;
        }
        var clue = (await RegisterClue(lead).Done()).Id();
        await Check();

        host.Clock.Advance(TimeSpan.FromMinutes(-30));
        await lead.Take($"/api/clues/{clue}", "dismiss", new { reason = "查无此事" }).Done();
        var second = await Check();
        (await auditor.Read("/api/evidence/check")).GetProperty("check").Id().ShouldBe(second);
        (await lead.Read($"/api/clues/{clue}")).Each("steps", "kind")[0].ShouldBe("clue.dismiss");
    }
}

[Trait("run", "quick")]
public sealed class ClockHoldOnSqlite(SqliteHost host) : ClockHoldTests(host), IClassFixture<SqliteHost>;

[Trait("run", "full")]
public sealed class ClockHoldOnPostgres(PostgresHost host) : ClockHoldTests(host), IClassFixture<PostgresHost>;
