using System.Runtime.CompilerServices;
using System.Text.Json.Serialization;
using System.Threading.Channels;
using Qingjian.Platform.Core.Access;

namespace Qingjian.Platform.Messaging.Live;

/// <summary>One event of the stream.</summary>
/// <param name="Ids">The entities that changed and those that they belong to; null when it may be any entity of the topic.</param>
internal sealed record Look(string Topic, [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] IReadOnlyCollection<string>? Ids = null);

/// <summary>The pending notifications of one open page. Signals of one topic are merged, so a slow reader loses none and delays nobody.</summary>
internal sealed class LiveConnection(Caller reader, string? session)
{
    /// <summary>Beyond this many entities, the signal stands for its whole topic.</summary>
    public const int MaxIds = 100;

    // Lines also enter an inbox as time passes, without any action, so the page is told to reload it every five minutes.
    private const int BeatsPerInbox = 12;

    // Even without ids, these topics would reveal to outsiders when the bureau plans its visits.
    private static readonly string[] Planning = ["tasks", "draws", "target-lists", "campaigns", "outings", "notebooks", "video-calls", "sightings"];
    private static readonly TimeSpan Gather = TimeSpan.FromMilliseconds(100);

    private readonly Lock gate = new();
    private readonly Dictionary<string, HashSet<string>?> untold = [];
    private readonly Channel<bool> bell = Channel.CreateBounded<bool>(1);

    public Caller Reader => reader;
    public string? Session => session;

    /// <summary>All posts of the reader, since his inbox page also counts what waits in the others; null until they have been read.</summary>
    public IReadOnlyList<Caller>? Posts { get; set; }

    /// <summary>Whether the reader's session was still valid at the latest check. Only such readers receive ids.</summary>
    public bool SignedIn { get; set; }

    public TimeSpan HeartbeatEvery { get; init; } = Timeout.InfiniteTimeSpan;

    public void Tell(IEnumerable<string> topics, Audience? audience = null) =>
        Tell(
            from topic in topics
            where audience is null || Posts is null || audience.Hears(reader, topic) || Posts.Any(post => audience.Hears(post, topic))
            select new Look(topic, SignedIn ? audience?.IdsFor(reader, topic)?.ToList() : null)
        );

    public void Tell(IEnumerable<Look> looks)
    {
        lock (gate)
        {
            foreach (var (topic, ids) in looks.Where(look => reader.May(Permission.ReadClues) || !Planning.Contains(look.Topic)))
            {
                var all = ids is null ? null : untold.GetValueOrDefault(topic, []);
                all?.UnionWith(ids!);
                untold[topic] = all?.Count <= MaxIds ? all : null;
            }
            if (untold.Count > 0)
                bell.Writer.TryWrite(true);
        }
    }

    public void End() => bell.Writer.TryComplete();

    /// <summary>Yields the pending events whenever there are any, until the connection ends.</summary>
    public async IAsyncEnumerable<List<Look>> Listen([EnumeratorCancellation] CancellationToken ct)
    {
        var beats = 0;
        await using var beat = new Timer(
            _ => Tell(++beats % BeatsPerInbox == 0 ? [LiveTopics.Heartbeat, LiveTopics.Inbox] : new[] { LiveTopics.Heartbeat }),
            null,
            HeartbeatEvery,
            HeartbeatEvery
        );
        await foreach (var _ in bell.Reader.ReadAllAsync(ct))
        {
            List<Look> looks;
            lock (gate)
            {
                looks = [.. untold.Select(each => new Look(each.Key, each.Value))];
                untold.Clear();
            }
            yield return looks;
            await Task.Delay(Gather, ct);
        }
    }
}
