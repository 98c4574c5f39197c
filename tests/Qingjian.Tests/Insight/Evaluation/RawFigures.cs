using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases.Quality.Scoring;
using Qingjian.Cases.Redress;
using Qingjian.Cases.SpotPenalties;
using Qingjian.Insight;
using Qingjian.Matters;
using Qingjian.Matters.Complaints;
using Qingjian.Matters.Deadlines;
using Qingjian.Matters.Rectification;
using Qingjian.Monitoring;
using Qingjian.Monitoring.Supervision.Orders;
using Qingjian.Registry;
using Qingjian.Vocabulary;
using Case = Qingjian.Cases.Ordinary.Case;

namespace Qingjian.Tests.Insight.Evaluation;

/// <summary>The measures of the <see cref="WorkedQuarter"/>, worked out from the entities themselves: without datasets, tallies or the ledger.</summary>
internal static class RawFigures
{
    private static readonly DateOnly First = new(2026, 9, 1),
        Last = new(2026, 11, 30);

    public static async Task<Dictionary<string, decimal>> Of(IServiceProvider all)
    {
        var (db, registry) = (all.GetRequiredService<MattersDb>(), all.GetRequiredService<RegistryDb>());
        var (cases, clocks) = (await db.Set<Case>().ToListAsync(), await db.Set<DeadlineInstance>().ToListAsync());
        var (filed, decided) = (cases.FindAll(one => In(one.FiledOn)), cases.FindAll(one => In(one.Decision?.On)));
        var days = decided.Select(one => one.Decision!.On.DayNumber - one.FiledOn!.Value.DayNumber).Order().ToList();
        var visits = (await db.Tasks.ToListAsync()).FindAll(one => In(BeijingTime.DayOf(one.FeedbackAt!.Value)));
        var (complaints, problems) = (await db.Set<Complaint>().ToListAsync(), await db.Set<Problem>().ToListAsync());
        var orders = await all.GetRequiredService<MonitoringDb>().Orders.ToListAsync();
        var publications = await all.GetRequiredService<InsightDb>().Publications.ToListAsync();
        var payments = cases.SelectMany(one => one.Execution?.Payments ?? []).ToList();
        var people = await registry.People.ToDictionaryAsync(one => one.Id);
        var opened = BeijingTime.DayOf((await db.Steps.ToListAsync()).Min(step => step.At));
        var heads =
            (await registry.Certificates.ToListAsync()).Sum(held =>
                (people[held.PersonId].LeftOn ?? held.SuspendedFrom?.AddDays(-1) ?? Last).DayNumber - opened.DayNumber + 1
            ) / (Last.DayNumber - opened.DayNumber + 1m);
        var exact = new Dictionary<string, decimal>
        {
            ["cases.count"] = filed.Count,
            ["cases.off-site-share"] = Share(filed, one => one.SourceCode == "auto_monitoring"),
            ["cases.in-time-rate"] = Share(filed, one => one.FiledOn <= Due(one, "case_filing")),
            ["decisions.count"] = decided.Count,
            ["decisions.fines"] = decided.Sum(one => one.Decision!.Penalty.Fine?.Yuan ?? 0),
            ["decisions.per-head"] = decided.Count / heads,
            ["decisions.median-days"] = days[days.Count / 2],
            ["decisions.p90-days"] = days.First(one => days.Count(other => other <= one) >= 0.9m * days.Count),
            ["decisions.lengthy-share"] = Share(days, one => one > 90),
            ["decisions.late-share"] = Share(decided.FindAll(one => Due(one, "decision") is not null), one => one.Decision!.On > Due(one, "decision")),
            ["decisions.deviation"] = decided
                .Where(one => one.Assessment!.TableId != "")
                .Average(one => 100 * ((one.Decision!.Penalty.Fine?.Yuan / one.Assessment!.Suggested?.Yuan) - 1))!
                .Value,
            ["head-count.average"] = heads,
            ["case-kinds.spot-fines"] = (await db.Set<SpotPenalty>().ToListAsync()).Sum(one => one.Fine?.Yuan ?? 0),
            ["inspections.count"] = visits.Count,
            ["inspections.person-times"] = visits.Sum(one => one.Crew.Count),
            ["inspections.find-rate"] = Share(visits, one => one.Found == true),
            ["inspections.random-share"] = Share(visits, one => one.DrawId is not null),
            ["inspections.in-time-rate"] = Share(visits, one => one.FeedbackAt <= one.DueAt),
            // Two were there and one was elsewhere. One has a point of another hour, and two have no track.
            ["presence.there-rate"] = 200m / 3,
            ["publications.in-time-rate"] = Share(publications.FindAll(one => one.FellOn is null), one =>
                one.PublishedAt is { } at && BeijingTime.DayOf(at) <= one.DueOn
            ),
            ["file-scores.mean"] = (await db.Set<FileReview>().ToListAsync()).Average(one => one.Scoring!.Score),
            ["remedies.corrected-rate"] = Share(await db.Set<Remedy>().ToListAsync(), one => one.Outcome == RemedyOutcome.HeldUnlawful),
            ["fines.late-fee-paid"] = payments.Sum(one => one.LateFee.Yuan),
            ["fines.court"] = cases.Count(one => one.Execution?.AppliedToCourtOn is not null),
            ["problems.closed-rate"] = Share(problems.FindAll(one => one.MendBy <= Last), one => one.State == ProblemState.Closed),
            ["complaints.in-time-rate"] = Share(complaints.FindAll(one => one.DueAt < db.Now), one => one.RepliedAt <= one.DueAt),
            ["complaints.satisfaction"] = Share(complaints.FindAll(one => one.Satisfaction is not null), one => one.Satisfaction != Satisfaction.Discontent),
            ["complaints.case-rate"] = Share(complaints, one => cases.Exists(caseFile => caseFile.ClueId == one.ClueId)),
            ["orders.closed-rate"] = Share(
                orders.FindAll(one => one.State is OrderState.Upheld or OrderState.Closed || (one.CheckDueAt ?? one.DueAt) < db.Now),
                one => one.State is OrderState.Upheld or OrderState.Closed
            ),
            ["orders.in-time-rate"] = Share(orders.Where(one => one.FirstAnsweredAt is not null || one.FirstDueAt < db.Now).ToList(), one =>
                one.FirstAnsweredAt <= one.FirstDueAt
            ),
            // Two fines of 390,000 yuan and one of 2,000, whose late fee has reached its cap. The branch's has grown by 3 % a day: on all of it for 10
            // November, not during the review, and on the 300,000 that stayed open for the eleven days since the review ended.
            ["fines.paid-rate"] = 100 * payments.Sum(one => (one.Principal + one.LateFee).Yuan) / (390_000 + 390_000 + 11_700 + (11 * 9_000) + 2_000 + 2_000),
        };
        return exact.ToDictionary(each => each.Key, each => Math.Round(each.Value, 2, MidpointRounding.AwayFromZero));

        DateOnly? Due(Case one, string key) => clocks.Find(clock => clock.OwnerId == one.Id && clock.Key == key)?.DueOn;
    }

    private static bool In(DateOnly? day) => day >= First && day <= Last;

    private static decimal Share<T>(List<T> rows, Func<T, bool> holds) => 100m * rows.Count(holds) / rows.Count;
}
