using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Accounts;

namespace Qingjian.Cases.Collection;

/// <summary>登记法院裁定 (强制法 arts 57, 58). A refusal can be contested before the next higher court.</summary>
internal sealed class RecordRuling(CaseServices services, Debts debts, FileStore files) : CaseAction<RecordRuling.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField("裁定结果", Hint = "如裁定不予执行或终结执行，未缴的款项自裁定之日起核销；如对不予执行申请复议，复议期间不核销")] RulingResult Result,
        [FormField("裁定日期", NotFuture = true, Code = "court-day")] DateOnly On,
        [FormField("裁定书文号", MaxLength = 60)] string Number,
        [FormField("裁定的理由", MaxLength = 1000)] string Reason,
        [FormField("裁定书")] IReadOnlyList<string> FileIds,
        [FormField("收到裁定的日期", Optional = true, NotFuture = true, Hint = "不填默认为裁定日期。对不予执行申请复议的期限自该日起算")]
            DateOnly? ReceivedOn = null
    ) : IRequest, IHasReason;

    protected override Task<bool> IsOffered(CaseWork work) => PassesRules(work);

    protected override Rule<CaseWork>[] Rules =>
        [
            new(
                "court-not-accepted",
                "已经登记法院受理",
                "行政强制法第五十六条、第五十七条",
                it => it.Case.Execution?.CourtAcceptedOn is null,
                "请先登记法院受理。"
            ),
            new(
                "nothing-owed",
                "尚有款项未缴清或核销",
                "",
                async it => it.Case.Execution!.ListStandingRulings().Count > 0 && (await debts.GetAmountOwed(it)).Yuan == 0,
                "款项已经缴清或核销，没有需要登记的裁定。"
            ),
        ];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new("ruling-order", "先有是否准予执行的裁定，再有终结执行的裁定", "行政强制法第五十七条、第五十八条", CheckRulingOrder) { Field = "result" },
            new(
                "court-day",
                "裁定日期在受理和前一份裁定之后",
                "",
                it => it.Request.On < (it.Case.Execution!.Rulings is [.., var last] ? last.On : it.Case.Execution.CourtAcceptedOn),
                "裁定日期不得早于受理日期和前一份裁定的日期，不得晚于今天。"
            )
            {
                Field = "on",
            },
            new("court-day", "收到裁定的日期不早于裁定日期", "", it => it.Request.ReceivedOn < it.Request.On, "收到裁定的日期不得早于裁定日期。")
            {
                Field = "receivedOn",
            },
        ];

    private static string? CheckRulingOrder(CaseRequest<Request> it) =>
        (IsFirst: it.Case.Execution!.ListStandingRulings().Count == 0, EndsEnforcement: it.Request.Result is RulingResult.Resting or RulingResult.Ended) switch
        {
            (IsFirst: true, EndsEnforcement: true) => "请先登记是否准予执行的裁定。",
            (IsFirst: false, EndsEnforcement: false) => "已经登记准予执行的裁定，此后只能登记终结本次执行程序或终结执行。",
            _ => null,
        };

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var (caseFile, execution) = (work.Case, work.Case.Execution!);
        if (await files.CheckFileIds(request.FileIds, work.Cancellation) is { } why)
            return why;
        caseFile.Execution = execution with
        {
            Rulings = [.. execution.Rulings, new(request.On, request.Result, request.Number.Trim(), request.Reason.Trim(), request.FileIds)],
        };
        await work.Attach(files, request.FileIds);
        await work.EndClock("court_ruling", request.Result.InChinese(), request.On);
        if (request.Result is RulingResult.Refused or RulingResult.WithoutLateFee)
            await work.StartClock(EnforcementTimes.ReconsiderationKey, request.ReceivedOn ?? request.On);
        await debts.Settle(work);
        var writtenOff = (await debts.LoadBook(caseFile, work.Cancellation)).BalanceOn(work.Today).WrittenOff;
        work.AddHistory($"法院裁定{request.Result.InChinese()} {request.Number.Trim()}{(writtenOff > Money.Zero ? $"，累计核销 {writtenOff} 元" : "")}");
        return null;
    }
}
