using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Confidential;

/// <summary>安排任务: a member assigns a task with a deadline to a member of the team.</summary>
internal sealed class PlanSpecialTask(CaseServices services) : SubProcedureAction<SpecialCase, PlanSpecialTask.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField("任务")] string What,
        [FormField("负责人")] string PersonId,
        [FormField("完成期限", DaysAhead = 365, Code = "task-due")] DateOnly DueOn
    ) : IRequest;

    protected override Task<Refusal?> Guard(SpecialCase procedure, CaseWork work) => Task.FromResult(procedure.CheckMember(work.Caller));

    protected override Task<Refusal?> Execute(SpecialCase procedure, Request request, CaseWork work)
    {
        if (procedure.Members.FirstOrDefault(each => each.PersonId == request.PersonId) is not { } member)
            return Task.FromResult<Refusal?>(Refusal.OfField("member-unknown", "personId", "任务只能交给专案组成员。"));
        procedure.Tasks = [.. procedure.Tasks, new(procedure.Tasks.Count + 1, request.What.Trim(), member.PersonId, member.Name, work.Today, request.DueOn)];
        work.AddHistory($"安排{member.Name}于{BeijingTime.InChinese(request.DueOn)}前{request.What.Trim()}");
        return Task.FromResult<Refusal?>(null);
    }
}
