using System.Diagnostics;
using System.Reflection;
using System.Threading.Channels;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Qingjian.Platform.Access;

namespace Qingjian.Platform.Schedule;

/// <summary>One kind of recurring work.</summary>
internal sealed record JobKind(Type Type, TimeSpan Every)
{
    public string Room => Type.Assembly.GetName().Name!.Split('.')[^1];

    public string Key => $"{Room}-{Type.Name}";

    public string Title => Type.GetCustomAttribute<JobAttribute>()?.Title ?? Type.Name;
}

/// <summary>How a job has fared in one program. Runs and failures count from its start.</summary>
internal sealed record JobRun(string Key)
{
    public DateTimeOffset? StartedAt { get; init; }

    /// <summary>How long the last run took that came to an end.</summary>
    public long? Millis { get; init; }
    public DateTimeOffset? NextAt { get; init; }
    public bool Running { get; init; }
    public int Runs { get; init; }
    public int Failures { get; init; }

    /// <summary>Runs that failed since the last good one.</summary>
    public int Failing { get; init; }
    public DateTimeOffset? FaultAt { get; init; }
    public string? Fault { get; init; }
}

/// <summary>Runs recurring work, by the schedule or when somebody asks, never twice at once, and remembers how it went.</summary>
public sealed class Jobs : BackgroundService
{
    private const int LongestFault = 500;
    private readonly Dictionary<Type, Slot> slots;
    private readonly Channel<Type> asked = Channel.CreateUnbounded<Type>();
    private readonly IServiceScopeFactory scopes;
    private readonly TimeProvider clock;
    private readonly ILogger<Jobs> log;

    internal Jobs(IServiceProvider services)
    {
        slots = services.GetServices<JobKind>().ToDictionary(kind => kind.Type, kind => new Slot(kind, new(1)));
        scopes = services.GetRequiredService<IServiceScopeFactory>();
        clock = services.GetService<TimeProvider>() ?? TimeProvider.System;
        log = services.GetRequiredService<ILogger<Jobs>>();
    }

    internal IEnumerable<JobKind> Kinds => slots.Values.Select(slot => slot.Kind);

    internal List<JobRun> Runs => [.. slots.Values.Select(slot => slot.Last)];

    /// <summary>Has a job run in this program as soon as it is free, whether the schedule is on or not.</summary>
    public void Ask(Type job) => asked.Writer.TryWrite(job);

    /// <summary>Takes over the last faults from before a restart.</summary>
    internal void Recall(IEnumerable<JobRun> earlier)
    {
        foreach (var (slot, old) in slots.Values.Join(earlier, slot => slot.Kind.Key, run => run.Key, (slot, run) => (slot, run)))
            slot.Change(run => run.Fault is null ? run with { Fault = old.Fault, FaultAt = old.FaultAt } : run);
    }

    internal async Task Run(Type job, DateTimeOffset? next, CancellationToken stop)
    {
        var slot = slots[job];
        await slot.Turn.WaitAsync(stop);
        var began = Stopwatch.GetTimestamp();
        slot.Change(run => run with { Running = true, StartedAt = clock.GetUtcNow(), NextAt = next ?? run.NextAt });
        try
        {
            await using var scope = scopes.AsHouse();
            await ((IRecurring)scope.ServiceProvider.GetRequiredService(job)).Run(stop);
            slot.Change(run => run with { Failing = 0 });
        }
        catch (Exception fault) when (fault is not OperationCanceledException || !stop.IsCancellationRequested)
        {
            log.LogError(fault, "{Job} failed; it runs again.", job.Name);
            var said = fault.GetBaseException().Message;
            said = said[..Math.Min(said.Length, LongestFault)];
            slot.Change(run => run with { Failures = run.Failures + 1, Failing = run.Failing + 1, FaultAt = clock.GetUtcNow(), Fault = said });
        }
        finally
        {
            slot.Change(run => run with { Running = false, Runs = run.Runs + 1, Millis = (long)Stopwatch.GetElapsedTime(began).TotalMilliseconds });
            slot.Turn.Release();
        }
    }

    /// <inheritdoc />
    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        Parallel.ForEachAsync(
            asked.Reader.ReadAllAsync(stoppingToken),
            new ParallelOptions { MaxDegreeOfParallelism = slots.Count, CancellationToken = stoppingToken },
            async (job, stop) => await Run(job, null, stop)
        );

    private sealed record Slot(JobKind Kind, SemaphoreSlim Turn)
    {
        private readonly Lock gate = new();

        public JobRun Last { get; private set; } = new(Kind.Key);

        public void Change(Func<JobRun, JobRun> change)
        {
            lock (gate)
                Last = change(Last);
        }
    }
}
