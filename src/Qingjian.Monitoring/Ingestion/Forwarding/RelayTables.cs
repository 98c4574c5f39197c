namespace Qingjian.Monitoring.Ingestion.Forwarding;

/// <summary>How the last try to reach a platform went.</summary>
internal enum RelayLine
{
    [Label("尚未发送")]
    Untried,

    [Label("畅通", Tone.Good)]
    Flowing,

    [Label("无法连接", Tone.Bad)]
    Unreachable,

    [Label("未应答", Tone.Bad)]
    Silent,

    [Label("地址未获允许", Tone.Bad)]
    Barred,
}

/// <summary>How far the queue of a platform has come. Like the other rows here this row is not written by anybody's action: <see cref="RelayBook"/> writes
/// it.</summary>
internal sealed record RelayProgress
{
    public required string RelayId { get; init; }

    /// <summary>The cursor into the raw store: every packet up to it has been sent, set aside or not selected.</summary>
    public long Position { get; set; }

    /// <summary>The number of waiting packets after the cursor.</summary>
    public long Ahead { get; set; }
    public long Sent { get; set; }
    public long GivenUp { get; set; }
    public RelayLine Line { get; set; }
    public DateTimeOffset LineSince { get; set; }

    /// <summary>When a worker last looked after it.</summary>
    public DateTimeOffset SeenAt { get; set; }

    /// <summary>The errand that was last taken up.</summary>
    public string ErrandId { get; set; } = "";

    /// <summary>The last MN whose packets the errand has put into the queue; null once the errand is finished.</summary>
    public string? ErrandMn { get; set; }

    public bool IsRunning(RelayErrand? errand) => errand is not null && (errand.Id != ErrandId || ErrandMn is not null);
}

/// <summary>A packet that the cursor has passed and that waits with the other packets of its monitor, so that other monitors can continue.</summary>
internal sealed class RelayPacket
{
    public required string RelayId { get; init; }
    public required string Mn { get; init; }
    public long Packet { get; init; }
}

/// <summary>Five minutes of the curve.</summary>
internal sealed class RelaySlot
{
    public required string RelayId { get; init; }
    public DateTimeOffset At { get; init; }
    public long Sent { get; init; }
    public long Waiting { get; init; }
}

/// <summary>Something that went wrong: when last, and how often.</summary>
internal sealed class RelayFault
{
    public required string RelayId { get; init; }
    public required string Words { get; init; }
    public DateTimeOffset At { get; init; }
    public long Times { get; init; }
}

internal static class RelayTables
{
    public static void Map(ModelBuilder model)
    {
        model.Entity<Relay>(relay =>
        {
            relay.Property(row => row.Choice).AsJson();
            relay.Property(row => row.Errand).AsJson();
        });
        model.Entity<RelayProgress>().HasKey(row => row.RelayId);
        model.Entity<RelayPacket>().HasKey(nameof(RelayPacket.RelayId), nameof(RelayPacket.Mn), nameof(RelayPacket.Packet));
        model.Entity<RelaySlot>().HasKey(row => new { row.RelayId, row.At });
        model.Entity<RelayFault>().HasKey(row => new { row.RelayId, row.Words });
    }
}
