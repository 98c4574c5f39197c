using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Confidential;

/// <summary>登记任务结果: the task's assignee, or a head, records its result.</summary>
internal sealed class FinishSpecialTask(CaseServices services) : SubProcedureAction<SpecialCase, FinishSpecialTask.Request>(services)
{
    internal sealed record Request(long Version, [FormField("任务序号")] int Number, [FormField("结果", MaxLength = 2000)] string Result) : IRequest;

    protected override Task<bool> IsOffered(SpecialCase procedure, CaseWork work) => Task.FromResult(procedure.Tasks.Any(task => CanFinish(task, work.Caller)));

    protected override Task<Refusal?> Guard(SpecialCase procedure, CaseWork work) => Task.FromResult(procedure.CheckMember(work.Caller));

    protected override Task<Refusal?> Execute(SpecialCase procedure, Request request, CaseWork work)
    {
        if (procedure.Tasks.FirstOrDefault(each => each.Number == request.Number && CanFinish(each, work.Caller)) is not { } task)
            return Task.FromResult<Refusal?>(Refusal.OfField("task-unknown", "number", "该任务未分配给您或已经完成，请核对序号。"));
        procedure.Tasks = [.. procedure.Tasks.Select(each => each == task ? task with { Result = request.Result.Trim(), DoneOn = work.Today } : each)];
        work.AddHistory($"完成任务：{task.What}{(work.Today > task.DueOn ? $"（逾期{work.Today.DayNumber - task.DueOn.DayNumber}日）" : "")}", request.Result);
        return Task.FromResult<Refusal?>(null);
    }

    private static bool CanFinish(SpecialTask task, Caller caller) => task.DoneOn is null && (caller.Is(task.PersonId) || caller.May(Permission.DecideCases));
}
