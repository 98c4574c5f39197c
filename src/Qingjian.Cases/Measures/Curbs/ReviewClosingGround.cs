using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Measures.Curbs;

/// <summary>The legal office's opinion on a ground for closing the plant that the file does not show by itself, with the evidence that it was given.</summary>
internal sealed class ReviewClosingGround(CaseServices services, MeasureLaw law, FileStore files)
    : SubProcedureAction<Curb, ReviewClosingGround.Request>(services)
{
    internal sealed record Request(
        [FormField("法定情形")] string GroundId,
        [FormField("该情形成立", Optional = true)] bool Founded,
        [FormField("审核意见", MaxLength = 2000, Hint = "填写所依据的法律条款和事实")] string Reason,
        long Version,
        [FormField("证据", Optional = true, Hint = "此前的处罚决定书，或证明情节严重的材料")] IReadOnlyList<string>? FileIds = null
    ) : IRequest, IHasReason;

    protected override CaseRoleKind? Role => CaseRoleKind.LegalReviewer;

    protected override Rule<ProcedureRequest<Curb, Request>>[] RequestRules =>
        [
            new("no-ground", "有法定情形", $"{CurbRules.Measures}第八条", it => FindGround(it.Today, it.Request) is null, "请从列表中选择法定情形。")
            {
                Field = "groundId",
            },
            new(
                "no-proof",
                "认为情形成立的，附有证据",
                "行政处罚法第四十条",
                it => it.Request is { Founded: true, FileIds: null or [] },
                "认定该情形成立须有证据。请上传此前的处罚决定书或证明情节严重的材料。"
            )
            {
                Field = "fileIds",
            },
        ];

    protected override async Task<Refusal?> Execute(Curb procedure, Request request, CaseWork work)
    {
        if (!(await files.AttachUploads(request.FileIds, work)).Try(out var stored, out var why))
            return why;
        var opinion = $"“{FindGround(work.Today, request)!.Text}”{(request.Founded ? "成立" : "不成立")}";
        procedure.ReviewedGround = request.Founded ? request.GroundId : null;
        procedure.Filings = [.. procedure.Filings, new("法制审核", work.Today, $"{opinion}。{request.Reason.Trim()}", [.. stored.Select(one => one.Id)])];
        work.AddHistory($"法制审核：{opinion}");
        return null;
    }

    private MeasureGround? FindGround(DateOnly today, Request request) => law.On(today).Find(GroundFor.Closing, request.GroundId);
}
