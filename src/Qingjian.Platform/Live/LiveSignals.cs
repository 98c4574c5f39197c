using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Microsoft.Extensions.Hosting;

namespace Qingjian.Platform.Live;

/// <summary>
/// "Look again": tells open pages that a topic changed. Carries no content, so it needs no scope. Every page that is told asks, so where many are open they
/// are told one after the other: else the questions would grow with the square of the people.
/// </summary>
/// <param name="program">Whose stop ends all listening; null where nothing stops.</param>
public sealed class LiveSignals(IHostApplicationLifetime? program = null)
{
    /// <summary>The topic that is heard every 25 seconds: proxies cut a line that is silent for a minute.</summary>
    public const string Heartbeat = "heartbeat";

    /// <summary>Alarms for the duty desk, which wait for nobody.</summary>
    public const string DutyTopic = "duty";

    /// <summary>So many open pages are told at once.</summary>
    internal const int Few = 20;

    private static readonly TimeSpan AfterOwnAct = TimeSpan.FromSeconds(15);

    private readonly ConcurrentDictionary<Listener, bool> listeners = new();

    internal TimeSpan HeartbeatEvery { get; init; } = TimeSpan.FromSeconds(25);

    /// <summary>What each page beyond the few adds to the time within which all are told.</summary>
    internal TimeSpan EachPage { get; init; } = TimeSpan.FromMilliseconds(200);

    /// <summary>Says that rows of <paramref name="topic"/> (orders, packets, inbox …) may have changed.</summary>
    public void Raise(string topic)
    {
        var within = EachPage * Math.Max(0, listeners.Count - Few);
        foreach (var (listener, _) in listeners)
            listener.Hear(topic, topic == DutyTopic ? TimeSpan.Zero : within * Random.Shared.NextDouble());
    }

    /// <summary>Topics as they are raised, and the <see cref="Heartbeat"/>, until cancelled or until the program is told to stop.
    /// A slow reader loses the oldest, never blocks the writer.</summary>
    public IAsyncEnumerable<string> Listen(CancellationToken stop) => Listen(null, stop);

    /// <summary>The same for a page of this person.</summary>
    internal async IAsyncEnumerable<string> Listen(string? personId, [EnumeratorCancellation] CancellationToken stop)
    {
        using var listener = new Listener(personId, HeartbeatEvery);
        listeners[listener] = true;
        // An open line is a request under way: the web server would wait for its end as long as it may.
        using var end = program?.ApplicationStopping.Register(() => listener.Line.Writer.TryComplete());
        try
        {
            await foreach (var topic in listener.Line.Reader.ReadAllAsync(stop))
                yield return topic;
        }
        finally
        {
            listeners.TryRemove(listener, out _);
        }
    }

    /// <summary>The person is changing something: for a while his own pages do not wait their turn.</summary>
    internal void Acts(string personId)
    {
        foreach (var (listener, _) in listeners)
            if (listener.PersonId == personId)
                listener.Hurry(AfterOwnAct);
    }
}
