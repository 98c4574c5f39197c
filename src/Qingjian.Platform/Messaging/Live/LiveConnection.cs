using System.Runtime.CompilerServices;
using System.Text.Json.Serialization;
using System.Threading.Channels;
using Qingjian.Platform.Core.Access;

namespace Qingjian.Platform.Messaging.Live;

/// <summary>One event of the stream.</summary>
/// <param name="Ids">The entities that changed and those that they belong to; null when it may be any entity of the topic.</param>
internal sealed record LiveEvent(string Topic, [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] IReadOnlyCollection<string>? Ids = null);

/// <summary>The pending notifications of one open page. Signals of one topic are merged, so a slow reader loses none and delays nobody.</summary>
internal sealed class LiveConnection(Caller reader, string? session)
{
    /// <summary>Beyond this many entities, the signal stands for its whole topic.</summary>
    public const int MaxIds = 100;

    // Lines also enter an inbox as time passes, without any action, so the page is told to reload it every five minutes.
    private const int BeatsPerInbox = 12;

    // Even without ids, these topics would reveal to outsiders when the bureau plans its visits.
    private static readonly string[] PlanningTopics = ["tasks", "draws", "target-lists", "campaigns", "outings", "notebooks", "video-calls", "sightings"];
    private static readonly TimeSpan BatchDelay = TimeSpan.FromMilliseconds(100);

    private readonly Lock gate = new();
    private readonly Dictionary<string, HashSet<string>?> pendingIds = [];
    private readonly Channel<bool> wakeUp = Channel.CreateBounded<bool>(1);

    public Caller Reader => reader;
    public string? Session => session;

    /// <summary>All posts of the reader, since his inbox page also counts what waits in the others; null until they have been read.</summary>
    public IReadOnlyList<Caller>? Posts { get; set; }

    /// <summary>Whether the reader's session was still valid at the latest check. Only such readers receive ids.</summary>
    public bool SignedIn { get; set; }

    public TimeSpan HeartbeatEvery { get; init; } = Timeout.InfiniteTimeSpan;

    public void Notify(IEnumerable<string> topics, Audience? audience = null) =>
        Notify(
            from topic in topics
            where audience is null || Posts is null || audience.ShouldNotify(reader, topic) || Posts.Any(post => audience.ShouldNotify(post, topic))
            select new LiveEvent(topic, SignedIn ? audience?.IdsFor(reader, topic)?.ToList() : null)
        );

    public void Notify(IEnumerable<LiveEvent> events)
    {
        lock (gate)
        {
            foreach (var (topic, ids) in events.Where(look => reader.May(Permission.ReadClues) || !PlanningTopics.Contains(look.Topic)))
            {
                var all = ids is null ? null : pendingIds.GetValueOrDefault(topic, []);
                all?.UnionWith(ids!);
                pendingIds[topic] = all?.Count <= MaxIds ? all : null;
            }
            if (pendingIds.Count > 0)
                wakeUp.Writer.TryWrite(true);
        }
    }

    public void End() => wakeUp.Writer.TryComplete();

    /// <summary>Yields the pending events whenever there are any, until the connection ends.</summary>
    public async IAsyncEnumerable<List<LiveEvent>> Listen([EnumeratorCancellation] CancellationToken ct)
    {
        var beats = 0;
        await using var beat = new Timer(
            _ => Notify(++beats % BeatsPerInbox == 0 ? [LiveTopics.Heartbeat, LiveTopics.Inbox] : new[] { LiveTopics.Heartbeat }),
            null,
            HeartbeatEvery,
            HeartbeatEvery
        );
        await foreach (var _ in wakeUp.Reader.ReadAllAsync(ct))
        {
            List<LiveEvent> events;
            lock (gate)
            {
                events = [.. pendingIds.Select(each => new LiveEvent(each.Key, each.Value))];
                pendingIds.Clear();
            }
            yield return events;
            await Task.Delay(BatchDelay, ct);
        }
    }
}
