using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Officers;

namespace Qingjian.Cases.Guide;

/// <summary>A person completes their stage of a rehearsal. The refusals are those of a real case: a conflicting role, a missing certificate or qualification,
/// or a gap that the opening guide reports as blocking this stage.</summary>
internal sealed class PassRehearsalStage(CaseServices services, IOfficers officers, OpeningParts opening) : EntityAction<Rehearsal, EmptyRequest>
{
    public override async Task<Refusal?> Guard(Rehearsal entity, UnitOfWork work)
    {
        var (stage, person) = (RehearsalStateMachine.FindStage(entity.State)!, work.Caller.PersonId);
        if (stage.Role is { } role && CaseSeparation.Check(entity.Roles, person, role) is { } roleConflict)
            return roleConflict;
        if (entity.State == RehearsalState.Investigation && entity.ListOfficerIds().Contains(person))
            return Refusal.Of("two-officers", "调查须由两名执法人员进行（行政处罚法第四十二条）。您已办理现场检查，本步骤请另一名执法人员办理。");
        if (entity.State == RehearsalState.Notice && !entity.ListOfficerIds().Contains(person))
            return Refusal.Of("not-handler", "告知书由本案的承办人制作，请前面两名执法人员中的一人办理。");
        if (stage.Role == CaseRoleKind.Investigator && await services.CheckCertificate(person, entity.Division, work.Cancellation) is { } uncertified)
            return uncertified;
        if (
            stage.Role == CaseRoleKind.LegalReviewer
            && await officers.FindPerson(person, work.Cancellation) is null or { LegalStanding: null or LegalStanding.Unqualified }
        )
            return Refusal.Of(
                "legal-unregistered",
                "人员档案未登记您具有法制审核资格（行政处罚法第五十八条第二款）。请安全管理员在人员档案中登记“法制审核资格”。"
            );
        return (await opening.LoadAll(work.Cancellation)).SelectMany(part => part.Lacks).FirstOrDefault(lack => lack.Stops == stage.Stage) is { } blockingLack
            ? Refusal.Of("opening-incomplete", $"实际案件将无法通过该步骤：{blockingLack.Title}。{blockingLack.Detail.TrimEnd('。')}。") with
            {
                Path = blockingLack.Path,
            }
            : null;
    }

    public override Task<Refusal?> Execute(Rehearsal entity, EmptyRequest request, UnitOfWork work)
    {
        var caller = work.Caller;
        if (RehearsalStateMachine.FindStage(entity.State)!.Role is { } role && !entity.Roles.Exists(each => caller.Is(each.PersonId) && each.Role == role))
            entity.Roles = [.. entity.Roles, new(caller.PersonId, caller.Name, role, Certificate: null, caller.PostTitle, work.Today)];
        entity.ActedAt = work.Now;
        return Task.FromResult<Refusal?>(null);
    }
}
