namespace Qingjian.Cases.Ordinary.Acts;

/// <summary>申请延期 (办法30 art 57): an officer of the case asks for more time to decide, before it is over.</summary>
internal sealed class RequestExtension(CaseOffice office) : ActOnCase<Reasoned>(office)
{
    protected override Task<bool> Useful(CaseWork work) => Task.FromResult(work.Case.Extension is not { Open: true });

    protected override async Task<Refusal?> Not(CaseWork work)
    {
        if (work.OnlyHandlers("您不是本案的承办人，不能申请延期。") is { } stranger)
            return stranger;
        if (work.Case.Extension is { Open: true })
            return Refusal.Of("extension-asked", "延期申请正在等待负责人审批。");
        if (!(await ExtendDecision.Next(work)).Try(out var found, out var over))
            return over;
        return found.Clock.DueOn is { } due && work.Today > due
            ? Refusal.Of("extension-late", $"办案期限已于{BeijingTime.InChinese(due)}届满，不能再申请延长（生态环境行政处罚办法第五十七条）。")
            : null;
    }

    protected override async Task<Refusal?> Do(CaseWork work, Reasoned request)
    {
        var clock = (await work.Clocks.Running(work.Case.Id, "decision", work.Stop))!;
        work.Case.Extension = new ExtensionRequest(request.Reason.Trim(), work.Caller.PersonId, work.Caller.Name, work.Today);
        work.Say($"申请第{clock.Extensions.Count + 1}次延长办案期限（现为{clock.Shown}）");
        return null;
    }
}
