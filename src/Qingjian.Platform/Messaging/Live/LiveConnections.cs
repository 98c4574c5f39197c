using System.Collections.Concurrent;
using Microsoft.Extensions.Hosting;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Messaging.Live;

/// <summary>The open connections of this process. Passes each signal to the readers whom it concerns, and queries the database once for all of them.</summary>
internal sealed class LiveConnections(LiveSignals signals, IServiceScopeFactory scopes, ILogger<LiveConnections> log) : BackgroundService
{
    private const int MaxWaiting = 1000;

    // Machines raise these topics all day long. They are sent in batches, at a pace that a person can follow.
    private static readonly string[] Frequent = ["readings", "packets", "verdicts", "evidence"];
    private static readonly TimeSpan Pace = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Gather = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan LongestLookUp = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan CheckEvery = TimeSpan.FromSeconds(25);

    private readonly ConcurrentDictionary<LiveConnection, bool> lines = new();
    private readonly ConcurrentDictionary<string, bool> paced = new();
    private readonly ConcurrentQueue<LiveSignals.Signal> waiting = new();
    private readonly WakeSignal raised = new(),
        changed = new(),
        people = new();

    /// <summary>Applies to connections opened from now on. Proxies close a connection that is silent for a minute.</summary>
    public TimeSpan HeartbeatEvery { get; set; } = TimeSpan.FromSeconds(25);

    public void Add(LiveConnection line) => lines[line] = true;

    public void Remove(LiveConnection line) => lines.TryRemove(line, out _);

    public override Task StartAsync(CancellationToken ct)
    {
        signals.Raised += Take;
        return base.StartAsync(ct);
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken)
    {
        return Task.WhenAll(
            Repeat(raised, Timeout.InfiniteTimeSpan, Pace, TellPaced),
            Repeat(changed, Timeout.InfiniteTimeSpan, Gather, () => TellChanges(stoppingToken)),
            Repeat(people, CheckEvery, Pace, () => Ask((services, limit) => Check([.. lines.Keys], services, limit), stoppingToken))
        );

        async Task Repeat(WakeSignal signal, TimeSpan longest, TimeSpan rest, Func<Task> work)
        {
            while (true)
            {
                await signal.Wait(longest, stoppingToken);
                await work();
                await Task.Delay(rest, stoppingToken);
            }
        }
    }

    private static string[] TopicsOf(LiveSignals.Signal signal) =>
        signal.Topics.Contains(LiveTopics.Inbox) ? [.. signal.Topics, LiveTopics.Turns] : [.. signal.Topics];

    private void Take(LiveSignals.Signal signal)
    {
        if (lines.IsEmpty)
            return;
        if (signal.Topics.Contains("people"))
            people.Ring();
        if (signal.Change is not null && waiting.Count < MaxWaiting)
        {
            waiting.Enqueue(signal);
            changed.Ring();
        }
        else if (signal.Topics is [var topic] && Frequent.Contains(topic))
        {
            paced[topic] = true;
            raised.Ring();
        }
        else
            Tell(TopicsOf(signal), null);
    }

    private void Tell(string[] topics, Audience? audience)
    {
        foreach (var (line, _) in lines)
            line.Tell(topics, audience);
    }

    private Task TellPaced()
    {
        Tell([.. paced.Keys.Where(topic => paced.TryRemove(topic, out _))], null);
        return Task.CompletedTask;
    }

    private async Task TellChanges(CancellationToken ct)
    {
        List<LiveSignals.Signal> some = [];
        while (waiting.TryDequeue(out var signal))
            some.Add(signal);
        if (some.Count > 0 && !await Ask(TellConcerned, ct))
            Tell([.. some.SelectMany(TopicsOf).Distinct()], null);

        async Task TellConcerned(IServiceProvider services, CancellationToken limit)
        {
            await Check([.. lines.Keys.Where(line => line.Posts is null)], services, limit);
            var entities = await ChangedEntity.Among(services.GetRequiredService<PlatformDb>(), [.. some.SelectMany(each => each.Change!.Ids).Distinct()], limit);
            foreach (var each in some)
                Tell(TopicsOf(each), new(each.Topics, each.Change!, entities.FindAll(entity => each.Change!.Ids.Contains(entity.Id))));
        }
    }

    private static async Task Check(List<LiveConnection> some, IServiceProvider services, CancellationToken ct)
    {
        if (some.Count == 0)
            return;
        var signedIn = services.GetRequiredService<ISignedIn>();
        var ended = await services.GetRequiredService<IEndedPosts>().Among(some.ConvertAll(line => line.Reader.PostId), ct);
        var lasting = await signedIn.Lasting([.. some.Select(line => line.Session).OfType<string>()], ct);
        var posts = (await signedIn.PostsOf(some.ConvertAll(line => line.Reader.PersonId), ct)).ToLookup(post => post.PersonId);
        foreach (var line in some)
        {
            (line.SignedIn, line.Posts) = (lasting.Contains(line.Session ?? "") && !ended.Contains(line.Reader.PostId), [.. posts[line.Reader.PersonId]]);
            if (ended.Contains(line.Reader.PostId))
                line.End();
        }
    }

    // False when the database did not answer.
    private async Task<bool> Ask(Func<IServiceProvider, CancellationToken, Task> ask, CancellationToken ct)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct);
        limit.CancelAfter(LongestLookUp);
        try
        {
            await using var scope = scopes.AsSystem();
            await ask(scope.ServiceProvider, limit.Token);
            return true;
        }
        catch (Exception fault)
        {
            if (!limit.IsCancellationRequested && !fault.IsStoreAway())
                log.LogWarning(fault, "The readers of live signals could not be looked up.");
            return false;
        }
    }
}
