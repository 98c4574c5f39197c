using System.Threading.Channels;
using Qingjian.Hj212;

namespace Qingjian.Monitoring.Ingestion.Gateway.Commands;

/// <summary>A packet from a logger that may belong to a conversation.</summary>
internal readonly record struct LoggerReply(int Command, string Qn, int? ReturnCode, string Text, DateTimeOffset At);

/// <summary>One running conversation: sends, waits, resends, and records every step (HJ 212-2017 6.1, table 1). A command that gets no answer at all is resent;
/// one whose execution falls silent is not.</summary>
internal sealed class Talk(Conversation record, byte[] frame, CommandKind kind, Func<byte[], bool> send, GatewayOptions options, TimeProvider clock)
{
    // A command that sets the time is never resent, because the time would be out of date.
    private readonly int resends = record.Command == 1012 ? 0 : options.CommandResends;
    private readonly Channel<LoggerReply> replies = Channel.CreateBounded<LoggerReply>(
        new BoundedChannelOptions(1000) { FullMode = BoundedChannelFullMode.DropWrite }
    );
    private readonly List<ConversationStep> steps = [];
    private readonly Lock guard = new();

    public Conversation Record => record;

    /// <summary>The command as its steps show it, where the bytes that are sent are encrypted.</summary>
    public string? Shown { get; init; }

    /// <summary>Raised after each step, for the page.</summary>
    public event Action? Moved;

    /// <summary>The steps so far.</summary>
    public IReadOnlyList<ConversationStep> Steps
    {
        get
        {
            lock (guard)
                return [.. steps];
        }
    }

    public void Hear(LoggerReply reply) => replies.Writer.TryWrite(reply);

    /// <summary>Runs to the end; the record then holds state, outcome and steps.</summary>
    public async Task Run(CancellationToken ct)
    {
        try
        {
            if (await SendAndAwait(ct))
                await AwaitResult(ct);
        }
        catch (OperationCanceledException)
        {
            End(ConversationState.Interrupted, "系统停止，命令中断；请重新发送");
        }
        record.Steps = Steps;
        record.EndedAt = clock.GetUtcNow();
    }

    // True when the logger executes and more is to come.
    private async Task<bool> SendAndAwait(CancellationToken ct)
    {
        for (var attempt = 0; attempt <= resends; attempt++)
        {
            if (!send(frame))
                return End(ConversationState.NoAnswer, "连接已断开，命令未送达；请待数采仪上线后重试");
            Note(down: true, attempt == 0 ? "发送命令" : $"第 {attempt} 次重发", Shown ?? Texts.Decode(frame).TrimEnd());
            while (await NextReply(ct) is { } reply)
            {
                switch (reply.Command)
                {
                    case 9011:
                        var code = reply.ReturnCode ?? 100;
                        Note(down: false, $"请求应答：{ReturnCodes.OfRequest(code) ?? "未知返回码"}（{code}）", reply.Text);
                        if (code != 1)
                            return End(ConversationState.Refused, $"数采仪拒绝执行：{ReturnCodes.OfRequest(code) ?? "未知返回码"}（{code}）");
                        State(ConversationState.Executing);
                        return true;
                    case 9013:
                        Note(down: false, "通知应答", reply.Text);
                        return End(ConversationState.Done, "数采仪已确认收到通知");
                    case 9012:
                        // Some loggers leave out 9011.
                        Note(down: false, "未见请求应答，直接收到执行结果", reply.Text);
                        return Finish(reply);
                    default:
                        Note(down: false, $"收到数据：{ListLinks.CommandNameOf(reply.Command)}", reply.Text);
                        State(ConversationState.Executing);
                        return true;
                }
            }
            Note(down: true, $"{options.CommandWithin.TotalSeconds:0} 秒内无应答", "");
        }
        return End(ConversationState.NoAnswer, $"{(resends > 0 ? $"重发 {resends} 次仍无应答，链路不可用" : "数采仪未应答")}；请检查数采仪是否支持该命令");
    }

    private async Task AwaitResult(CancellationToken ct)
    {
        var dataCount = 0;
        while (await NextReply(ct) is { } reply)
        {
            if (reply.Command is 9011)
                continue;
            if (reply.Command is 9012 or 9013)
            {
                Finish(reply, dataCount);
                return;
            }
            dataCount++;
            // A long history would fill the record; its packets are kept as raw packets anyway.
            if (dataCount <= 50)
                Note(down: false, $"收到数据：{ListLinks.CommandNameOf(reply.Command)}", reply.Text);
            Moved?.Invoke();
        }
        if (dataCount > 0 && kind == CommandKind.Request)
            End(ConversationState.Done, $"收到 {dataCount} 条数据，未收到执行结果（9012），按已完成处理");
        else
            End(ConversationState.TimedOut, $"数采仪应答后 {options.CommandWithin.TotalSeconds:0} 秒内无执行结果，按标准不再重发");
    }

    private bool Finish(LoggerReply reply, int dataCount = 0)
    {
        if (reply.Command == 9013)
            return End(ConversationState.Done, "数采仪已确认收到通知");
        var code = reply.ReturnCode ?? 2;
        Note(down: false, $"执行结果：{ReturnCodes.OfResult(code) ?? "未知返回码"}（{code}）", reply.Text);
        var dataNote = dataCount > 0 ? $"，收到 {dataCount} 条数据" : "";
        return code == 1
            ? End(ConversationState.Done, $"执行成功{dataNote}")
            : End(ConversationState.Failed, $"{ReturnCodes.OfResult(code) ?? "未知返回码"}（{code}）{dataNote}");
    }

    private async Task<LoggerReply?> NextReply(CancellationToken ct)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct);
        limit.CancelAfter(options.CommandWithin);
        try
        {
            return await replies.Reader.ReadAsync(limit.Token);
        }
        catch (OperationCanceledException) when (!ct.IsCancellationRequested)
        {
            return null;
        }
    }

    private void Note(bool down, string note, string text)
    {
        lock (guard)
            steps.Add(new ConversationStep(clock.GetUtcNow(), down, note, MaskPassword.Apply(text)));
        Moved?.Invoke();
    }

    private void State(ConversationState state)
    {
        record.State = state;
        Moved?.Invoke();
    }

    private bool End(ConversationState state, string outcome)
    {
        record.Outcome = outcome;
        State(state);
        return false;
    }
}
