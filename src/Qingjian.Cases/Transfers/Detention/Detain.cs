using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Transfers.Detention;

/// <summary>决定拘留, of which the agency gets a copy (拘留办法 art 14).</summary>
internal sealed class Detain(CaseServices services, FileStore files) : ReplyAction<DetentionTransfer, Detain.Request>(services, files)
{
    // No article that leads to this transfer allows a longer detention.
    private const int MaxDays = 15;

    /// <param name="Text">Needed where no person is named.</param>
    internal sealed record Request(
        long Version,
        [FormField("被拘留人", Optional = true, Hint = "如多人日数不同，请逐人填写姓名和日数")] string? Detainees,
        [FormField<DetentionTransfer>(Optional = true, Hint = "如多人日数不同，请填写最长的日数")] int? Days,
        [FormField("说明", Optional = true, MaxLength = 2000)] string? Text,
        [FormField("文号", Optional = true, MaxLength = 60)] string? Number,
        [FormField("作出日期", Optional = true, Hint = ReplyHints.On)] DateOnly? On,
        [FormField("生态环境部门收到日期", Optional = true, Hint = ReplyHints.ToldOn)] DateOnly? ToldOn,
        [FormField("拘留决定书", Optional = true)] IReadOnlyList<string>? FileIds
    ) : IReplying;

    public override Refusal? StateRefusal(DetentionTransfer entity) =>
        entity.State == DetentionState.Delivered ? Refusal.Of("not-received", $"须先受理（{TransferLaw.DetentionMeasures}第十二条）。") : null;

    protected override Rule<ProcedureRequest<DetentionTransfer, Request>>[] ReplyRules =>
        [
            new(
                "reply-paper",
                "附有拘留决定书",
                $"{TransferLaw.DetentionMeasures}第十四条",
                it => it.Request.FileIds is null or [],
                "请上传拘留决定书，抄送移送部门。"
            )
            {
                Field = "fileIds",
            },
            new(
                "required",
                "写明被拘留人",
                "",
                it => string.IsNullOrWhiteSpace(it.Request.Detainees) && (it.Request.Days is not null || string.IsNullOrWhiteSpace(it.Request.Text)),
                "请填写被拘留人。"
            )
            {
                Field = "detainees",
            },
            new("detention-days", "拘留日数在法定范围内", "", it =>
                !string.IsNullOrWhiteSpace(it.Request.Detainees) && it.Request.Days is not (>= 1 and <= MaxDays)
                    ? $"拘留日数应为1至{MaxDays}的整数，请按决定书填写。"
                    : null
            )
            {
                Field = "days",
            },
        ];

    protected override async Task<Refusal?> ApplyReply(DetentionTransfer procedure, Request request, TransferReply reply, CaseWork work)
    {
        (procedure.Detainees, procedure.Days) = (UserInput.Optional(request.Detainees), request.Days);
        await work.EndClock("detention_supplement", "未要求补证", reply.On);
        await work.EndClock("detention_return", "已决定拘留，未退回", reply.On);
        await work.StartClock("detention_copy", reply.On);
        await work.EndClock("detention_copy", "已抄送", reply.ToldOn);
        return null;
    }
}
