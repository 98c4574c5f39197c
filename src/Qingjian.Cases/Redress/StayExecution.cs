using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Redress;

/// <summary>登记停止执行 (行政复议法 art 42, 行政诉讼法 art 56): no demand goes out until the review or suit is over.</summary>
internal sealed class StayExecution(CaseServices services) : SubProcedureAction<Remedy, StayExecution.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField("停止执行的日期", NotFuture = true, Code = "remedy-day")] DateOnly On,
        [FormField("决定或裁定的文号和理由", MaxLength = 500)] string Reason
    ) : IRequest, IHasReason;

    protected override Task<bool> IsOffered(Remedy procedure, CaseWork work) => Task.FromResult(procedure.StayedOn is null);

    protected override Task<Refusal?> Guard(Remedy procedure, CaseWork work) =>
        Task.FromResult(procedure.StayedOn is null ? null : Refusal.Of("execution-stayed", "已经登记停止执行。"));

    protected override Task<Refusal?> Execute(Remedy procedure, Request request, CaseWork work)
    {
        if (request.On < procedure.AppliedOn)
            return Task.FromResult<Refusal?>(Refusal.OfField("remedy-day", "on", "日期不得早于申请日期，不得晚于今天。"));
        procedure.StayedOn = request.On;
        work.Case.Note(procedure, contest => contest with { Stayed = true });
        return Task.FromResult<Refusal?>(null);
    }
}
