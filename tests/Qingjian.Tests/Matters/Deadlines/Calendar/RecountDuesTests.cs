using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Insight.Credit;
using Qingjian.Insight.Disclosure;
using Qingjian.Insight.Sources;
using Qingjian.Matters.Complaints;
using Qingjian.Matters.Deadlines;
using Qingjian.Matters.Deadlines.Calendar;
using Qingjian.Matters.Help.Requests;
using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Supervision.Orders;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Tests.Fixtures;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Deadlines.Calendar;

/// <summary>Bare entities are created on Wednesday, 18 November 2026.</summary>
[Drives(typeof(RecountDues), typeof(ExtendComplaint))]
public abstract class RecountDuesTests(HostFixture host)
{
    // Invented: twice Thursday and Friday are off.
    private static readonly string[] DaysOff = ["01-01", "05-01", "10-01", "10-02", "10-03", "11-19", "11-20", "12-03", "12-04"];

    [Fact]
    public async Task Open_deadlines_follow_the_calendar_once_and_keep_the_earlier_day()
    {
        var answered = await host.Bear(HelpStateMachine.Table, HelpState.Answered);
        (IStateful Thing, string Name, string Was, string Now)[] open =
        [
            (await host.Bear(HelpStateMachine.Table, HelpState.Waiting), "答复", "11月25日", "11月27日"),
            (await host.Bear(DoubtStateMachine.Table, DoubtState.Raised), "答复", "11月25日", "11月27日"),
            (await host.Bear(RepairStateMachine.Table, CreditRepairState.Asked), "答复", "12月2日", "12月8日"),
            (await host.Bear(ComplaintStateMachine.Table, ComplaintState.Received), "受理", "12月3日", "12月7日"),
            (await Accepted(End(10, 4), End(12, 3)), "办结", "12月3日", "12月7日"),
            (await Accepted(End(9, 4), End(12, 3), extended: true), "办结", "12月3日", "12月7日"),
            (await host.Bear(ComplaintStateMachine.Table, ComplaintState.Replied, Appealed), "复查复核", "12月3日", "12月7日"),
            (
                await host.Bear(ClueStateMachine.Table, ClueState.Registered, one => (one.AssignBy, one.FilingFrom) = (End(11, 23), new(2026, 10, 26))),
                "交办",
                "11月23日",
                "11月25日"
            ),
        ];
        await RunJob();

        using var admin = await host.As(Role.SystemAdministrator);
        var text = "date,kind,name\n" + string.Concat(DaysOff.Select(day => $"2026-{day},holiday,节日\n"));
        await admin.PostAsJsonAsync("/api/calendar/", new LoadCalendarYear.Request(text, false, "调整放假安排的通知")).Done();
        await host.DeliverEvents();
        // A bare clue shows its earlier day for filing.
        foreach (var (entity, _, _, now) in open.Where(each => each.Thing is not Clue))
            (await DaysInInbox(entity)).ShouldContain($"2026年{now}");

        await RunJob();
        foreach (var (entity, name, was, now) in open)
            (await Lines(entity))
                .Where(line => line.Contains(now, StringComparison.Ordinal))
                .ShouldBe([$"按现行工作日历，{name}期限由2026年{was}重算为2026年{now}"]);
        (await Lines(answered)).ShouldHaveSingleItem();

        static void Appealed(Complaint one) => one.Appeals = [new(AppealStage.Review, "省生态环境厅", new(2026, 11, 3), End(12, 3))];
    }

    [Fact]
    public async Task Orders_and_publications_find_a_year_that_came_with_a_new_build()
    {
        var monday = new DateOnly(2026, 3, 2);
        var (order, upheld) = (
            await host.Bear(OrderStateMachine.Table, OrderState.Issued, Guessed),
            await host.Bear(OrderStateMachine.Table, OrderState.Upheld, Guessed)
        );
        var prepared = await host.Bear(PublicationStateMachine.Table, PublicationState.Prepared, one =>
            one.With(nameof(one.DecidedOn), monday).NotBefore = new(2026, 3, 11)
        );
        var fallen = await host.Bear(PublicationStateMachine.Table, PublicationState.Fallen, one => (one.FellOn, one.WithdrawBy) = (monday, monday.AddDays(2)));

        await RunJob();
        await RunJob();

        (await Lines(order)).ShouldBe(["测试", "按现行工作日历，核查期限由2026年3月9日（暂定）重算为2026年3月9日"], ignoreOrder: true);
        (await DaysInInbox(prepared)).ShouldBe(["2026年3月11日"]);
        (await Lines(prepared)).ShouldContain("按现行工作日历，公开期限由2026年3月11日（最早）重算为2026年3月11日");
        (await DaysInInbox(fallen)).ShouldBe(["2026年3月5日"]);
        (await Lines(upheld)).ShouldHaveSingleItem();

        void Guessed(SupervisionOrder one)
        {
            one.With(nameof(one.Class), "handling").With(nameof(one.IssuedAt), End(3, 2));
            (one.CheckDueAt, one.DueProvisional) = (BeijingTime.StartOf(monday.AddDays(8)), true);
        }
    }

    [Fact]
    public async Task An_extension_that_turns_out_late_leaves_the_first_deadline()
    {
        var (found, extended) = (new DateOnly(2026, 3, 2), new DateOnly(2026, 3, 30));
        var clue = await host.Bear(ClueStateMachine.Table, ClueState.Registered, one =>
            (one.FilingFrom, one.FilingExtendedOn, one.FilingDue) = (found, extended, new(2026, 4, 1))
        );
        await RunJob();
        (await Lines(clue)).ShouldContain("按现行工作日历，立案期限由2026年4月1日重算为2026年3月17日");

        var clock = ((DeadlineInstance)BareThings.Filled(typeof(DeadlineInstance)))
            .With(nameof(DeadlineInstance.Key), "case_filing")
            .With(nameof(DeadlineInstance.StartOn), found);
        clock.Extensions = [new(1, "机关负责人", "情况复杂", extended)];
        Clocks.Compute(clock, host.Services.GetRequiredService<ILawInForce>().Book, extended).ShouldBeNull();
        clock.DueOn.ShouldBe(new(2026, 3, 17));
        clock.Working[^1].ShouldContain("晚于届满日");
    }

    [Fact]
    public async Task A_late_complaint_is_not_extended_where_the_calendar_does_not_reach()
    {
        var late = await Accepted(End(9, 4).AddYears(20), End(11, 3).AddYears(20));
        using var leader = await host.As(Role.BureauLeader);
        host.Clock.SetBeijing(2046, 11, 30);
        var refused = await leader.PostAsJsonAsync($"/api/complaints/{late.Id}/extend", new { version = 1, reason = "情况复杂" }).Refused();
        host.Clock.SetBeijing(2026, 11, 18, 10);
        refused.Problem.Text("code").ShouldBe("calendar-missing");
    }

    [Fact]
    public async Task A_complaint_that_is_late_stays_late()
    {
        var (late, erased) = (await Accepted(End(9, 4), End(11, 3)), await Accepted(End(9, 4), null, extended: true));
        using var leader = await host.As(Role.BureauLeader);
        var refused = await leader.PostAsJsonAsync($"/api/complaints/{late.Id}/extend", new { version = 1, reason = "情况复杂" }).Refused();
        refused.Problem.Text("code").ShouldBe("extension-late");

        await host.Migrate(DataMigration.LateExtensions);
        await RunJob();
        (await DaysInInbox(erased)).ShouldBe(["2026年11月3日"]);
    }

    private static DateTimeOffset End(int month, int day) => BeijingTime.EndOf(new(2026, month, day));

    private Task<Complaint> Accepted(DateTimeOffset at, DateTimeOffset? closeBy, bool extended = false) =>
        host.Bear(ComplaintStateMachine.Table, ComplaintState.Accepted, one => (one.AcceptedAt, one.CloseBy, one.Extended) = (at, closeBy, extended));

    private async Task RunJob()
    {
        await using var scope = host.Services.AsSystem();
        await scope.ServiceProvider.GetRequiredService<RecountDues>().Run(default);
    }

    private Task<List<string>> Lines(IStateful entity) =>
        host.InScope(scope =>
            scope.GetRequiredService<PlatformDb>().Set<Step>().Where(step => step.ObjectId == entity.Id).Select(step => step.Title).ToListAsync()
        );

    private async Task<IEnumerable<string>> DaysInInbox(IStateful entity)
    {
        var entries = await host.InScope(scope =>
            scope.GetRequiredService<PlatformDb>().Set<TurnRow>().Where(entry => entry.ObjectId == entity.Id).ToListAsync()
        );
        return entries.Select(entry => entry.DueAt).OfType<DateTimeOffset>().Distinct().Select(due => BeijingTime.InChinese(BeijingTime.DayOf(due)));
    }
}

[Trait("run", "full")]
public sealed class RecountDuesOnSqlite(SqliteHost host) : RecountDuesTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class RecountDuesOnPostgres(PostgresHost host) : RecountDuesTests(host), IClassFixture<PostgresHost>;
