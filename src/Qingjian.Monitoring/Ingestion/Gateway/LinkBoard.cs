using System.Collections.Concurrent;
using Qingjian.Judgement.Supervision;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion.Gateway;

/// <summary>The lines to all monitors, by MN.</summary>
/// <param name="ruleAt">The supervision rules in force at an instant; only the law folder defines what counts as silence.</param>
/// <param name="grace">How long a packet may be overdue before its line is shown as late.</param>
internal sealed class LinkBoard(Func<DateTimeOffset, SupervisionRule?> ruleAt, TimeSpan grace)
{
    private static readonly TimeSpan UsualInterval = TimeSpan.FromMinutes(1);

    private readonly ConcurrentDictionary<string, Link> links = new(StringComparer.OrdinalIgnoreCase);

    public Link GetOrAdd(string mn) => links.GetOrAdd(mn, static (key, board) => new Link(key, board), this);

    public Link? Find(string mn) => links.GetValueOrDefault(mn);

    public IEnumerable<Link> All => links.Values;

    /// <summary>The names of the running gateways of the cluster.</summary>
    public IReadOnlySet<string> Gateways { get; set; } = new HashSet<string>();

    /// <summary>Raised when a station has asked for the time, after its 9013 has been sent.</summary>
    public event Action? TimeAsked;

    public void AskTime() => TimeAsked?.Invoke();

    /// <summary>Connected loggers that ask for an MN.</summary>
    public Applicants Applicants { get; } = new();

    /// <summary>The senders that are not registered.</summary>
    public Strangers Strangers { get; } = new();

    /// <summary>The state of a line whose last packet came at the given instant. Without rules in force, a line that has ever sent a packet counts as
    /// online.</summary>
    public LinkState StateOf(DateTimeOffset? last, Station? station, DateTimeOffset now) =>
        ruleAt(now) is { } rule ? LinkSilence.Assess(last, now, station?.RtdInterval ?? UsualInterval, rule, grace).State
        : last is null ? LinkState.Never
        : LinkState.Online;
}
