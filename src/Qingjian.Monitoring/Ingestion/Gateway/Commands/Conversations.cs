using System.Buffers;
using System.Collections.Concurrent;
using System.Linq.Expressions;
using Microsoft.Extensions.Hosting;
using Qingjian.Hj212;
using Qingjian.Monitoring.Ingestion.Storage;
using Qingjian.Platform.Operations.Cluster;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Ingestion.Gateway.Commands;

/// <summary>Runs commands over the connections of this program, one per logger at a time, and receives the loggers' answers.</summary>
internal sealed class Conversations(
    IServiceScopeFactory scopes,
    MainDatabase database,
    IStations stations,
    LinkBoard links,
    LiveSignals live,
    Node node,
    IOptions<GatewayOptions> options,
    TimeProvider clock,
    ILogger<Conversations> log
) : IPacketListener, IHostedService, IDisposable
{
    private static readonly TimeSpan ProgressInterval = TimeSpan.FromMilliseconds(300);

    private readonly ConcurrentDictionary<string, Talk> underWay = new(StringComparer.OrdinalIgnoreCase);
    private readonly ConcurrentDictionary<string, Task> running = new(StringComparer.OrdinalIgnoreCase);
    private readonly CancellationTokenSource ending = new();
    private long lastQn;

    public Talk? FindRunningTalk(string conversationId) => underWay.Values.FirstOrDefault(talk => talk.Record.Id == conversationId);

    /// <summary>Completes when the conversation has ended and its end is written; at once for one that is over.</summary>
    public Task WaitForEnd(string conversationId) => running.GetValueOrDefault(conversationId) ?? Task.CompletedTask;

    /// <param name="over">The connection to use; null for the newest.</param>
    public async Task<Outcome<string>> Send(
        string mn,
        int command,
        IReadOnlyDictionary<string, string> fields,
        Caller askedBy,
        StationSession? over,
        CancellationToken ct
    )
    {
        if (stations.Find(mn) is not { } station)
            return Refusal.Of("monitor-unknown", "未登记该数采仪");
        if (station.PasswordLost || station.KeyLost)
            return Refusal.Of("key-lost", "平台的密封密钥丢失，访问密码或加密密钥无法读取，命令未发送；请系统管理员按“系统健康”的提示放回密钥");
        if (Hj212.Commands.Find(command, Direction.Down) is not { } commandSpec || commandSpec.Since == 2005)
            return Refusal.Of("command-unknown", $"{command} 不是可以下发的命令，请从命令表中选择");
        if (links.Find(station.Mn) is not { } link || (over ?? link.Session) is not { } session)
            return Refusal.Of("logger-not-connected", "该数采仪当前未连接，命令未发送；请待其上线后再试");
        var composed = Composition.Of(commandSpec, fields);
        if (composed.Command is not { } outgoing)
            return new Refusal(
                "command-fields",
                "命令参数有误，请按提示修改",
                composed.Problems.GroupBy(problem => problem.Field).ToDictionary(group => group.Key, group => group.Select(problem => problem.Text).ToArray())
            );

        KeyCommand? newKey = null;
        if (command == KeyCommand.Number && !KeyCommand.Of(station, session, fields).Try(out newKey, out var keyRefusal))
            return keyRefusal;

        var qn = NextQn();
        var heading = new Heading
        {
            Qn = qn,
            St = station.SystemType,
            Command = command,
            Pw = Encoding.ASCII.GetString(station.Password.Span),
            Mn = session.GetMnSpelling(station.Mn),
            Version = command is 1002 or KeyCommand.Number ? ProtocolVersion.V2025 : VersionOf(station, link),
            AnswerWanted = true,
        };
        var frame = new ArrayBufferWriter<byte>(512);
        var codec = newKey is null ? null : new Sm4Codec((_, _) => new Sm4Key(station.Key.Span));
        if (PacketWriter.Write(frame, heading, newKey?.Area ?? outgoing.Area, codec) == 0)
            return Refusal.Of("command-long", "命令内容超过一条报文的长度，请减少参数");
        var record = new Conversation
        {
            Id = NewId.Make(),
            Division = station.Division,
            EnterpriseId = station.EnterpriseId,
            MonitorId = station.MonitorId,
            Mn = station.Mn,
            Command = command,
            Title = $"{commandSpec.NameZh}（{command}）",
            Fields = fields.Where(field => field.Key is not ("NewPW" or KeyCommand.KeyField)).ToDictionary(),
            Qn = qn.ToString("yyyyMMddHHmmssfff", CultureInfo.InvariantCulture),
            AskedBy = askedBy.Name,
            AskedAt = clock.GetUtcNow(),
            Gateway = node.Clustered ? node.Name : null,
            ClockOff = command == 1012 && link.ClockDifference is { } off ? (long)off.TotalMilliseconds : null,
        };
        var talk = new Talk(record, frame.WrittenSpan.ToArray(), commandSpec.Kind, bytes => session.Send(bytes), options.Value, clock)
        {
            Shown = newKey is null ? null : $"（已加密）{Texts.Decode(newKey.Area.Bytes)}",
        };
        if (!underWay.TryAdd(station.Mn, talk))
            return Refusal.Of("command-under-way", "上一条命令尚未结束，请等待其完成（最多约 40 秒）再发送");
        try
        {
            await using var scope = scopes.CreateAsyncScope();
            scope.ServiceProvider.GetRequiredService<CallerContext>().Current = askedBy;
            // The new key is stored and accepted before it is sent, so the logger's packets can be decrypted however this conversation ends.
            if (newKey is not null && !await scope.ServiceProvider.GetRequiredService<IMonitorKeys>().Offer(station, newKey.Key, ct))
            {
                underWay.TryRemove(station.Mn, out _);
                return Refusal.Of("command-under-way", "该数采仪的密钥刚有变动，命令未发送；请在“加密密钥”中查看后再试");
            }
            var db = scope.ServiceProvider.GetRequiredService<GatewayDb>();
            db.Conversations.Add(record);
            await db.Commit(new AuditRecord("command.send", "monitor", station.MonitorId, $"下发命令 {record.Title}"), ct);
        }
        catch
        {
            underWay.TryRemove(station.Mn, out _);
            throw;
        }
        talk.Moved += () => live.Raise("conversations");
        running[record.Id] = Converse(talk, station, newKey);
        return record.Id;
    }

    private async Task Converse(Talk talk, Station station, KeyCommand? newKey)
    {
        await Task.Yield();
        var run = talk.Run(ending.Token);
        if (node.Clustered)
            await PublishProgress(talk, run);
        await run;
        if (newKey is not null && talk.Record.State == ConversationState.Done)
            await ConfirmKey(station, newKey.Key);
        underWay.TryRemove(talk.Record.Mn, out _);
        if (talk.Record is { Command: 1012, State: ConversationState.Done })
            links.Find(talk.Record.Mn)?.MarkClockSet();
        try
        {
            await using var scope = scopes.AsSystem();
            var db = scope.ServiceProvider.GetRequiredService<GatewayDb>();
            db.Update(talk.Record);
            await db.Commit(
                new AuditRecord("command.end", "monitor", talk.Record.MonitorId, $"命令 {talk.Record.Title}：{talk.Record.Outcome}"),
                CancellationToken.None
            );
        }
        catch (Exception fault) when (fault is DbUpdateException || fault.IsStoreFault())
        {
            log.LogError(fault, "The end of conversation {Id} could not be written.", talk.Record.Id);
        }
        running.TryRemove(talk.Record.Id, out _);
        live.Raise("conversations");
    }

    private async Task ConfirmKey(Station station, ReadOnlyMemory<byte> key)
    {
        try
        {
            await using var scope = scopes.AsSystem();
            await scope.ServiceProvider.GetRequiredService<IMonitorKeys>().Confirm(station, key, CancellationToken.None);
        }
        catch (Exception fault)
        {
            log.LogWarning(fault, "The new key of {Mn} could not be registered; its first packet under that key will do it.", station.Mn);
        }
    }

    // Lets pages of other programs see the conversation's progress. That is not an action: the audit record of the conversation's end covers all its steps.
    private async Task PublishProgress(Talk talk, Task run)
    {
        var lastPublished = (ConversationState.Asking, 0);
        while (await Task.WhenAny(run, Task.Delay(ProgressInterval)) != run)
        {
            var (id, state, steps) = (talk.Record.Id, talk.Record.State, talk.Steps);
            if ((state, steps.Count) == lastPublished || state is not (ConversationState.Asking or ConversationState.Executing))
                continue;
            try
            {
                await using var scope = scopes.AsSystem();
                await scope
                    .ServiceProvider.GetRequiredService<GatewayDb>()
                    .Conversations.Where(row => row.Id == id && row.EndedAt == null)
                    .ExecuteUpdateAsync(set => set.SetProperty(row => row.State, state).SetProperty(row => row.Steps, steps));
                lastPublished = (state, steps.Count);
                live.Raise("conversations");
            }
            catch (Exception fault)
            {
                log.LogWarning(fault, "The steps of conversation {Id} could not be shown.", id);
            }
        }
    }

    // Returns a unique QN, because two commands with the same millisecond would be taken for one exchange.
    private DateTime NextQn()
    {
        var now = Times.ToLocal(clock.GetUtcNow()).Ticks / TimeSpan.TicksPerMillisecond;
        long last,
            next;
        do
        {
            last = Interlocked.Read(ref lastQn);
            next = Math.Max(now, last + 1);
        } while (Interlocked.CompareExchange(ref lastQn, next, last) != last);
        return new DateTime(next * TimeSpan.TicksPerMillisecond, DateTimeKind.Unspecified);
    }

    private static ProtocolVersion VersionOf(Station station, Link link) =>
        station.Edition switch
        {
            ProtocolEdition.Edition2005 => ProtocolVersion.V2005,
            ProtocolEdition.Edition2017 => ProtocolVersion.V2017,
            ProtocolEdition.Edition2025 => ProtocolVersion.V2025,
            _ => link.LastVersion,
        };

    // On the hot path: nothing is under way for most packets.
    void IPacketListener.Heard(Station station, in Packet packet)
    {
        if (underWay.IsEmpty || !underWay.TryGetValue(station.Mn, out var talk))
            return;
        // A logger's own 1014 is a request and no data, and only 9012 says that it has taken a key.
        if (talk.Record.Command == KeyCommand.Number && packet.Command is not (9011 or 9012))
            return;
        var qn = Encoding.ASCII.GetString(packet.Qn);
        var isAnswer = packet.Command is 9011 or 9012 or 9013;
        // Answers repeat our QN; data of a history request carry their own and are known by MN and CN.
        if (isAnswer ? qn != talk.Record.Qn : packet.Command != talk.Record.Command)
            return;
        talk.Hear(new LoggerReply(packet.Command, qn, ReturnCodeOf(packet), Texts.Decode(packet.Segment), clock.GetUtcNow()));
    }

    private static int? ReturnCodeOf(in Packet packet)
    {
        if (!packet.TryGetField(packet.Command == 9011 ? "QnRtn"u8 : "ExeRtn"u8, out var pair))
            return null;
        return pair.TryGetNumber(out var number) && number is >= 0 and < 1000 ? (int)number : null;
    }

    /// <summary>Conversations an earlier run left open are closed as interrupted.</summary>
    public async Task StartAsync(CancellationToken ct)
    {
        var (alone, name) = (!node.Clustered, node.Name);
        if (await database.Any("SELECT 1 FROM monitoring_conversation WHERE ended_at IS NULL", ct))
            await Interrupt(row => alone || row.Gateway == name, "系统重启，命令中断；请重新发送", "重启后关闭未完成的命令", ct);
    }

    /// <summary>Closes open conversations that nobody carries on.</summary>
    public async Task Interrupt(Expression<Func<Conversation, bool>> which, string outcome, string title, CancellationToken ct)
    {
        await using var scope = scopes.AsSystem();
        var db = scope.ServiceProvider.GetRequiredService<GatewayDb>();
        var open = await db.Conversations.Where(row => row.EndedAt == null).Where(which).ToListAsync(ct);
        if (open.Count == 0)
            return;
        foreach (var row in open)
            (row.State, row.Outcome, row.EndedAt) = (ConversationState.Interrupted, outcome, db.Now);
        await db.Commit(new AuditRecord("command.end", "gateway", "start", title), ct);
        live.Raise("conversations");
    }

    public async Task StopAsync(CancellationToken ct)
    {
        await ending.CancelAsync();
        await Task.WhenAll(running.Values);
    }

    public void Dispose() => ending.Dispose();
}
