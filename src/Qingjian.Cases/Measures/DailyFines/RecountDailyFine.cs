using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Measures.DailyFines;

/// <summary>重新计罚: recalculates the fine to include further rounds, a changed first fine, or proof that the discharge ended earlier (按日办法 arts 17, 19,
/// 20).</summary>
internal sealed class RecountDailyFine(CaseServices services, DailyFineCalculator calculator) : CaseAction<RecountDailyFine.Request>(services)
{
    internal sealed record Request(
        [FormField("理由", MaxLength = 1000, Hint = "按原案现有的各轮复查和原罚款数额重新计算")] string Reason,
        long Version,
        [FormField("查实已停止违法排污的日期", Optional = true, Hint = "自该日起不计罚", NotFuture = true, Code = "measure-time")] DateOnly? StoppedOn = null
    ) : IRequest, IHasReason;

    protected override Rule<CaseWork>[] Rules =>
        [
            new("not-daily", "是按日连续处罚案件", "", it => it.Case.Daily is null, "本案不是按日连续处罚案件，罚款数额请在“裁量”中确定。") { Hides = true },
            .. CaseRules.Officers,
        ];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new(
                "measure-time",
                "停止排污的日期在责令改正决定书送达之后",
                "",
                it => it.Request.StoppedOn < it.Case.Daily!.Stretches[0].ServedOn,
                "停止排污的日期不得早于责令改正决定书送达之日，不得晚于今天，请核对。"
            )
            {
                Field = "stoppedOn",
            },
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var dailyCase = work.Case;
        var original = await work.Db.Set<Case>().AsNoTracking().SingleAsync(caseFile => caseFile.Id == dailyCase.OriginalId, work.Cancellation);
        if (
            !(
                await calculator.CalculateFine(
                    original,
                    dailyCase.Daily!.Violation,
                    dailyCase,
                    request.StoppedOn ?? dailyCase.Daily.StoppedOn,
                    work.Cancellation
                )
            ).Try(out var fine, out var why)
        )
            return why;
        await calculator.WriteToCase(work, original, dailyCase, fine);
        work.AddHistory($"重新计罚：{fine.Days}日，{fine.Total} 元");
        return null;
    }
}
