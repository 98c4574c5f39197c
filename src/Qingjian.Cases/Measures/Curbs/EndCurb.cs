using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.Serving;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Measures.Curbs;

/// <summary>终止 (限停办法 art 18): the party has ceased to do business, the order alone was revoked, or it is wrong and was never served.</summary>
internal sealed class EndCurb(CaseServices services, FileStore files) : SubProcedureAction<Curb, EndCurb.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField("终止的情形", Optional = true, Hint = "决定书已送达时必选")] CurbEndGround? Ground,
        [FormField("理由", MaxLength = 2000)] string Reason,
        [FormField("凭据", Optional = true, Hint = "注销登记、破产裁定、终止营业的核查记录，或撤销的文书")] IReadOnlyList<string>? FileIds = null
    ) : IRequest, IHasReason;

    protected override CaseRoleKind? Role => CaseRoleKind.Decider;

    protected override Rule<ProcedureRequest<Curb, Request>>[] RequestRules =>
        [
            new(
                "no-ground",
                "决定书已经送达的，有法定的终止情形",
                $"{CurbRules.Measures}第十八条",
                it => it.Procedure.InEffectAt is not null && DetermineGround(it.Case, it.Request) == CurbEndGround.Mistaken,
                "决定书已送达，仅在当事人终止营业或该措施被依法撤销时终止。如已完成整改，请“备案整改完成情况”。"
            )
            {
                Field = "ground",
            },
            new(
                "no-proof",
                "终止营业或被撤销的，附有凭据",
                $"{CurbRules.Measures}第十八条",
                it => it.Case.Decision is not null && DetermineGround(it.Case, it.Request) != CurbEndGround.Mistaken && it.Request.FileIds is null or [],
                "终止须有凭据。请上传注销登记、破产裁定、终止营业的核查记录或撤销的文书。"
            )
            {
                Field = "fileIds",
            },
        ];

    protected override async Task<Refusal?> Execute(Curb procedure, Request request, CaseWork work)
    {
        if (!(await files.AttachUploads(request.FileIds, work)).Try(out var stored, out var why))
            return why;
        var ground = DetermineGround(work.Case, request);
        (procedure.EndedOn, procedure.EndGround) = (procedure.EndedOn ?? work.Today, ground);
        procedure.Filings =
        [
            .. procedure.Filings,
            new("终止", work.Today, $"{ground.InChinese()}。{request.Reason.Trim()}", [.. stored.Select(one => one.Id)]),
        ];
        if (ground == CurbEndGround.Revoked)
            procedure.Withdrawal ??= $"该责令{procedure.Word}决定已被依法撤销。";
        if (ground == CurbEndGround.Mistaken)
            work.Case.VoidCurbs++;
        await work.Clocks.EndAll(procedure.Id, work.Today, "终止", work.Cancellation);
        work.AddHistory($"终止：{ground.InChinese()}");
        return await work.VoidUnservedOf(procedure.Id, $"{procedure.Word}已终止");
    }

    private static CurbEndGround DetermineGround(Case caseFile, Request request) =>
        request.Ground ?? (caseFile.Decision is null ? CurbEndGround.Revoked : CurbEndGround.Mistaken);
}
