using System.Buffers;
using System.IO.Pipelines;
using System.Net;
using System.Net.Sockets;
using Qingjian.Hj212;

namespace Qingjian.Monitoring.Ingestion.Forwarding;

/// <summary>One connection to an upper platform. Several monitors may each have one packet on it that waits for its answer.</summary>
internal sealed class Uplink : IDisposable
{
    private const int MaxUnexpectedBytes = 64 * 1024;

    // A proxy in front of a dead platform accepts the connection and then closes it. Packets that need no answer would be lost in that moment.
    private static readonly TimeSpan SettleDelay = TimeSpan.FromMilliseconds(100);

    private readonly Socket socket;
    private readonly Action<string> noteFault;
    private readonly SemaphoreSlim writing = new(1);
    private readonly List<(PacketHead Head, TaskCompletionSource<bool> Answered)> waiting = [];
    private readonly HashSet<string> monitors = [];
    private volatile bool closed,
        ambiguous;
    private long silentSince,
        usedAt;

    private Uplink(Socket socket, Action<string> noteFault) => (this.socket, this.noteFault) = (socket, noteFault);

    public bool IsOpen => !closed;

    /// <summary>It has carried several monitors, and an answer named none of them.</summary>
    public bool IsAmbiguous => ambiguous;

    /// <summary>Ticks of its last packet.</summary>
    public long UsedAt => Interlocked.Read(ref usedAt);

    /// <summary>How long an answer has been outstanding without any answer arriving.</summary>
    public TimeSpan Silence => Interlocked.Read(ref silentSince) is > 0 and var since ? TimeSpan.FromMilliseconds(Environment.TickCount64 - since) : default;

    /// <summary>Null, with a note, when the platform cannot be reached.</summary>
    public static async Task<Uplink?> Open(IPEndPoint endpoint, TimeSpan timeout, Action<string> noteFault, CancellationToken ct)
    {
        Uplink? link = null;
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct);
        limit.CancelAfter(timeout + TimeSpan.FromSeconds(3));
        try
        {
            link = new(new Socket(endpoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true }, noteFault);
            link.socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, true);
            link.socket.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveTime, 60);
            await link.socket.ConnectAsync(endpoint, limit.Token);
            _ = link.Listen();
            await Task.Delay(SettleDelay, ct);
            if (link.IsOpen)
                return link;
            noteFault("平台接受连接后立即断开");
        }
        catch (Exception fault) when (fault is SocketException or OperationCanceledException)
        {
            if (!ct.IsCancellationRequested)
                noteFault(
                    (fault as SocketException)?.SocketErrorCode switch
                    {
                        SocketError.ConnectionRefused => "平台拒绝连接：对方未监听该端口",
                        null or SocketError.TimedOut => "连接超时：线路不通，或被防火墙拦截",
                        var other => $"无法连接平台（{other}）",
                    }
                );
        }
        link?.Dispose();
        return null;
    }

    /// <summary>True when the packet is written and, where it asks for that, answered in time.</summary>
    public async Task<bool> Send(Outbound packet, TimeSpan timeout, CancellationToken ct)
    {
        var awaited = (packet.Head, Answered: new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously));
        Interlocked.Exchange(ref usedAt, Environment.TickCount64);
        // The monitor is recorded even for a packet that asks for no answer, because some platforms answer every packet.
        lock (waiting)
            monitors.Add(packet.Raw.Mn);
        if (!packet.Head.AnswerWanted)
            return await Write(WithLineEnd(packet.Raw.Frame), timeout, ct);
        lock (waiting)
            waiting.Add(awaited);
        try
        {
            Interlocked.CompareExchange(ref silentSince, Environment.TickCount64, 0);
            return await Write(WithLineEnd(packet.Raw.Frame), timeout, ct) && await awaited.Answered.Task.WaitAsync(timeout, ct);
        }
        catch (Exception fault) when (fault is TimeoutException or OperationCanceledException)
        {
            return false;
        }
        finally
        {
            lock (waiting)
                waiting.Remove(awaited);
        }
    }

    // A packet is stored as soon as its CRC has come, also without its CR LF. A platform that reads by lines would join it to the next.
    private static byte[] WithLineEnd(byte[] frame) => frame.AsSpan().EndsWith("\r\n"u8) ? frame : [.. frame.AsSpan().TrimEnd("\r\n"u8), .. "\r\n"u8];

    // Half a frame corrupts everything after it, so an unfinished write closes the connection, which also ends the waits of the other senders.
    private async Task<bool> Write(byte[] frame, TimeSpan timeout, CancellationToken ct)
    {
        await writing.WaitAsync(CancellationToken.None);
        try
        {
            using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct);
            limit.CancelAfter(timeout);
            for (var at = 0; at < frame.Length; )
                at += await socket.SendAsync(frame.AsMemory(at), limit.Token);
            return true;
        }
        catch (Exception fault) when (fault is SocketException or ObjectDisposedException or OperationCanceledException)
        {
            if (fault is OperationCanceledException && !closed && !ct.IsCancellationRequested)
                noteFault("平台不再读取报文，已断开重连");
            Dispose();
            return false;
        }
        finally
        {
            writing.Release();
        }
    }

    private async Task Listen()
    {
        PipeReader? pipe = null;
        try
        {
            using var frames = new FrameReader();
            pipe = PipeReader.Create(new NetworkStream(socket, ownsSocket: false), new StreamPipeReaderOptions(useZeroByteReads: true));
            for (long unexpectedBytes = 0; await pipe.ReadAsync() is var read; )
            {
                var rest = read.Buffer;
                unexpectedBytes = ReadAnswers(frames, ref rest) ? 0 : unexpectedBytes + read.Buffer.Length - rest.Length;
                if (unexpectedBytes + rest.Length > MaxUnexpectedBytes)
                    noteFault("平台发来大量非应答内容，已断开重连");
                if (unexpectedBytes + rest.Length > MaxUnexpectedBytes || read.IsCompleted)
                    break;
                pipe.AdvanceTo(rest.Start, rest.End);
            }
        }
        catch (Exception fault) when (fault is IOException or SocketException or ObjectDisposedException)
        {
            // Waiting senders are notified by Dispose below.
        }
        finally
        {
            Dispose();
            pipe?.Complete();
        }
    }

    /// <summary>True when a packet got its answer.</summary>
    private bool ReadAnswers(FrameReader frames, ref ReadOnlySequence<byte> input)
    {
        var answered = false;
        while (frames.TryRead(ref input, out var frame) is var status and not FrameStatus.NeedMore)
            if (status == FrameStatus.Broken)
                noteFault("平台发来的报文无法读取：长度或校验码不正确");
            else if (PacketHead.Parse(frame.Segment) is var head && head.IsAnswer)
                answered |= MatchAnswer(head);
            else
                noteFault($"平台下发了命令 CN={head.Command}，未执行，也未转给数采仪");
        return answered;
    }

    private bool MatchAnswer(PacketHead answer)
    {
        lock (waiting)
        {
            // Monitors share QNs. Even where only one packet waits, this may be the late answer to another.
            if (answer.Mn.Length == 0 && monitors.Count > 1)
            {
                if (!ambiguous)
                    noteFault("平台的应答没有 MN，无法确定对应的设备，已改用每个 MN 单独连接并重发。请在“修改”中打开该项");
                ambiguous = true;
                waiting.ForEach(each => each.Answered.TrySetResult(false));
                return false;
            }
            var at = waiting.FindIndex(each => answer.Answers(each.Head));
            if (at < 0)
                return false;
            Interlocked.Exchange(ref silentSince, 0);
            waiting[at].Answered.TrySetResult(true);
            waiting.RemoveAt(at);
            return true;
        }
    }

    public void Dispose()
    {
        closed = true;
        socket.Dispose();
        lock (waiting)
            waiting.ForEach(each => each.Answered.TrySetResult(false));
    }
}
