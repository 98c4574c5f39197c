using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Confidential;

/// <summary>专案总结: once every task has its result and the seal is lifted.</summary>
internal sealed class EndSpecialCase(CaseServices services) : SubProcedureAction<SpecialCase, EndSpecialCase.Request>(services)
{
    internal sealed record Request(long Version, [FormField<SpecialCase>("查办结果")] string Result) : IRequest;

    protected override Task<Refusal?> Guard(SpecialCase procedure, CaseWork work) =>
        Task.FromResult(
            procedure.Tasks.FirstOrDefault(task => task.DoneOn is null) is { } open ? Refusal.Of("task-open", $"任务“{open.What}”尚未登记结果。")
            : procedure.IsSealed ? Refusal.Of("still-sealed", "请先解除保密。")
            : null
        );

    protected override Task<Refusal?> Execute(SpecialCase procedure, Request request, CaseWork work)
    {
        procedure.Result = request.Result.Trim();
        work.AddHistory("专案总结", procedure.Result);
        return Task.FromResult<Refusal?>(null);
    }
}
