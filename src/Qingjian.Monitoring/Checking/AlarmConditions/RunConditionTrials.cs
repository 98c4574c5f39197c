using System.Diagnostics;
using Qingjian.Judgement;
using Qingjian.Judgement.AlarmConditions;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Checking.AlarmConditions;

/// <summary>Runs trials of conditions one after the other. A trial is split into stretches so that months of real-time values are never in memory together; the
/// result does not depend on where it is split.</summary>
[Job("报警条件试算")]
internal sealed class RunConditionTrials(ConditionTrials trials, IServiceScopeFactory scopes, Rulebook book) : IRecurringJob
{
    public static readonly TimeSpan Every = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan ProgressInterval = TimeSpan.FromMilliseconds(500);
    private const int MaxStepsShown = 500;

    public async Task Run(CancellationToken ct)
    {
        while (await trials.FindNextWaiting(ct) is { } trial)
        {
            await using var scope = scopes.CreateAsyncScope();
            scope.ServiceProvider.GetRequiredService<CallerContext>().Current = trial.Caller;
            try
            {
                await RunTrial(trial, scope.ServiceProvider.GetRequiredService<GatherFeed>(), scope.ServiceProvider.GetRequiredService<ISources>(), ct);
            }
            catch (Exception fault) when (fault is not OperationCanceledException)
            {
                await trials.Note(trial.Id, new(0, 0, Result: null, "试算未完成，请稍后再试；如问题持续，请联系系统管理员查看日志。"), ct);
                throw;
            }
        }
    }

    private async Task RunTrial(ConditionTrial trial, GatherFeed gather, ISources sources, CancellationToken ct)
    {
        var (rule, leaves) = (trial.Rule, trial.Rule.Leaves().ToList());
        var industries = await FollowConditions.LoadIndustries(sources, [trial.Scope], await sources.MonitoredOutlets(ct), ct);
        var outlets = (await sources.MonitoredDuties(DateOnly.FromDateTime(trial.Until), ct))
            .Values.Select(duty => duty.Outlet)
            .Where(outlet => FollowConditions.Watches(trial.Scope, trial.Caller.Division, outlet, industries))
            .OrderBy(outlet => outlet.Id, StringComparer.Ordinal)
            .ToList();
        var states = outlets.ToDictionary(outlet => outlet.Id, _ => AlarmState.New(trial.From));
        var (steps, withData, raised, times) = (new List<TrialStep>(), new HashSet<string>(), new HashSet<string>(), 0);
        var stretches = SplitPeriod(trial.From, trial.Until, DaysAtOnce(leaves)).ToList();
        var (done, total, lastProgressAt) = (0, stretches.Count * outlets.Count, 0L);
        foreach (var (from, until) in stretches)
        {
            var duties = new DutiesOfDays(sources, only: null, ct);
            for (var day = DateOnly.FromDateTime(from); day <= DateOnly.FromDateTime(until); day = day.AddDays(1))
                await duties.Load(day);
            foreach (var outlet in outlets)
            {
                if (Stopwatch.GetElapsedTime(lastProgressAt) > ProgressInterval)
                {
                    if (!await trials.Note(trial.Id, new(done, total, Result: null, Fault: null), ct))
                        return;
                    lastProgressAt = Stopwatch.GetTimestamp();
                }
                var feed = await gather.LoadFeed(outlet.Id, leaves, from, until, day => duties.Of(outlet.Id, day), ct);
                if (feed.Came.Count > 0)
                    withData.Add(outlet.Id);
                // Before anything came there is nothing to follow.
                states[outlet.Id] = withData.Contains(outlet.Id) ? AdvanceState(outlet, states[outlet.Id], feed, until) : AlarmState.New(until);
                done++;
            }
            steps = [.. steps.OrderByDescending(step => step.At).Take(MaxStepsShown)];
        }
        var (first, last) = (BeijingTime.InstantOf(trial.From), BeijingTime.InstantOf(trial.Until));
        await trials.Note(trial.Id, new(done, total, new(first, last, outlets.Count, withData.Count, raised.Count, times, steps), Fault: null), ct);

        AlarmState AdvanceState(SourceOutlet outlet, AlarmState begin, AlarmFeed feed, DateTime until)
        {
            // A past stretch is complete up to its end; in the last stretch some values are still awaited.
            var (state, events) = FollowAlarm.Advance(rule, begin, feed, until == trial.Until ? feed.KnownUntil(rule, until) : until, book.Calendar);
            foreach (var each in events)
            {
                if (each.Kind is AlarmEventKind.Raised or AlarmEventKind.Again)
                {
                    times++;
                    raised.Add(outlet.Id);
                }
                var level = each.Level == 0 ? null : rule.Levels[each.Level - 1];
                steps.Add(
                    new(
                        outlet.Id,
                        $"{outlet.Code} {outlet.Name}",
                        outlet.EnterpriseName,
                        each.Kind,
                        level?.Name ?? "",
                        level?.Colour ?? "",
                        BeijingTime.InstantOf(each.At),
                        each.Say
                    )
                );
            }
            return state;
        }
    }

    private static int DaysAtOnce(List<AlarmTerm> leaves) =>
        leaves.Min(leaf =>
            leaf.Period switch
            {
                AlarmPeriod.Realtime => 1,
                AlarmPeriod.Minute => 7,
                _ => 31,
            }
        );

    private static IEnumerable<(DateTime From, DateTime Until)> SplitPeriod(DateTime from, DateTime until, int days)
    {
        while (from < until)
        {
            var end = from.AddDays(days) < until ? from.AddDays(days) : until;
            yield return (from, end);
            from = end;
        }
    }
}
