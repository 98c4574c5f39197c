using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Collection;

/// <summary>申请延期（分期）缴纳 (办法30 art 74): by the party in its own account, or entered by an officer from its written application.</summary>
internal sealed class ApplyForDeferral(CaseOffice office, Debts debts, FileStore files) : ActOnCase<ApplyForDeferral.Request>(office)
{
    internal sealed record Request(
        long Version,
        [Asks("经济困难的情况", Most = 2000)] string Hardship,
        [Asks("申请的缴纳安排", Example = "例如：分三期，每月月底前缴纳13万元")] string Wish,
        [Asks("书面申请和困难证明")] IReadOnlyList<string> FileIds,
        [Asks("申请日期", Optional = true, Hint = "执法人员登记书面申请时填写；不填为今天")] DateOnly? AppliedOn = null
    ) : IAsk;

    protected override async Task<bool> Useful(CaseWork work) => (await debts.Of(work.Case, work.Today, work.Stop))?.Principal.Yuan > 0;

    protected override async Task<Refusal?> Not(CaseWork work) =>
        !await Useful(work) ? Refusal.Of("nothing-owed", "本案没有未缴的罚款，无须申请。")
        : work.Case.Execution?.Deferral is { AnsweredOn: null } ? Refusal.Of("deferral-open", "已经提出申请，请等待答复。")
        : work.Case.Execution?.Deferral is { Plan.Count: > 0 } ? Refusal.Of("deferral-granted", "已经批准延期（分期）缴纳，请按通知书缴纳。")
        : ByParty(work) ? await Late(work, work.Today)
        : null;

    protected override async Task<Refusal?> Do(CaseWork work, Request request)
    {
        var file = work.Case;
        var on = ByParty(work) ? work.Today : request.AppliedOn ?? work.Today;
        if (on < file.Decision!.ReceivedOn || on > work.Today)
            return Refusal.OfField("deferral-day", "appliedOn", "申请日期应在收到决定书之后、今天之前。");
        if ((await Late(work, on) ?? await files.Lacking(request.FileIds, work.Stop)) is { } why)
            return why;
        file.Execution = (file.Execution ?? new([])) with { Deferral = new(on, request.Hardship.Trim(), request.Wish.Trim(), request.FileIds) };
        await work.Attach(files, request.FileIds);
        work.Say($"当事人申请延期（分期）缴纳：{request.Wish.Trim()}", request.Hardship);
        return null;
    }

    private static bool ByParty(CaseWork work) => !work.Caller.May(Duty.ExecuteDecisions);

    private async Task<Refusal?> Late(CaseWork work, DateOnly on) =>
        Debts.PayClock(work.Case, await debts.ClocksOf(work.Case, work.Stop))?.DueOn is { } due && on > due
            ? Refusal.Of(
                "deferral-late",
                $"缴纳期限已于{BeijingTime.InChinese(due)}届满，延期（分期）缴纳须在届满前书面申请（生态环境行政处罚办法第七十四条）。"
            )
            : null;
}
