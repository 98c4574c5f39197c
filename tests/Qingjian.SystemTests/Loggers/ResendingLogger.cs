using System.Buffers;
using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Qingjian.Hj212;
using Qingjian.Simulator.Plants;

namespace Qingjian.SystemTests.Loggers;

/// <summary>A logger that never forgets: what is not answered is sent again, on the next connection too. It keeps a few packets under way.</summary>
/// <param name="plant">Whose packets.</param>
/// <param name="port">Port of the gateway on 127.0.0.1.</param>
/// <param name="first">Number of its first packet.</param>
/// <param name="step">Distance to the next: the number of loggers that share the running numbers.</param>
/// <param name="window">Packets under way at once.</param>
/// <param name="pause">Wait before the next packet; none by default.</param>
internal sealed class ResendingLogger(Plant plant, int port, int first, int step, int window, TimeSpan pause = default)
{
    // HJ 212 default time-out on a wired link.
    private static readonly TimeSpan ResendAfter = TimeSpan.FromSeconds(5);
    private readonly Lock guard = new();
    private readonly Dictionary<string, byte[]> waiting = [],
        answered = [];
    private readonly byte[] received = new byte[16 * 1024];
    private int next = first,
        made;
    private long began,
        sentAt;

    /// <summary>No new packets from now on; what waits for its answer is still sent again.</summary>
    public volatile bool Draining;

    /// <summary>The port of a second gateway, which it turns to when a connection ends; 0 for none.</summary>
    public int OtherPort { get; init; }

    /// <summary>New packets a second, made up for after an outage; 0 for as many as are answered.</summary>
    public double PerSecond { get; init; }

    /// <summary>Told how long after the last packet had left nothing waited any more: with a window of one, the wait for each answer.</summary>
    public Action<TimeSpan>? Waited { get; init; }

    public int Answered
    {
        get
        {
            lock (guard)
                return answered.Count;
        }
    }
    public int Waiting
    {
        get
        {
            lock (guard)
                return waiting.Count;
        }
    }

    /// <summary>Frames that were answered.</summary>
    public IReadOnlyList<byte[]> AnsweredFrames
    {
        get
        {
            lock (guard)
                return [.. answered.Values];
        }
    }

    /// <summary>Connections that were cut by the other side.</summary>
    public int Cuts { get; private set; }

    /// <summary>Packets that lay sent and unanswered when a connection was cut, over all cuts.</summary>
    public int CutUnanswered { get; private set; }

    /// <summary>Answers to packets that were never sent.</summary>
    public int Strange { get; private set; }

    public async Task Run(CancellationToken ct)
    {
        began = Stopwatch.GetTimestamp();
        for (var attempt = 0; !ct.IsCancellationRequested; attempt++)
        {
            using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
            var connected = false;
            try
            {
                await socket.ConnectAsync(IPAddress.Loopback, attempt % 2 == 1 && OtherPort != 0 ? OtherPort : port, ct);
                connected = true;
                await Talk(socket, ct);
            }
            catch (OperationCanceledException) when (ct.IsCancellationRequested)
            {
                return;
            }
            catch (SocketException) { }
            if (connected)
            {
                CutUnanswered += Waiting;
                Cuts++;
            }
            await Task.Delay(50, CancellationToken.None);
        }
    }

    private async Task Talk(Socket socket, CancellationToken ct)
    {
        using var frames = new FrameReader();
        var packets = new PacketReader();
        await SendAgain(socket, ct);
        var held = 0;
        while (true)
        {
            await SendNew(socket, ct);
            if (PerSecond > 0 && !Draining && Waiting == 0)
            {
                await Task.Delay(20, ct);
                continue;
            }
            using var patience = CancellationTokenSource.CreateLinkedTokenSource(ct);
            patience.CancelAfter(ResendAfter);
            try
            {
                var read = await socket.ReceiveAsync(received.AsMemory(held), patience.Token);
                if (read == 0)
                    return;
                held = Hear(held + read, frames, packets);
                if (Waiting == 0)
                    Waited?.Invoke(Stopwatch.GetElapsedTime(sentAt));
            }
            catch (OperationCanceledException) when (!ct.IsCancellationRequested)
            {
                await SendAgain(socket, ct);
            }
            if (pause > TimeSpan.Zero)
                await Task.Delay(pause, ct);
        }
    }

    private async Task SendAgain(Socket socket, CancellationToken ct)
    {
        byte[][] again;
        lock (guard)
            again = [.. waiting.Values];
        foreach (var frame in again)
            await socket.SendAsync(frame, ct);
    }

    private async Task SendNew(Socket socket, CancellationToken ct)
    {
        while (!Draining && Waiting < window && (PerSecond == 0 || made < Stopwatch.GetElapsedTime(began).TotalSeconds * PerSecond))
        {
            var frame = Numbered.Packet(plant, next);
            lock (guard)
                waiting.Add(Numbered.Qn(next), frame);
            (next, made, sentAt) = (next + step, made + 1, Stopwatch.GetTimestamp());
            await socket.SendAsync(frame, ct);
        }
    }

    private int Hear(int held, FrameReader frames, PacketReader packets)
    {
        var input = new ReadOnlySequence<byte>(received, 0, held);
        while (frames.TryRead(ref input, out var frame) is not FrameStatus.NeedMore and var status)
        {
            if (status == FrameStatus.Broken || packets.TryRead(frame.Segment, out var packet) == PacketStatus.Refused)
            {
                Strange++;
                continue;
            }
            // The numbered packets are a week old: the host wants to set such a clock.
            if (packet.Command == 1012)
                continue;
            if (packet.Command != 9014)
            {
                Strange++;
                continue;
            }
            lock (guard)
            {
                var qn = Encoding.ASCII.GetString(packet.Qn);
                if (waiting.Remove(qn, out var sent))
                    answered.Add(qn, sent);
                else if (!answered.ContainsKey(qn))
                    Strange++;
            }
        }
        var left = (int)input.Length;
        received.AsSpan(held - left, left).CopyTo(received);
        return left;
    }
}
