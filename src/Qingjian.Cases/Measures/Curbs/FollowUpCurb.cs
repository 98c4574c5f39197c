using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Measures.Curbs;

/// <summary>跟踪检查 (限停办法 art 20). If the same violation recurs after a production stop, it is referred to the government (art 8).</summary>
internal sealed class FollowUpCurb(CaseServices services, FileStore files) : SubProcedureAction<Curb, FollowUpCurb.Request>(services)
{
    internal sealed record Request(
        [FormField("检查日期", NotFuture = true, Code = "measure-time", From = ClockFact.Today)] DateOnly On,
        [FormField("又实施同一违法行为", Optional = true)] bool Relapsed,
        [FormField("检查情况", MaxLength = 2000)] string Reason,
        long Version,
        [FormField("笔录、监测报告", Optional = true)] IReadOnlyList<string>? FileIds = null
    ) : IRequest, IHasReason;

    public override Refusal? StateRefusal(Curb entity) =>
        entity.State == CurbState.InForce
            ? Refusal.Of("not-lifted", "跟踪检查在解除之后进行（限制生产停产整治办法第二十条），当事人尚未备案整改完成情况。")
            : null;

    protected override Rule<ProcedureWork<Curb>>[] Rules => OnCase(CaseRules.Officers);

    protected override Rule<ProcedureRequest<Curb, Request>>[] RequestRules =>
        [
            new("measure-time", "检查日期不早于解除之日", "", it => it.Request.On < it.Procedure.EndedOn, "检查日期不得早于解除日期，不得晚于今天，请核对。")
            {
                Field = "on",
            },
            new(
                "no-proof",
                "认定又实施同一违法行为的，附有证据",
                "行政处罚法第四十条",
                it => it.Request is { Relapsed: true, FileIds: null or [] },
                "认定又实施同一违法行为须有证据。请上传现场检查笔录或监测报告。"
            )
            {
                Field = "fileIds",
            },
        ];

    protected override async Task<Refusal?> Execute(Curb procedure, Request request, CaseWork work)
    {
        if (!(await files.AttachUploads(request.FileIds, work)).Try(out var stored, out var why))
            return why;
        var finding = request.Relapsed ? "又实施同一违法行为" : "未发现违法行为";
        procedure.FollowedUpOn = request.On;
        procedure.Filings = [.. procedure.Filings, new("跟踪检查", request.On, $"{finding}。{request.Reason.Trim()}", [.. stored.Select(one => one.Id)])];
        if (request.Relapsed && procedure.Kind == CurbKind.Stop)
            procedure.State = CurbState.Relapsed;
        await work.EndClock(Curb.FollowUp, finding, request.On);
        work.AddHistory($"跟踪检查：{finding}");
        return null;
    }
}
