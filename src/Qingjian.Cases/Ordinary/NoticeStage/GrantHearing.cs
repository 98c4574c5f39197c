using Qingjian.Cases.Ordinary.Officers;

namespace Qingjian.Cases.Ordinary.NoticeStage;

/// <summary>准予听证 (处罚法 art 63 items 5, 6): a head grants a hearing that the threshold does not demand, or that was asked for too late. Before the notice,
/// this makes the notice offer it.</summary>
internal sealed class GrantHearing(CaseServices services) : CaseAction<GrantHearing.Request>(services)
{
    /// <param name="FileIds">The party's request; required once the notice is served.</param>
    internal sealed record Request(
        long Version,
        [FormField("准予听证的理由", MaxLength = FormFieldAttribute.Paragraphs, Example = "例如：处罚对当事人影响较大")] string Reason,
        [FormField("当事人的听证申请书", Optional = true, Hint = "告知书已经送达时须上传。")] IReadOnlyList<string>? FileIds = null
    ) : IRequest, IHasReason;

    protected override CaseRoleKind? Role => CaseRoleKind.Decider;

    protected override Rule<CaseWork>[] Rules =>
        [
            new(
                "hearing-asked",
                "建议了处罚，当事人尚未申请听证，也尚未准予听证",
                "",
                it =>
                    it.Case is { Defence: { HearingAskedAt: not null } } or { Notice: null, Defence.HearingGranted: true }
                    || it.Case.Report?.Proposed.IsNone() == true,
                "本案已经申请或准予听证，或没有建议处罚，无需准予听证。"
            )
            {
                Hides = true,
            },
            new(
                "notice-open",
                "没有尚未送达的事先告知书",
                "",
                it => it.Case.Notice is { ReceivedOn: null },
                "事先告知书已制作，尚未送达。如需告知听证权利，请承办人先作废该告知书。"
            )
            {
                Hides = true,
            },
        ];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new(
                "hearing-not-asked",
                "告知书已经送达的，有当事人的听证申请书",
                "行政处罚法第六十三条",
                it => it.Case.Notice is not null && it.Request.FileIds is not [_, ..],
                "听证应当事人的申请举行。请上传当事人的听证申请书。"
            )
            {
                Field = "fileIds",
            },
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var caseFile = work.Case;
        var defence = (caseFile.Defence ?? new Defence()) with { HearingGranted = true };
        if (caseFile.Notice is null)
        {
            caseFile.Defence = defence;
            work.AddHistory("准予听证，事先告知书将告知听证权利");
            return await work.EnterFiles(request.FileIds);
        }
        caseFile.Defence = defence with { HearingAskedAt = work.Now, HearingWaived = false, HearingWithdrawnOn = null };
        await work.Clocks.End(caseFile.Id, "hearing_request", work.Today, "已申请听证", work.Cancellation);
        caseFile.ReturnToNotified();
        return await work.EnterFiles(request.FileIds);
    }
}
