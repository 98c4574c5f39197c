using System.Threading.Channels;

namespace Qingjian.Platform.Live;

/// <summary>One open page: the topics that wait for its turn, each once, and its line.</summary>
internal sealed class Listener : IDisposable
{
    private readonly HashSet<string> waiting = [];
    private readonly Timer turn,
        beat;
    private long hurriedUntil;

    public Listener(string? personId, TimeSpan heartbeatEvery)
    {
        PersonId = personId;
        turn = new Timer(_ => Tell());
        beat = new Timer(_ => Line.Writer.TryWrite(LiveSignals.Heartbeat), null, heartbeatEvery, heartbeatEvery);
    }

    public string? PersonId { get; }

    public Channel<string> Line { get; } = Channel.CreateBounded<string>(new BoundedChannelOptions(64) { FullMode = BoundedChannelFullMode.DropOldest });

    /// <summary>Tells the topic after a while, or with those that wait already.</summary>
    public void Hear(string topic, TimeSpan after)
    {
        lock (waiting)
            if (after == TimeSpan.Zero || Environment.TickCount64 < hurriedUntil)
                Line.Writer.TryWrite(topic);
            else if (waiting.Add(topic) && waiting.Count == 1)
                turn.Change(after, Timeout.InfiniteTimeSpan);
    }

    /// <summary>Lets nothing wait for so long.</summary>
    public void Hurry(TimeSpan length)
    {
        lock (waiting)
            hurriedUntil = Environment.TickCount64 + (long)length.TotalMilliseconds;
    }

    public void Dispose()
    {
        turn.Dispose();
        beat.Dispose();
    }

    private void Tell()
    {
        lock (waiting)
        {
            foreach (var topic in waiting)
                Line.Writer.TryWrite(topic);
            waiting.Clear();
        }
    }
}
