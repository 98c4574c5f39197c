using Qingjian.Cases.Measures;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Transfers;

/// <summary>What every answer of the other authority says.</summary>
internal interface IReplying : IRequest
{
    string? Text { get; }
    string? Number { get; }

    /// <summary>Beijing day of the decision; today when null.</summary>
    DateOnly? On { get; }

    /// <summary>Beijing day on which its paper reached the agency; today when null.</summary>
    DateOnly? ToldOn { get; }
    IReadOnlyList<string>? FileIds { get; }
}

/// <summary>A reply with only the common fields.</summary>
internal sealed record Replying(
    long Version,
    [FormField("内容和理由", MaxLength = 2000)] string Text,
    [FormField("文号", Optional = true, MaxLength = 60)] string? Number,
    [FormField("作出日期", Optional = true, Hint = ReplyHints.On)] DateOnly? On,
    [FormField("生态环境部门收到日期", Optional = true, Hint = ReplyHints.ToldOn)] DateOnly? ToldOn,
    [FormField("文书", Optional = true, Hint = ReplyHints.Files)] IReadOnlyList<string>? FileIds
) : IReplying;

/// <summary>A receipt, which needs no words.</summary>
internal sealed record Receiving(
    long Version,
    [FormField("备注", Optional = true, MaxLength = 2000)] string? Text,
    [FormField("文号", Optional = true, MaxLength = 60)] string? Number,
    [FormField("接收日期", Optional = true, Hint = ReplyHints.On)] DateOnly? On,
    [FormField("生态环境部门收到日期", Optional = true, Hint = ReplyHints.ToldOn)] DateOnly? ToldOn,
    [FormField("回执", Optional = true, Hint = ReplyHints.Files)] IReadOnlyList<string>? FileIds
) : IReplying;

internal static class ReplyHints
{
    public const string On = "不填为今天",
        ToldOn = "只在依纸质文书登记时填写，不填为今天",
        Files = "依纸质文书登记的，须上传扫描件";
}

/// <summary>Records a reply of the other authority, entered by that authority itself or by an officer of the case from its paper.</summary>
internal abstract class ReplyAction<T, TRequest>(CaseServices services, FileStore files) : SubProcedureAction<T, TRequest>(services)
    where T : Correspondence
    where TRequest : IReplying
{
    /// <summary>Applies the effects of the reply.</summary>
    protected abstract Task<Refusal?> ApplyReply(T procedure, TRequest request, TransferReply reply, CaseWork work);

    protected override Task<Refusal?> Guard(T procedure, CaseWork work) => Task.FromResult(work.Caller.IsOutside ? null : work.CheckIsHandler());

    protected sealed override async Task<Refusal?> Execute(T procedure, TRequest request, CaseWork work)
    {
        var fromPaper = !work.Caller.IsOutside;
        var receivedOn = fromPaper ? request.ToldOn ?? work.Today : work.Today;
        var on = request.On ?? receivedOn;
        var earliestDay =
            procedure.Replies is [.., var last] ? last.On
            : procedure is Transfer { DeliveredAt: { } delivered } ? BeijingTime.DayOf(delivered)
            : work.Case.FoundOn;
        if (receivedOn > work.Today)
            return Refusal.OfField("reply-day", "toldOn", "收到日期不能晚于今天。");
        if (on < earliestDay || on > receivedOn)
            return Refusal.OfField("reply-day", "on", $"作出日期应在上一步（{BeijingTime.InChinese(earliestDay)}）之后，且不晚于收到日期。");
        if (!(await files.AttachUploads(request.FileIds, work)).Try(out var uploads, out var why))
            return why;
        if (fromPaper && uploads.Count == 0)
            return Refusal.OfField("reply-paper", "fileIds", "代对方机关登记，须上传它的文书或者回执。");
        var reply = new TransferReply(
            work.Audit.Title,
            request.Text?.Trim() ?? "",
            UserInput.Optional(request.Number),
            on,
            receivedOn,
            $"{work.Caller.Name}（{work.Caller.PostTitle}）",
            fromPaper,
            [.. uploads.Select(file => Enclosure.Of(TransferMaterial.Other, file))]
        );
        work.AddHistory(fromPaper ? $"依文书登记：{reply.Word}" : reply.Word, request.Text);
        procedure.Replies = [.. procedure.Replies, reply];
        return await ApplyReply(procedure, request, reply, work);
    }
}
