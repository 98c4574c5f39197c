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
    public const string On = "不填默认为今天",
        ToldOn = "只在依纸质文书登记时填写，不填默认为今天",
        Files = "依纸质文书登记的，须上传扫描件";
}

/// <summary>Records a reply of the other authority, entered by that authority itself or by an officer of the case from its paper.</summary>
internal abstract class ReplyAction<T, TRequest>(CaseServices services, FileStore files) : SubProcedureAction<T, TRequest>(services)
    where T : Correspondence
    where TRequest : IReplying
{
    /// <summary>Applies the effects of the reply.</summary>
    protected abstract Task<Refusal?> ApplyReply(T procedure, TRequest request, TransferReply reply, CaseWork work);

    /// <summary>The rules of one kind of reply, which are tested after its days and its paper.</summary>
    protected virtual Rule<ProcedureRequest<T, TRequest>>[] ReplyRules => [];

    protected sealed override Rule<ProcedureWork<T>>[] Rules =>
        OnCase(TransferGuards.Handler.When(it => !it.Caller.IsOutside) with { Condition = "由对方机关或本案的承办人登记" });

    protected sealed override Rule<ProcedureRequest<T, TRequest>>[] RequestRules =>
        [
            new("reply-day", "收到日期不晚于今天", "", it => GetReceiptDay(it.Work, it.Request) > it.Today, "收到日期不能晚于今天。") { Field = "toldOn" },
            new("reply-day", "作出日期在上一步之后，不晚于收到日期", "", it =>
                (GetReplyDay(it.Work, it.Request), GetEarliestDay(it.Procedure, it.Case)) is var (on, earliest)
                && (on < earliest || on > GetReceiptDay(it.Work, it.Request))
                    ? $"作出日期应在上一步（{BeijingTime.InChinese(earliest)}）之后，且不晚于收到日期。"
                    : null
            )
            {
                Field = "on",
            },
            new(
                "reply-paper",
                "代对方机关登记的，上传了其文书",
                "",
                it => !it.Caller.IsOutside && it.Request.FileIds is null or [],
                "代对方机关登记，须上传其文书或回执。"
            )
            {
                Field = "fileIds",
            },
            .. ReplyRules,
        ];

    /// <summary>The Beijing day on which the other authority decided.</summary>
    protected static DateOnly GetReplyDay(CaseWork work, TRequest request) => request.On ?? GetReceiptDay(work, request);

    private static DateOnly GetReceiptDay(CaseWork work, TRequest request) => work.Caller.IsOutside ? work.Today : request.ToldOn ?? work.Today;

    private static DateOnly GetEarliestDay(T procedure, Case caseFile) =>
        procedure.Replies is [.., var last] ? last.On
        : procedure is Transfer { DeliveredAt: { } delivered } ? BeijingTime.DayOf(delivered)
        : caseFile.FoundOn;

    protected sealed override async Task<Refusal?> Execute(T procedure, TRequest request, CaseWork work)
    {
        var (fromPaper, receivedOn, on) = (!work.Caller.IsOutside, GetReceiptDay(work, request), GetReplyDay(work, request));
        if (!(await files.AttachUploads(request.FileIds, work)).Try(out var uploads, out var why))
            return why;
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
