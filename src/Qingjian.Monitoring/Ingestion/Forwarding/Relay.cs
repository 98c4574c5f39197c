using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion.Forwarding;

internal enum RelayState
{
    [Label("转发中", Tone.Accent)]
    Running,

    [Label("已暂停", Tone.Paused)]
    Paused,

    [Label("已停用")]
    Ended,
}

/// <summary>数据转发: one upper platform that gets our packets as they came.</summary>
internal sealed class Relay : IStateful<RelayState>
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public string Name { get; set; } = "";
    public string Address { get; set; } = "";
    public int Port { get; set; }

    /// <summary>The platform wants a connection of its own for each MN.</summary>
    public bool PerMonitor { get; set; }
    public int AnswerSeconds { get; set; }
    public int Resends { get; set; }
    public required PacketChoice Choice { get; set; }

    /// <summary>The span that was last asked to be sent again.</summary>
    public RelayErrand? Errand { get; set; }
    public DateTimeOffset CreatedAt { get; init; }
    public RelayState State { get; set; }
    public long Version { get; set; }

    public TimeSpan AnswerTimeout() => TimeSpan.FromSeconds(AnswerSeconds);

    public InboxSummary DescribeForInbox() =>
        new(
            "relay",
            "数据转发",
            Name,
            "",
            State.InChinese(),
            $"/relays/{Id}",
            State == RelayState.Paused ? [new InboxEntry("恢复转发", CreatedAt) { Permission = Permission.ManageMonitors }] : []
        )
        {
            Group = WorkGroup.Monitoring,
        };
}

/// <summary>Which packets a platform gets.</summary>
/// <param name="Area">Division code: the monitors of its enterprises, also those that are registered later.</param>
/// <param name="Only">MNs, where it gets just these.</param>
/// <param name="Except">MNs that it does not get.</param>
/// <param name="Commands">Their CN.</param>
internal sealed record PacketChoice(string Area, IReadOnlyList<string> Only, IReadOnlyList<string> Except, IReadOnlyList<int> Commands)
{
    /// <summary>The commands with which loggers report data. Their answers to our own commands are not forwarded.</summary>
    public static readonly IReadOnlyList<int> Uploads = [2011, 2051, 2061, 2031, 2021, 2041, 2013, 2052, 2062, 2081, 2111, 3020];

    /// <summary>Builds a predicate for whether a logger's packets are selected. It is built once, because it is called for every packet.</summary>
    public Func<Station?, bool> BuildMonitorFilter()
    {
        var (area, only, except) = (DivisionScope.Prefix(Area), Only.ToHashSet(), Except.ToHashSet());
        return station =>
            station is not null
            && station.Division.StartsWith(area, StringComparison.Ordinal)
            && !except.Contains(station.Mn)
            && (only.Count > 0 ? only.Contains(station.Mn) : station.EnterpriseId != Station.NoEnterprise);
    }
}

/// <summary>A past span to be sent again.</summary>
/// <param name="Mn">Of one monitor; null for all that the platform gets.</param>
internal sealed record RelayErrand(string Id, DateTimeOffset From, DateTimeOffset Until, string? Mn);
