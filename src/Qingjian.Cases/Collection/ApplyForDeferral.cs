using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Accounts;

namespace Qingjian.Cases.Collection;

/// <summary>申请延期（分期）缴纳 (办法30 art 74): by the party in its own account, or entered by an officer from its written application.</summary>
internal sealed class ApplyForDeferral(CaseServices services, Debts debts, FileStore files) : CaseAction<ApplyForDeferral.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField("经济困难的情况", MaxLength = 2000)] string Hardship,
        [FormField("申请的缴纳安排", Example = "例如：分三期，每月月底前缴纳13万元")] string Wish,
        [FormField("书面申请和困难证明")] IReadOnlyList<string> FileIds,
        [FormField("申请日期", Optional = true, Hint = "执法人员登记书面申请时填写；不填默认为今天")] DateOnly? AppliedOn = null
    ) : IRequest;

    protected override Rule<CaseWork>[] Rules =>
        [
            new(
                "nothing-owed",
                "尚有罚款未缴纳",
                "",
                async it => !((await debts.LoadDebt(it.Case, it.Today, it.Cancellation))?.Principal.Yuan > 0),
                "本案没有未缴的罚款，无须申请。"
            )
            {
                Hides = true,
            },
            new("deferral-open", "没有等待答复的申请", "", it => it.Case.Execution?.Deferral is { AnsweredOn: null }, "已经提出申请，请等待答复。"),
            new(
                "deferral-granted",
                "尚未批准过延期（分期）缴纳",
                "",
                it => it.Case.Execution?.Deferral is { Plan.Count: > 0 },
                "已经批准延期（分期）缴纳，请按通知书缴纳。"
            ),
            InTimeRule.For<CaseWork>(it => (it, it.Today)).When(IsByParty),
        ];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new(
                "deferral-day",
                "申请日期在收到决定书之后，不晚于今天",
                "",
                it => GetApplicationDay(it.Work, it.Request.AppliedOn) is var on && (on < it.Case.Decision!.ReceivedOn || on > it.Today),
                "申请日期不得早于收到决定书之日，不得晚于今天。"
            )
            {
                Field = "appliedOn",
            },
            InTimeRule.For<CaseRequest<Request>>(it => (it.Work, GetApplicationDay(it.Work, it.Request.AppliedOn))),
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var caseFile = work.Case;
        var on = GetApplicationDay(work, request.AppliedOn);
        if (await files.CheckFileIds(request.FileIds, work.Cancellation) is { } why)
            return why;
        caseFile.Execution = (caseFile.Execution ?? new([])) with { Deferral = new(on, request.Hardship.Trim(), request.Wish.Trim(), request.FileIds) };
        await work.Attach(files, request.FileIds);
        work.AddHistory($"当事人申请延期（分期）缴纳：{request.Wish.Trim()}", request.Hardship);
        return null;
    }

    private static bool IsByParty(CaseWork work) => !work.Caller.May(Permission.ExecuteDecisions);

    private static DateOnly GetApplicationDay(CaseWork work, DateOnly? typed) => IsByParty(work) ? work.Today : typed ?? work.Today;

    private Rule<(CaseWork Work, DateOnly On)> InTimeRule =>
        new("deferral-late", "在缴纳期限届满以前申请", "生态环境行政处罚办法第七十四条", async it =>
            Debts.FindPayClock(it.Work.Case, await debts.LoadClocks(it.Work.Case, it.Work.Cancellation))?.DueOn is { } due && it.On > due
                ? $"缴纳期限已于{BeijingTime.InChinese(due)}届满，延期（分期）缴纳须在届满前书面申请。"
                : null
        );
}
