using Microsoft.Extensions.Hosting;

namespace Qingjian.Platform.Operations.Schedule;

/// <summary>Reads the runs from before a restart that still count.</summary>
internal sealed record EarlierRuns(Func<CancellationToken, Task<List<JobRun>>> Read);

/// <summary>Starts each recurring job at its interval, by timers that a change of the clock does not move. After a start the jobs that are due begin one
/// after the other, and the others wait for the rest of their interval. A job under way at the stop is let finish.</summary>
internal sealed class Timetable(
    Jobs jobs,
    IHostApplicationLifetime lifetime,
    TimeProvider clock,
    ILogger<Timetable> log,
    EarlierRuns? earlierRuns = null,
    ScheduleHold? hold = null,
    WarmUpEnd? warmUp = null
) : BackgroundService
{
    // Loggers that resend and pages that reload come first.
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan LongestWarmUp = TimeSpan.FromSeconds(30);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        // Other services are stopped before this one; no job begins meanwhile.
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(stoppingToken, lifetime.ApplicationStopping);
        await Run(ending.Token);
    }

    private async Task Run(CancellationToken ct)
    {
        await lifetime.WaitUntilStarted(ct);
        if (hold is not null)
            await hold.Released.WaitAsync(ct);
        if (warmUp is not null)
            await warmUp.Reached.WaitAsync(LongestWarmUp, clock, ct).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await Task.Delay(Pause, clock, ct);
        var runs = await LoadEarlierRuns(ct);
        List<Task> repeating = [];
        List<JobKind> due = [];
        foreach (var job in jobs.Kinds)
            if (GetRemainingWait(job, runs.Find(run => run.Key == job.Key)) is { } wait)
                repeating.Add(Repeat(job, BeginAfter(wait, job, ct), ct));
            else
                due.Add(job);
        await Jobs.StartInSequence(
            due,
            job =>
            {
                var first = Begin(job);
                repeating.Add(Repeat(job, Task.FromResult<Task>(first), ct));
                return first;
            },
            ct
        );
        await Task.WhenAll(repeating);
    }

    private async Task<List<JobRun>> LoadEarlierRuns(CancellationToken ct)
    {
        try
        {
            return earlierRuns is null ? [] : await earlierRuns.Read(ct);
        }
        catch (Exception fault) when (!ct.IsCancellationRequested)
        {
            log.LogWarning(fault, "The last runs of the jobs could not be read; all are due.");
            return [];
        }
    }

    /// <summary>How long a job has to wait; null when it is due.</summary>
    private TimeSpan? GetRemainingWait(JobKind job, JobRun? last)
    {
        // What is done for a program's own machine or memory is needed again by each new process.
        if (job.RunsOnEachNodeWith != 0)
            return null;
        // In a cluster, the worker that takes the lead starts the installation-wide jobs.
        if (jobs.Clustered)
            return job.Every;
        var now = clock.GetUtcNow();
        if (last is not { StartedAt: { } began, Running: false, Failing: 0 } || began > now || began + job.Every <= now)
            return null;
        jobs.RestoreLastRun(job, last);
        return began + job.Every - now;
    }

    private async Task<Task> BeginAfter(TimeSpan wait, JobKind job, CancellationToken ct)
    {
        await Task.Delay(wait, clock, ct);
        return Begin(job);
    }

    // Intervals count from the beginning of the first run. A run that is late comes at once, and only once.
    private async Task Repeat(JobKind job, Task<Task> begun, CancellationToken ct)
    {
        var first = await begun;
        using var beat = new PeriodicTimer(job.Every, clock);
        await first;
        while (await beat.WaitForNextTickAsync(ct))
            await Begin(job);
    }

    private Task<bool> Begin(JobKind job) => Task.Run(() => jobs.RunDue(job.Type, clock.GetUtcNow() + job.Every, CancellationToken.None));
}
