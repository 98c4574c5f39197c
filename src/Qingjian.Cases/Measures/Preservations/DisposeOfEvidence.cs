using Qingjian.Cases.Measures.Seizures;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Measures.Preservations;

/// <summary>作出处理 (DOC10, 办法30 art 33): one of four ways, each of which ends the registration. Copies go into the evidence of the case.</summary>
[Issues(PaperCode.PreservationRelease)]
internal sealed class DisposeOfEvidence(CaseServices services, FileStore files) : SubProcedureAction<Preservation, DisposeOfEvidence.Request>(services)
{
    private const string Article = "生态环境行政处罚办法第三十三条";

    internal sealed record Request(
        [FormField("处理方式")] PreservationDisposal Disposal,
        [FormField("处理情况", MaxLength = 1000, Hint = "写入通知书；送交鉴定的写明鉴定机构")] string Reason,
        long Version,
        [FormField("保全的材料或鉴定委托书", Optional = true, Hint = "上传后列入本案证据")] IReadOnlyList<string>? FileIds = null
    ) : IRequest, IHasReason;

    private static readonly Rule<Preservation> IsApproved = new(
        "not-approved",
        "已经负责人批准",
        PreservationRules.Article,
        it => it.ApprovedAt is null,
        "当场登记保存尚未补办批准手续。请先由负责人审批。"
    );

    public override Refusal? StateRefusal(Preservation entity) =>
        entity.State switch
        {
            PreservationState.Unapproved => IsApproved.CheckNow(entity),
            PreservationState.Lapsed => Preservation.LapsedRefusal,
            _ => null,
        };

    protected override Rule<ProcedureWork<Preservation>>[] Rules =>
        [.. OnCase(CaseRules.Officers), IsApproved.For<ProcedureWork<Preservation>>(it => it.Procedure), PreservationRules.NotLapsed];

    protected override Rule<ProcedureRequest<Preservation, Request>>[] RequestRules =>
        [
            new("case-fallen", "案件已经结束的，解除登记保存", Article, it =>
                it.Request.Disposal != PreservationDisposal.Released && ReleaseCall.FindBinding(it.Case, it.Case.State) is { } call
                    ? $"{call.Why}，只能解除先行登记保存。请选择“解除”。"
                    : null
            )
            {
                Field = "disposal",
            },
            new(
                "not-secured",
                "采取保全措施或送交鉴定的，有保全的材料或鉴定委托书",
                Article,
                it => it.Request is { Disposal: PreservationDisposal.Secured or PreservationDisposal.Appraised, FileIds: null or [] },
                "采取保全措施或送交鉴定须有凭据。请上传保全的材料或鉴定委托书。"
            )
            {
                Field = "fileIds",
            },
            new(
                "not-seized",
                "转为查封、扣押的，查封、扣押已经批准并实施",
                $"{Article}、第三十四条",
                async it =>
                    it.Request.Disposal == PreservationDisposal.Seized
                    && !(await it.Work.SubProcedures()).OfType<Seizure>().Any(seizure => seizure.State == SeizureState.Seized),
                "本案没有已批准并实施的查封、扣押。请先在案件页提请查封扣押。"
            )
            {
                Field = "disposal",
            },
        ];

    protected override async Task<Refusal?> Execute(Preservation procedure, Request request, CaseWork work)
    {
        var (caseFile, disposalName) = (work.Case, request.Disposal.InChinese());
        if (!(await files.AttachUploads(request.FileIds, work)).Try(out var stored, out var why))
            return why;
        var ordinal = await work.Db.Set<CaseEvidence>().CountAsync(one => one.CaseId == caseFile.Id, work.Cancellation);
        foreach (var one in stored)
        {
            Exhibits.Add(
                work,
                caseFile,
                ++ordinal,
                one.Name,
                $"先行登记保存（{procedure.Number}）的{HeldThing.FormatLine(procedure.Things)}的情况",
                work.Today,
                one
            );
            caseFile.EvidenceVersion++;
        }

        (procedure.Disposal, procedure.EndedOn) = (request.Disposal, work.Today);
        var disposalText =
            $"{(request.Disposal == PreservationDisposal.Released ? "" : $"我局已对有关证据作出处理：{disposalName}。")}{Passages.WithFullStop(request.Reason)}";
        await procedure.RecordIssue(
            work.Issue(PaperCode.PreservationRelease, head => PreservationPapers.BuildRelease(caseFile, procedure, disposalText, head))
        );
        await work.EndClock(Preservation.Term, disposalName);
        work.AddHistory($"作出处理：{disposalName}");
        return null;
    }
}
