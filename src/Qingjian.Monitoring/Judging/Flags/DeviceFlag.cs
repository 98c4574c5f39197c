using Qingjian.Monitoring.Ingestion.Readings;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Judging.Flags;

internal enum DeviceFlagState
{
    [Label("待登记", Tone.Near)]
    Unknown,

    [Label("已登记", Tone.Good)]
    Registered,

    [Label("不予登记", Tone.Paused)]
    SetAside,
}

/// <summary>设备自定标记: a data flag that one logger uses outside the standard, and what an engineer says that it means.</summary>
internal sealed class DeviceFlag : IStateful<DeviceFlagState>, IOfEnterprise
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public string? EnterpriseId { get; init; }
    public required string EnterpriseName { get; init; }
    public required string Mn { get; init; }
    public required string LoggerName { get; init; }
    public required string Flag { get; init; }
    public DateTimeOffset FoundAt { get; init; }
    public StandardFlag? Meaning { get; set; }

    /// <summary>The engineer's basis for the meaning.</summary>
    public string? Basis { get; set; }

    /// <summary>The meaning has changed, and not all stored values have been judged by it yet.</summary>
    public bool Rejudging { get; set; }
    public DeviceFlagState State { get; set; }
    public long Version { get; set; }

    public static DeviceFlag Of(Station station, string flag, DateTimeOffset now) =>
        new()
        {
            Id = NewId.Make(),
            Division = station.Division,
            EnterpriseId = station.EnterpriseId,
            EnterpriseName = station.EnterpriseName,
            Mn = station.Mn,
            LoggerName = station.Name,
            Flag = flag,
            FoundAt = now,
        };

    public InboxSummary DescribeForInbox() =>
        new(
            "device-flag",
            "设备自定标记",
            $"{EnterpriseName} 标记“{Flag}”",
            LoggerName,
            State.InChinese(),
            $"/device-flags/{Id}",
            State == DeviceFlagState.Unknown ? [new InboxEntry("登记含义", FoundAt) { Permission = Permission.ManageMonitors }] : []
        );
}
