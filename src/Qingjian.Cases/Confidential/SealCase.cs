using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Confidential;

/// <summary>设为保密. The head who seals the case, and its current investigators, can still see it.</summary>
internal sealed class SealCase(CaseServices services) : SubProcedureAction<SpecialCase, ReasonRequest>(services)
{
    protected override Task<bool> IsOffered(SpecialCase procedure, CaseWork work) => Task.FromResult(!procedure.IsSealed);

    protected override async Task<Refusal?> Guard(SpecialCase procedure, CaseWork work) =>
        procedure.IsSealed ? Refusal.Of("sealed-already", "本案已经保密。")
        : Sealing.SealableStates.Contains(work.Case.State) ? Sealing.CheckSealable(work.Case) ?? await work.CheckNoStake()
        : Refusal.Of("seal-too-late", "案件已作出决定或已经终结，不能再设为保密。");

    protected override async Task<Refusal?> Execute(SpecialCase procedure, ReasonRequest request, CaseWork work)
    {
        SpecialMember[] requiredMembers =
        [
            new(work.Caller.PersonId, work.Caller.Name, "负责人"),
            .. work.Case.Investigators.Select(officer => new SpecialMember(officer.PersonId, officer.Name, "承办人")),
        ];
        (procedure.IsSealed, procedure.Members) = (true, [.. procedure.Members.UnionBy(requiredMembers, member => member.PersonId)]);
        await work.Reseal(procedure);
        return null;
    }
}
