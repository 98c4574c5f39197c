namespace Qingjian.Cases.Ordinary.Acts;

/// <summary>申请听证 (办法30 art 46): by the party in its own account, or by an officer who received it on paper.</summary>
internal sealed class RequestHearing(CaseOffice office, FileStore files) : ActOnCase<RequestHearing.Request>(office)
{
    /// <param name="Reason">Why; may be empty, the party need not say.</param>
    /// <param name="Version">Version of the case shown.</param>
    /// <param name="On">Beijing day on which the paper was handed in or posted; null for today.</param>
    /// <param name="FileId">Scan of the request.</param>
    internal sealed record Request(string Reason, long Version, DateOnly? On = null, string? FileId = null) : IAsk;

    protected override async Task<bool> Useful(CaseWork work) => await Not(work) is null;

    protected override async Task<Refusal?> Not(CaseWork work) => (await PartyWindow.ToEnter(work)).ToAskHearing(work.Case);

    protected override async Task<Refusal?> Do(CaseWork work, Request request)
    {
        var file = work.Case;
        var window = await PartyWindow.ToEnter(work);
        if (!window.MadeOn(request.On).Try(out var day, out var why))
            return why;
        if (window.AskedLate(day) is { } late)
            return late;
        if (request.FileId is { } id)
        {
            if ((await files.Find([id], work.Stop)).SingleOrDefault() is not { } sheet)
                return Refusal.OfField("no-file", "fileId", "没有找到听证申请书，请重新上传。");
            work.Act.TakeIn(sheet.Id, sheet.Sha256, sheet.Size);
        }
        file.Defence = (file.Defence ?? new Defence()) with { HearingAskedAt = day == work.Today ? work.Now : BeijingTime.StartOf(day) };
        await work.Clocks.End(file.Id, "hearing_request", day, "已申请听证", work.Stop);
        file.HearParty();
        work.Say("申请听证", request.Reason);
        return null;
    }
}
