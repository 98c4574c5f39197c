using System.Diagnostics;
using Qingjian.Evidence.Draws;
using Qingjian.Matters.Deadlines.Calendar;
using Qingjian.Matters.Draws;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Matters.Rectification;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.WholeQuarter;

/// <summary>A county of eight people works through a quarter, day by day, and makes a mistake in one entry of twenty. The short size has a tenth of the matters
/// and every kind of mistake.</summary>
[Trait("run", "long")]
public abstract class WholeQuarterTests(HostFixture host, ITestOutputHelper output)
{
    private static readonly int Drawn = Campaign.Size(20, 200);
    private static readonly DateOnly Leaving = Campaign.IsLong ? new(2026, 11, 12) : new(2026, 10, 13);
    private static readonly DateOnly LastEntries = new(2026, 12, 25);

    [Fact]
    public async Task Nothing_is_falsely_overdue_and_lists_plan_statistics_and_exports_agree_with_what_happened()
    {
        var (watch, office) = (Stopwatch.StartNew(), new Office(host));
        var (complaints, problems) = (new ComplaintWork(office), new ProblemWork(office));
        var visits = new VisitWork(office, problems);
        var (audit, slips) = (new Audit(office, visits), new ComplaintSlips(office, complaints, visits));
        Func<double, Task>[] arrivals =
        [
            Arrivals(office, Campaign.Size(30, 300), Campaign.Size(2, 7), complaints.Usual, complaints.Order, slips.All),
            Arrivals(office, Campaign.Size(12, 60), Campaign.Size(2, 7), problems.Usual, () => problems.Found(), problems.Slips),
            Arrivals(office, Campaign.Size(6, 20), Campaign.Size(2, 6), visits.Usual, visits.Unchecked, visits.Slips),
        ];
        await office.Set(2 * Drawn);
        await visits.PlanAndDraw(Drawn);

        for (var day = Office.First; day <= Office.Last; day = day.AddDays(1))
        {
            Strike(day, 0, 30);
            await Jobs(office);
            Strike(day, 8, 30);
            await office.Run<EscalateTasks>();
            await audit.Overdue();
            if (!Office.IsWorkday(day))
                continue;

            Strike(day, 9);
            await office.DoDiary(afternoon: false);
            await office.Try(() => visits.Review(drawn: day.Day is 2 or 16 or 28));
            await office.Try(visits.LookBack);
            await office.Try(problems.Proposals);
            Strike(day, 10);
            foreach (var arrive in arrivals)
                await arrive(Math.Min(1, (day.DayNumber - Office.First.DayNumber + 1.0) / (LastEntries.DayNumber - Office.First.DayNumber + 1)));
            Strike(day, 11);
            await office.Try(visits.Accept);
            Strike(day, 11, 30);
            await visits.Go();
            Strike(day, 15);
            await office.DoDiary(afternoon: true);
            if (day == Leaving)
                await office.Try(visits.AnOfficerLeaves);
            Strike(day, 18);
            await office.Run<EscalateTasks>();
            await audit.Overdue();
            if (day == Office.Middle || day == Office.Last)
                await audit.Everything();
        }

        Tell(office, watch.Elapsed);
        office.Faults.ShouldBeEmpty();
        office.Slips.Distinct().Count().ShouldBe(slips.All.Length + problems.Slips.Length + visits.Slips.Length);
        (office.Slips.Count * 20).ShouldBeGreaterThanOrEqualTo(office.Entries);
        office.Ledger.Overdue(office.Now).Count().ShouldBe(5);
        using var stranger = host.Stranger();
        var published = DrawFile.Read(await stranger.GetStringAsync($"/api/public/draws/{visits.DrawId}/file"));
        (published.Check().Right, published.Picks.Count).ShouldBe((true, Drawn));
    }

    // Enters the entities of one kind up to a share of all. Every so many bear an entry mistake, of each kind in rotation.
    private static Func<double, Task> Arrivals<T>(Office office, int all, int every, Func<int, Task> usual, Func<T> entity, Func<T, Task>[] slips)
    {
        var (made, slipped) = (0, 0);
        return async share =>
        {
            for (; made < Math.Ceiling(all * share); made++)
                if (office.IsSlipDue(made, slipped, every))
                {
                    var slip = slips[slipped++ % slips.Length];
                    office.Slips.Add(slip.Method.Name);
                    await office.Try(() => slip(entity()));
                }
                else
                    await office.Try(() => usual(made - slipped));
        };
    }

    private void Strike(DateOnly day, int hour, int minute = 0) => host.Clock.SetBeijing(day.Year, day.Month, day.Day, hour, minute);

    private async Task Jobs(Office office)
    {
        await office.Run<WatchProblems>();
        await office.Run<CheckDrawnVisits>();
        await office.Run<WatchDraws>();
        await office.Run<RecountDues>();
        await host.DeliverEvents();
    }

    private void Tell(Office office, TimeSpan took)
    {
        var ledger = office.Ledger;
        output.WriteLine($"{ledger.Complaints.Count} complaints, {ledger.Problems.Count} problems, {ledger.Clues.Count} clues, {ledger.Visits.Count} tasks");
        output.WriteLine($"{office.Entries} entries, {office.Slips.Count} slips, {office.Acts.Values.Sum()} acts, {took.TotalSeconds:0} s");
        output.WriteLine(string.Join(", ", office.Acts.OrderByDescending(each => each.Value).Select(each => $"{each.Key} {each.Value}")));
        office.Faults.ForEach(output.WriteLine);
    }
}

public sealed class WholeQuarterOnSqlite(SqliteHost host, ITestOutputHelper output) : WholeQuarterTests(host, output), IClassFixture<SqliteHost>;

[Retold]
public sealed class WholeQuarterOnPostgres(PostgresHost host, ITestOutputHelper output) : WholeQuarterTests(host, output), IClassFixture<PostgresHost>;
