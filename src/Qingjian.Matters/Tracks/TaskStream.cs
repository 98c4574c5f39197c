namespace Qingjian.Matters.Tracks;

/// <summary>The result of the last probe of a stream.</summary>
internal enum StreamState
{
    /// <summary>The stream's address lies outside the networks that the program may call.</summary>
    [Label("未探测", Tone.Paused)]
    Unprobed,

    [Label("有应答", Tone.Good)]
    Answering,

    [Label("无应答", Tone.Bad)]
    Silent,
}

/// <summary>Where the bureau's own video platform shows a task. Reached through its task alone.</summary>
internal sealed class TaskStream : IVersioned
{
    public required string TaskId { get; init; }
    public required string Address { get; set; }
    public StreamState State { get; set; }

    /// <summary>Why it is silent; empty otherwise.</summary>
    public string Fault { get; set; } = "";

    /// <summary>Since when it is in its state.</summary>
    public DateTimeOffset Since { get; set; }
    public long Version { get; set; }

    /// <summary>Applies the result of a probe: null means not probed, empty means answering. Returns true when the state has changed.</summary>
    public bool ApplyProbe(string? fault, DateTimeOffset now)
    {
        var state = fault switch
        {
            null => StreamState.Unprobed,
            "" => StreamState.Answering,
            _ => StreamState.Silent,
        };
        if (state == State)
            return false;
        (State, Fault, Since) = (state, fault ?? "", now);
        return true;
    }

    public string DescribeState() => Fault.Length == 0 ? State.InChinese() : $"{State.InChinese()}（{Fault}）";

    public StreamView View() => new(new Uri(Address).Authority, State, Fault, Since, Version);
}

/// <summary>A stream without its address, which is handed out only with a line in the log.</summary>
internal sealed record StreamView(string Host, StreamState State, string Fault, DateTimeOffset Since, long Version);
