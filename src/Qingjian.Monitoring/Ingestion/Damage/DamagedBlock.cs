namespace Qingjian.Monitoring.Ingestion.Damage;

internal enum DamagedBlockState
{
    [Label("待处理", Tone.Bad)]
    Found,

    [Label("已确认", Tone.Paused)]
    Acknowledged,

    [Label("已恢复", Tone.Good)]
    Readable,
}

internal enum DamagedBlockKind
{
    [Label("原始报文")]
    Packets,

    [Label("归档小时数据")]
    Hours,
}

/// <summary>数据损坏: a stored block of raw packets or of archived hours that cannot be read. Its bytes stay where they are.</summary>
internal sealed class DamagedBlock : IStateful<DamagedBlockState>, IInstallationWide
{
    public required string Id { get; init; }
    public DamagedBlockKind Kind { get; init; }

    /// <summary>What every page and message calls it.</summary>
    public required string Name { get; init; }

    /// <summary>The logger of a block of hours; empty for packets.</summary>
    public string Mn { get; init; } = "";

    /// <summary>The first commit of a block of packets, or the start of a block of hours as its store counts it.</summary>
    public long Start { get; init; }

    /// <summary>The month of its file or partition, such as 2026-11.</summary>
    public required string Month { get; init; }

    /// <summary>When its packets were received, or which hours it holds.</summary>
    public DateTimeOffset FromAt { get; init; }
    public DateTimeOffset ToAt { get; init; }

    /// <summary>Null for hours, and where the keys of the packets cannot be read either.</summary>
    public int? Packets { get; init; }
    public DateTimeOffset FoundAt { get; init; }
    public DamagedBlockState State { get; set; }
    public long Version { get; set; }

    public string Describe() =>
        Kind == DamagedBlockKind.Hours
            ? Name
            : $"{BeijingTime.ClockOf(FromAt):yyyy年M月d日HH:mm}至{BeijingTime.ClockOf(ToAt):M月d日HH:mm}收到的{Packets:0条}原始报文（{Name}）";

    public InboxSummary DescribeForInbox() =>
        new(
            "damaged-block",
            "系统",
            $"无法读取{Describe()}",
            "系统自检",
            State.InChinese(),
            $"/damaged-blocks/{Id}",
            State == DamagedBlockState.Found ? [new InboxEntry("检查磁盘和备份", FoundAt) { Permission = Permission.ManageSettings }] : []
        );
}
