namespace Qingjian.Cases.Ordinary.NoticeStage;

/// <summary>放弃陈述申辩 (办法30 art 44): signed by the party in its own account, or on paper that an officer enters. A party that has made or waived its statement may
/// still waive the hearing.</summary>
internal sealed class WaiveStatement(CaseServices services, FileStore files) : CaseAction<WaiveStatement.Request>(services)
{
    /// <param name="Confirmed">The party has read what it gives up and agrees.</param>
    /// <param name="Hearing">The hearing is given up as well.</param>
    /// <param name="FileId">Signed paper; required when an officer enters it.</param>
    internal sealed record Request(
        [FormField("声明由当事人本人或受委托人签名"), SignerLabel("已知悉放弃的权利及后果")] bool Confirmed,
        [FormField("一并放弃听证", Optional = true), SignerLabel("同时放弃听证")] bool Hearing,
        [FormField("当事人签名的放弃声明", Optional = true)] string? FileId,
        long Version
    ) : IRequest;

    protected override async Task<bool> IsOffered(CaseWork work) =>
        work.Case.State != CaseState.Hearing
        && await PassesRules(work)
        && (
            work.Case.Defence is null or { Statement: null, WaivedAt: null }
            || PartyWindow.HearingRequestRules.FindFirstBroken(await PartyWindow.Of(work)) is null
        );

    protected override Rule<CaseWork>[] Rules => [.. PartyWindow.WaiverRules.Select(rule => rule.For<CaseWork>(it => it.Case))];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new(
                "already-stated",
                "已经陈述申辩的，只能放弃听证",
                "",
                it => it.Case.Defence?.Statement is not null && !it.Request.Hearing,
                PartyWindow.AlreadyStated
            ),
            new("not-confirmed", "当事人确认知悉放弃的权利及后果", "", it => !it.Request.Confirmed, "请确认已知悉放弃的权利及后果。") { Field = "confirmed" },
            new(
                "no-waiver-paper",
                "代为登记的，有当事人签名的书面声明",
                "生态环境行政处罚办法第四十四条",
                async it =>
                    it.Caller.EnterpriseId is null && (it.Request.FileId is null || (await files.Find([it.Request.FileId], it.Work.Cancellation)).Count == 0),
                "代为登记放弃陈述申辩的，须上传当事人签名的书面声明。"
            )
            {
                Field = "fileId",
            },
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var caseFile = work.Case;
        var previous = caseFile.Defence ?? new Defence();
        var hasStated = previous.Statement is not null;
        var sheet = request.FileId is null ? null : (await files.Find([request.FileId], work.Cancellation)).SingleOrDefault();
        if (sheet is not null)
            work.Audit.AttachFile(sheet.Id, sheet.Sha256, sheet.Size);
        var waivesHearing = request.Hearing && (caseFile.Notice!.HearingOffered || previous.HearingGranted);
        var hearingOnly = waivesHearing && (hasStated || previous.WaivedAt is not null);
        var rights =
            hasStated ? "听证"
            : waivesHearing || previous.HearingWaived ? "陈述申辩和听证"
            : "陈述申辩";
        caseFile.Defence = previous with
        {
            WaivedAt = hasStated ? null : work.Now,
            WaivedByName =
                hasStated ? null
                : work.Caller.EnterpriseId is null ? caseFile.Party.Name
                : work.Caller.Name,
            WaiverFileId = hearingOnly ? previous.WaiverFileId : sheet?.Id,
            HearingWaiverFileId = hearingOnly ? sheet?.Id : previous.HearingWaiverFileId,
            HearingWaived = waivesHearing || previous.HearingWaived,
            WaiverText = $"{caseFile.Party.Name}已收到行政处罚事先告知书，知悉拟处罚的事实、理由、依据和内容，自愿放弃{rights}的权利。",
        };
        work.Audit.AddEvidence(
            "evidence.add",
            new
            {
                caseFile.Id,
                caseFile.Defence.WaiverText,
                WaivedAt = work.Now,
                by = work.Caller.PersonId,
                caseFile.Notice!.PaperId,
            }
        );
        // A statement may be added to until its time is over.
        if (!hasStated)
            await work.Clocks.End(caseFile.Id, "statement", work.Today, "当事人放弃", work.Cancellation);
        if (waivesHearing)
            await work.Clocks.End(caseFile.Id, "hearing_request", work.Today, "当事人放弃", work.Cancellation);
        work.AddHistory($"签署放弃{(hearingOnly ? "听证" : rights)}声明");
        return waivesHearing && WithdrawHearing.IsPending(caseFile) ? await WithdrawHearing.CallOff(work, work.Today) : null;
    }
}
