using System.Buffers;
using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Qingjian.Hj212;
using Qingjian.Monitoring.Ingestion.Gateway.Raw;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion.Gateway;

/// <summary>One connection. It holds no buffer while idle, and processes a limited number of frames in each turn, so that no connection starves
/// another.</summary>
internal sealed class StationSession : IDisposable
{
    private const int FramesPerTurn = 16;
    private static readonly TimeSpan TurnTime = TimeSpan.FromMilliseconds(10);

    // The pause after refused bytes, which limits a connection to twenty refusals a second.
    private static readonly TimeSpan RefusalPause = TimeSpan.FromMilliseconds(50);

    private readonly Socket socket;
    private readonly SessionServices services;
    private readonly FrameReader frames;
    private readonly StationKeys.Codec codec;
    private readonly SendQueue sendQueue;
    private readonly Lock readLock = new();
    private readonly DateTimeOffset connectedAt;
    private byte[]? buffer;
    private int bufferedBytes;
    private long frameBegunAt,
        lastHeardAt;
    private bool anyFrame,
        sendsBacklog;
    private int badFrames,
        strayBytes;
    private Applicant? applicant;
    private Link? link;
    private Station? station;
    private long generation,
        addressGeneration;
    private RawMarks sourceMarks;
    private byte[] lastMn = [];
    private volatile string? closeReason;

    public StationSession(Socket socket, IPAddress peer, SessionServices services)
    {
        (this.socket, this.services, Peer) = (socket, services, peer);
        PeerBytes = peer.GetAddressBytes();
        codec = services.Rules.NewArrivalCodec();
        frames = new FrameReader(services.Rules.Rulings, codec);
        sendQueue = new SendQueue(socket, services.Options);
        connectedAt = services.Now;
        lastHeardAt = connectedAt.ToUnixTimeMilliseconds();
        socket.NoDelay = true;
        socket.Blocking = false;
    }

    public IPAddress Peer { get; }

    public byte[] PeerBytes { get; }

    /// <summary>The key of its last encrypted packet; null when it has sent none.</summary>
    public StationKey? Key { get; private set; }

    /// <summary>When that packet came, in Unix milliseconds.</summary>
    public long KeyUsedAt { get; private set; }

    public DateTimeOffset LastHeardAt => DateTimeOffset.FromUnixTimeMilliseconds(Volatile.Read(ref lastHeardAt));

    /// <summary>Reads until the peer or we close.</summary>
    public async Task Run()
    {
        try
        {
            while (closeReason is null)
            {
                // Waits without a buffer until bytes are there.
                await socket.ReceiveAsync(Memory<byte>.Empty, SocketFlags.None);
                var turn = ReadOutcome.More;
                while (turn.Kind == ReadOutcomeKind.More && closeReason is null)
                {
                    turn = ReceiveAndRead();
                    if (turn.Kind == ReadOutcomeKind.Closed)
                        return;
                    if (turn.Kind == ReadOutcomeKind.Pause)
                    {
                        if (turn.For > TimeSpan.Zero)
                            await Task.Delay(turn.For);
                        else
                            await services.Commits.WaitForRoom(sendsBacklog);
                        turn = ReadOutcome.More;
                    }
                    else if (turn.Kind == ReadOutcomeKind.More)
                        await Task.Yield();
                }
            }
        }
        catch (SocketException) { }
        catch (ObjectDisposedException) { }
        finally
        {
            link?.Leave(this);
            if (applicant is not null)
                services.Links.Applicants.Remove(applicant);
            lock (readLock)
            {
                ReturnBuffer();
                frames.Dispose();
            }
            socket.Dispose();
        }
    }

    private enum ReadOutcomeKind
    {
        Done,
        More,
        Pause,
        Closed,
    }

    /// <param name="For">The length of a pause; zero means waiting for room in the queue.</param>
    private readonly record struct ReadOutcome(ReadOutcomeKind Kind, TimeSpan For = default)
    {
        public static ReadOutcome Done => new(ReadOutcomeKind.Done);
        public static ReadOutcome More => new(ReadOutcomeKind.More);
        public static ReadOutcome Closed => new(ReadOutcomeKind.Closed);
    }

    private ReadOutcome ReceiveAndRead()
    {
        lock (readLock)
        {
            if (services.Stopping)
                return ReadOutcome.Done;
            buffer ??= ArrayPool<byte>.Shared.Rent(services.Options.BufferBytes);
            var read = 0;
            if (bufferedBytes < buffer.Length)
            {
                read = socket.Receive(buffer.AsSpan(bufferedBytes), SocketFlags.None, out var error);
                if (error == SocketError.WouldBlock)
                    read = -1;
                else if (error != SocketError.Success || read == 0)
                    return ReadOutcome.Closed;
                else
                {
                    if (bufferedBytes == 0)
                        frameBegunAt = services.Now.ToUnixTimeMilliseconds();
                    bufferedBytes += read;
                    strayBytes += read;
                }
            }
            var turn = ReadFrames(final: false);
            if (turn.Kind != ReadOutcomeKind.Done)
                return turn;
            if (bufferedBytes == 0)
                ReturnBuffer();
            // A full read means there may be more.
            return read > 0 && read >= services.Options.BufferBytes / 2 ? ReadOutcome.More : ReadOutcome.Done;
        }
    }

    private ReadOutcome ReadFrames(bool final)
    {
        var since = Stopwatch.GetTimestamp();
        var input = new ReadOnlySequence<byte>(buffer!, 0, bufferedBytes);
        var turn = ReadOutcome.Done;
        for (var count = 0; ; count++)
        {
            if (!services.Commits.HasRoom(sendsBacklog))
            {
                turn = new ReadOutcome(ReadOutcomeKind.Pause);
                break;
            }
            if (count == FramesPerTurn || (count & 3) == 3 && Stopwatch.GetElapsedTime(since) > TurnTime)
            {
                turn = ReadOutcome.More;
                break;
            }
            var before = input.Length;
            var status = final ? frames.GiveUp(ref input, out var frame) : frames.TryRead(ref input, out frame);
            if (status == FrameStatus.NeedMore)
                break;
            if (before != input.Length || !final)
                frameBegunAt = services.Now.ToUnixTimeMilliseconds();
            var pause = status == FrameStatus.Complete ? Admit(frame) : HandleBrokenFrame(frame);
            if (closeReason is not null)
            {
                turn = ReadOutcome.Closed;
                break;
            }
            if (pause > TimeSpan.Zero)
            {
                turn = new ReadOutcome(ReadOutcomeKind.Pause, pause);
                break;
            }
        }
        // The unread bytes are always the end of the buffered bytes.
        var consumed = bufferedBytes - (int)input.Length;
        bufferedBytes = (int)input.Length;
        if (consumed > 0 && bufferedBytes > 0)
            buffer.AsSpan(consumed, bufferedBytes).CopyTo(buffer);
        if (strayBytes > services.Options.MostStrayBytes && turn.Kind == ReadOutcomeKind.Done)
            CloseAsBad("stray-bytes");
        return closeReason is null ? turn : ReadOutcome.Closed;
    }

    private TimeSpan Admit(in Frame frame)
    {
        var now = services.Now;
        anyFrame = true;
        Volatile.Write(ref lastHeardAt, now.ToUnixTimeMilliseconds());
        var status = services.Rules.Reader.TryRead(frame.Segment, out var packet);
        if (status == PacketStatus.Refused)
            return QuarantineFault(frame.Raw, packet.Fault, packet.Mn, packet.Command, now);

        badFrames = strayBytes = 0;
        if (packet.Mn.IsEmpty)
            return HandleWithoutMn(frame, packet, now);
        FindStation(packet.Mn);
        var admission = AdmitPacket.Decide(frame, packet, station, services.Admitting, now);
        if (!admission.IsAdmitted)
        {
            if (admission.Reason == RefusalReasons.OutsideTimeWindow)
                link!.RecordOutOfTime(packet, now);
            else if (admission.Reason == RefusalReasons.Unencrypted)
                link!.RecordUnencrypted(now);
            services.Quarantine(this, frame.Raw, admission.Reason!, admission.Detail, packet.Mn, packet.Command, now);
            return RefusalPause;
        }
        link!.RecordPacket(packet, frame.Findings | packet.Findings, this, now);
        if (frame.WasEncrypted)
            (Key, link.Key, KeyUsedAt) = (codec.LastTried, codec.LastTried, now.ToUnixTimeMilliseconds());
        services.Hears.Heard(station!, packet);
        var entry = RawEntry.Of(packet, frame, station!, admission.Marks | sourceMarks, PeerBytes, now.ToUnixTimeMilliseconds());
        (entry.Owner, entry.Line) = (this, link);
        sendsBacklog = KeptPackets.IsBacklog(packet, now);
        services.Commits.Add(entry, frame.Raw, services.BuildAnswer(packet), sendsBacklog);
        return link.Throttle(services.Options.PacketsPerSecond, services.Options.PacketBurst, now.ToUnixTimeMilliseconds());
    }

    // Handles a packet without an MN. A connection serves one applicant, whose first request is answered once it is stored; repeats cost no query.
    private TimeSpan HandleWithoutMn(in Frame frame, in Packet packet, DateTimeOffset now)
    {
        if (packet.Command != 1001)
        {
            if (applicant?.Offered is { } offered)
                services.Hears.Heard(offered, packet);
            else
                Refuse(frame.Raw, packet.Command, "应答没有 MN，平台也未向该连接下发过 MN");
        }
        else if (Hardware.Of(packet) is not { } hardware)
            Refuse(frame.Raw, 1001, "缺少数采仪编号 i23005，或硬件序号过长、含有不能使用的字符");
        else if (applicant is not null && applicant.Hardware != hardware)
            Refuse(frame.Raw, 1001, "同一条连接已经用其他硬件序号申请过");
        else
        {
            applicant ??= new Applicant(this, hardware, Encoding.ASCII.GetString(packet.St));
            applicant.SetRequest(new(now, packet.Pw.ToArray(), frame.Raw.ToArray(), services.BuildAnswer(packet).ToArray()));
            if (!services.Links.Applicants.TryAdd(applicant))
                Refuse(frame.Raw, 1001, "同时申请入网的连接过多");
        }
        return RefusalPause;
    }

    /// <summary>Holds a packet without MN in the quarantine, within the bounds for strangers.</summary>
    public void Refuse(ReadOnlySpan<byte> raw, int cn, string why) =>
        services.Quarantine(this, raw, RefusalReasons.NotEnrolled, why, default, cn, services.Now);

    // Most connections carry one MN: the registry is asked again only when the MN or the snapshot changes.
    private void FindStation(ReadOnlySpan<byte> mn)
    {
        if (generation == services.Stations.Generation && addressGeneration == services.Addresses.Generation && mn.SequenceEqual(lastMn))
            return;
        (generation, addressGeneration) = (services.Stations.Generation, services.Addresses.Generation);
        lastMn = mn.ToArray();
        var found = services.Stations.Find(mn);
        if (found?.Mn != station?.Mn)
            link?.Leave(this);
        station = found;
        if (station is null)
        {
            link = null;
            return;
        }
        sourceMarks = services.Addresses.Trusts(station.Mn, Peer) ? RawMarks.None : RawMarks.SourceUnverified;
        link = services.Links.GetOrAdd(station.Mn);
        link.Join(this, services.Options.ThirdConnectionCloses, services.Now)?.Close("third-connection");
        services.Doorkeeper.MarkRegistered(Peer);
    }

    private TimeSpan HandleBrokenFrame(in Frame frame)
    {
        var at = frame.Raw.IndexOf("MN="u8);
        var mn = at < 0 ? default : frame.Raw[(at + 3)..];
        var end = mn.IndexOfAny((byte)';', (byte)'&', (byte)'\r');
        return QuarantineFault(frame.Raw, frame.Fault, end < 0 ? mn : mn[..end], 0, services.Now);
    }

    private TimeSpan QuarantineFault(ReadOnlySpan<byte> raw, Fault fault, ReadOnlySpan<byte> mn, int cn, DateTimeOffset now)
    {
        var entry = fault.Entry;
        var text =
            fault.Rule == Finding.EncryptedNoKey && services.Stations.Find(mn) is { HasKey: true }
                ? "2025版加密包，登记的密钥无法解密：请核对数采仪现用的密钥，改正登记后重放"
                : entry.Text;
        var detail = $"第 {fault.Offset + 1} 字节：{text}";
        // For a well-formed frame with an unregistered MN, the missing registration is the reason given, whatever else is wrong.
        if (cn != 0 && !mn.IsEmpty && services.Stations.Find(mn) is null)
            services.Quarantine(this, raw, RefusalReasons.UnknownMn, $"MN 未登记；{detail}", mn, cn, now);
        else if (fault.Rule == Finding.EncryptedNoKey && services.Stations.Find(mn) is { KeyLost: true })
            services.Quarantine(this, raw, RefusalReasons.KeyLost, "平台的密封密钥丢失，登记的加密密钥无法读取，暂时无法解密", mn, cn, now);
        else
            services.Quarantine(this, raw, entry.Code, detail, mn, cn, now);
        if (++badFrames >= services.Options.MostBadFrames)
            CloseAsBad("bad-frames");
        return RefusalPause;
    }

    private void CloseAsBad(string reason)
    {
        services.Doorkeeper.SlowDown(Peer, services.Now);
        Close(reason);
    }

    /// <summary>Returns an MN as this connection spells it: the registry uses upper case, but a logger may recognise its MN in lower case only.</summary>
    public string GetMnSpelling(string mn)
    {
        var heard = Encoding.ASCII.GetString(lastMn);
        return string.Equals(heard, mn, StringComparison.OrdinalIgnoreCase) ? heard : mn;
    }

    /// <summary>Sends answers or commands; called from any thread.</summary>
    /// <returns>False when the connection is gone or does not take what it is sent.</returns>
    public bool Send(ReadOnlySpan<byte> bytes)
    {
        if (closeReason is not null)
            return false;
        if (sendQueue.Send(bytes, services.Now))
            return true;
        Close("unsent");
        return false;
    }

    /// <summary>Looks at the clocks of this connection; called once a second.</summary>
    public void CheckTimeouts(DateTimeOffset now)
    {
        if (sendQueue.IsStuck(now))
            Close("unsent");
        else if (!anyFrame && now - connectedAt > services.Options.FirstFrameWithin)
            Close("no-frame");
        else if (now - LastHeardAt > services.Options.IdleWithin)
            Close("idle");
        else if (bufferedBytes > 0 && now.ToUnixTimeMilliseconds() - Volatile.Read(ref frameBegunAt) > services.Options.FrameWithin.TotalMilliseconds)
            GiveUpFrame();
    }

    private void GiveUpFrame()
    {
        lock (readLock)
        {
            if (bufferedBytes == 0 || buffer is null)
                return;
            var before = badFrames;
            ReadFrames(final: true);
            // The buffer contained no valid frame.
            if (bufferedBytes == 0 && badFrames > before)
                Close("frame-unfinished");
        }
    }

    public void Close(string reason)
    {
        if (Interlocked.CompareExchange(ref closeReason, reason, null) is not null)
            return;
        services.Health.CountClosed(reason);
        if (services.Log.IsEnabled(LogLevel.Debug))
            services.Log.LogDebug("Connection from {Peer} closed: {Reason}.", Peer, reason);
        try
        {
            socket.Shutdown(SocketShutdown.Both);
        }
        catch (SocketException) { }
        catch (ObjectDisposedException) { }
        socket.Dispose();
    }

    private void ReturnBuffer()
    {
        if (buffer is null)
            return;
        ArrayPool<byte>.Shared.Return(buffer);
        buffer = null;
        bufferedBytes = 0;
    }

    public void Dispose() => Close("stop");
}
