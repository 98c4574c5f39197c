using Qingjian.Cases.Measures.Curbs;
using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Measures.DailyFines;

/// <summary>报告改正情况 (按日办法 art 11): by the party, or by an officer from the party's paper, before the re-inspection.</summary>
internal sealed class ReportCorrection(CaseServices services, FileStore files) : CaseAction<ReportCorrection.Request>(services)
{
    internal sealed record Request(
        [FormField("改正情况", MaxLength = 2000)] string Text,
        long Version,
        [FormField("证明材料", Optional = true)] IReadOnlyList<string>? FileIds = null,
        [FormField("收到日期", Optional = true, NotFuture = true, Hint = EventDay.Hint)] DateOnly? On = null
    ) : IRequest;

    protected override Rule<CaseWork>[] Rules =>
        [
            .. CurbRules.PartyOrOfficers,
            new(
                "order-not-served",
                "责令改正决定书已经送达，尚未复查",
                "按日连续处罚办法第十一条",
                it => it.Case.Rectification is not { ServedOn: not null, ReinspectedOn: null },
                "改正情况在责令改正决定书送达之后、复查之前报告。"
            )
            {
                Hides = true,
            },
        ];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new("event-day", "收到日期不早于责令改正决定书送达之日", "", it =>
                EventDay.CheckNotBefore(GetReceiptDay(it.Work, it.Request), it.Case.Rectification!.ServedOn, "责令改正决定书送达之日")
            ),
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        if (!(await files.AttachUploads(request.FileIds, work)).Try(out var stored, out var why))
            return why;
        var order = work.Case.Rectification!;
        work.Case.Rectification = order with
        {
            Reports = [.. order.Reports ?? [], new(GetReceiptDay(work, request), request.Text.Trim(), [.. stored.Select(file => file.Id)])],
        };
        work.AddHistory("当事人报告改正情况", request.Text);
        return null;
    }

    // The party cannot date its own report back.
    private static DateOnly GetReceiptDay(CaseWork work, Request request) => work.Caller.EnterpriseId is null ? request.On ?? work.Today : work.Today;
}
