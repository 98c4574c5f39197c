using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Confidential;

/// <summary>调出成员. Members cannot remove themselves, so that a head who can lift the seal always remains.</summary>
internal sealed class RemoveSpecialMember(CaseServices services) : SubProcedureAction<SpecialCase, RemoveSpecialMember.Request>(services)
{
    internal sealed record Request(long Version, [FormField("人员")] string PersonId, [FormField("理由")] string Reason) : IRequest, IHasReason;

    protected override async Task<Refusal?> Guard(SpecialCase procedure, CaseWork work) => procedure.IsSealed ? await work.CheckNoStake() : null;

    protected override async Task<Refusal?> Execute(SpecialCase procedure, Request request, CaseWork work)
    {
        if (procedure.Members.FirstOrDefault(each => each.PersonId == request.PersonId) is not { } member)
            return Refusal.OfField("member-unknown", "personId", "该人员不在专案组中。");
        if (work.Caller.Is(member.PersonId) || work.Case.IsHandledBy(member.PersonId))
            return Refusal.OfField("member-needed", "personId", "不能调出自己和本案的承办人。");
        if (procedure.Tasks.Any(task => task.PersonId == member.PersonId && task.DoneOn is null))
            return Refusal.OfField("member-busy", "personId", $"{member.Name}还有未完成的任务，请先登记任务结果。");
        procedure.Members = [.. procedure.Members.Where(each => each != member)];
        await work.Reseal(procedure);
        if (procedure.HasMember(member.PersonId))
            return Refusal.OfField("member-busy", "personId", $"{member.Name}正在执行本案的检查任务，请等任务反馈或改派以后再调出。");
        work.AddHistory($"调出成员{member.Name}");
        return null;
    }
}
