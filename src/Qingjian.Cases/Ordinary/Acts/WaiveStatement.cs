namespace Qingjian.Cases.Ordinary.Acts;

/// <summary>放弃陈述申辩 (办法30 art 44): signed by the party in its own account, or on paper that an officer enters. Who has stated his case or waived that
/// may still waive the hearing.</summary>
internal sealed class WaiveStatement(CaseOffice office, FileStore files) : ActOnCase<WaiveStatement.Request>(office)
{
    /// <param name="Confirmed">The party has read what it gives up and agrees.</param>
    /// <param name="Hearing">The hearing is given up as well.</param>
    /// <param name="FileId">Signed paper; required when an officer enters it.</param>
    /// <param name="Version">Version of the case shown.</param>
    internal sealed record Request([Called("已知悉放弃的权利及后果")] bool Confirmed, [Called("同时放弃听证")] bool Hearing, string? FileId, long Version)
        : IAsk;

    protected override async Task<bool> Useful(CaseWork work) =>
        PartyWindow.ToWaive(work.Case) is null
        && (work.Case.Defence is null or { Statement: null, WaivedAt: null } || (await PartyWindow.Of(work)).ToAskHearing(work.Case) is null);

    protected override Task<Refusal?> Not(CaseWork work) => Task.FromResult(PartyWindow.ToWaive(work.Case));

    protected override async Task<Refusal?> Do(CaseWork work, Request request)
    {
        var file = work.Case;
        var before = file.Defence ?? new Defence();
        var stated = before.Statement is not null;
        if (stated && !request.Hearing)
            return PartyWindow.AlreadyStated;
        if (!request.Confirmed)
            return Refusal.OfField("not-confirmed", "confirmed", "请确认已知悉放弃的权利及后果。");
        var sheet = request.FileId is null ? null : (await files.Find([request.FileId], work.Stop)).SingleOrDefault();
        if (work.Caller.EnterpriseId is null && sheet is null)
            return Refusal.OfField("no-waiver-paper", "fileId", "代为登记放弃陈述申辩的，须上传当事人签名的书面声明（生态环境行政处罚办法第四十四条）。");
        if (sheet is not null)
            work.Act.TakeIn(sheet.Id, sheet.Sha256, sheet.Size);
        var hearing = request.Hearing && file.Notice!.HearingOffered;
        var afterwards = hearing && (stated || before.WaivedAt is not null);
        var rights =
            stated ? "听证"
            : hearing || before.HearingWaived ? "陈述申辩和听证"
            : "陈述申辩";
        file.Defence = before with
        {
            WaivedAt = stated ? null : work.Now,
            WaivedByName =
                stated ? null
                : work.Caller.EnterpriseId is null ? file.Party.Name
                : work.Caller.Name,
            WaiverFileId = afterwards ? before.WaiverFileId : sheet?.Id,
            HearingWaiverFileId = afterwards ? sheet?.Id : before.HearingWaiverFileId,
            HearingWaived = hearing || before.HearingWaived,
            HearingAskedAt = hearing && file.Hearing is null ? null : before.HearingAskedAt,
            WaiverText = $"{file.Party.Name}已收到行政处罚事先告知书，知悉拟处罚的事实、理由、依据和内容，自愿放弃{rights}的权利。",
        };
        work.Act.Enter(
            "evidence.add",
            new
            {
                file.Id,
                file.Defence.WaiverText,
                WaivedAt = work.Now,
                by = work.Caller.PersonId,
                file.Notice!.PaperId,
            }
        );
        // A statement may be added to until its time is over.
        if (!stated)
            await work.Clocks.End(file.Id, "statement", work.Today, "当事人放弃", work.Stop);
        if (hearing)
            await work.Clocks.End(file.Id, "hearing_request", work.Today, "当事人放弃", work.Stop);
        work.Say($"签署放弃{(afterwards ? "听证" : rights)}声明");
        return null;
    }
}
