using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Measures.Curbs;

/// <summary>登记停止排污: the officers saw that the order put an end to the discharge, which ends a daily fine (按日办法 art 20).</summary>
internal sealed class RecordHalt(CaseServices services) : SubProcedureAction<Curb, RecordHalt.Request>(services)
{
    internal sealed record Request(
        [FormField("停止违法排污的日期", Hint = "自该日起不再按日计罚", NotFuture = true, Code = "measure-time", From = ClockFact.Today)] DateOnly On,
        [FormField("核查情况", MaxLength = 1000)] string Reason,
        long Version
    ) : IRequest, IHasReason;

    protected override Task<bool> IsOffered(Curb procedure, CaseWork work) => Task.FromResult(procedure.HaltedOn is null);

    protected override Rule<ProcedureWork<Curb>>[] Rules => OnCase(CaseRules.Officers);

    protected override Rule<ProcedureRequest<Curb, Request>>[] RequestRules =>
        [
            new(
                "measure-time",
                "停止排污的日期不早于决定书送达之日",
                "",
                it => it.Request.On < BeijingTime.DayOf(it.Procedure.InEffectAt!.Value),
                "停止排污的日期不得早于决定书送达之日，不得晚于今天，请核对。"
            )
            {
                Field = "on",
            },
        ];

    protected override Task<Refusal?> Execute(Curb procedure, Request request, CaseWork work)
    {
        procedure.HaltedOn = request.On;
        work.AddHistory($"{BeijingTime.InChinese(request.On)}起停止违法排污");
        return Task.FromResult<Refusal?>(null);
    }
}
