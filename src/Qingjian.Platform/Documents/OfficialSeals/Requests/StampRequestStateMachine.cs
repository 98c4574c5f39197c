using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Workflows;
using static Qingjian.Platform.Documents.OfficialSeals.Requests.StampRequestState;

namespace Qingjian.Platform.Documents.OfficialSeals.Requests;

/// <summary>The seal names who may approve and stamp, so the guards decide and the permission is only that of reading papers.</summary>
internal static class StampRequestStateMachine
{
    public static readonly StateMachine<StampRequest, StampRequestState> Table = new StateMachine<StampRequest, StampRequestState>("stamp-request", "用印申请")
        .UserAction<ApproveStamp, EmptyRequest>("approve", "批准用印", Permission.ReadCases, Transition.From(Asked).To(Approved))
        .RequiresReauthentication()
        .AllowInBulk()
        .UserAction<ApplyStamp, EmptyRequest>("stamp", "盖章", Permission.ReadCases, Transition.From(Approved).To(Stamped))
        .RequiresReauthentication()
        .AllowInBulk()
        .UserAction<RefuseStamp, ReasonRequest>("send-back", "退回", Permission.ReadCases, Transition.From(Asked, Approved).To(Refused))
        .UserAction<AskStampAgain, ReasonRequest>("ask-again", "重新申请", Permission.ReadCases, Transition.From(Refused).To(Asked))
        .UserAction<NameStampStandIn, NameStampStandIn.Request>("name-stand-in", "指定盖章人", Permission.ManageSeals, Transition.From(Approved))
        .UserAction<DropStamp, ReasonRequest>("take-back", "撤回申请", Permission.ReadCases, Transition.From(Asked, Approved, Refused).To(Dropped))
        .UserAction<AnnulStamp, ReasonRequest>("annul", "作废盖章", Permission.ReadCases, Transition.From(Stamped).To(Annulled));
}

/// <summary>批准用印.</summary>
internal sealed class ApproveStamp(StampRouting routing) : EntityAction<StampRequest, EmptyRequest>
{
    public override async Task<Refusal?> Guard(StampRequest entity, UnitOfWork work) =>
        await routing.CheckApprover(entity, work) ?? await routing.CheckStillWanted(entity, work.Cancellation);

    public override async Task<Refusal?> Execute(StampRequest entity, EmptyRequest request, UnitOfWork work)
    {
        (entity.ApprovedById, entity.ApprovedBy, entity.ApprovedAt) = (work.Caller.PersonId, work.Caller.Name, work.Now);
        await routing.UpdateWaitsFor(entity, work.Cancellation);
        return null;
    }
}

/// <summary>退回: by an approver, also after he has approved, or by the keeper.</summary>
internal sealed class RefuseStamp(StampRouting routing) : EntityAction<StampRequest, ReasonRequest>
{
    public override async Task<Refusal?> Guard(StampRequest entity, UnitOfWork work) =>
        entity.State == Approved && await routing.CheckKeeper(entity, work) is null ? null : await routing.CheckApprover(entity, work);

    public override Task<Refusal?> Execute(StampRequest entity, ReasonRequest request, UnitOfWork work)
    {
        (entity.ApprovedById, entity.ApprovedBy, entity.ApprovedAt, entity.StandInId, entity.Reason) = (null, null, null, null, request.Reason.Trim());
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>重新申请, by whoever could have asked in the first place.</summary>
internal sealed class AskStampAgain(StampRouting routing) : EntityAction<StampRequest, ReasonRequest>
{
    public override async Task<Refusal?> Guard(StampRequest entity, UnitOfWork work) =>
        work.Caller.Role == Role.SuperiorReader ? AskForStamp.OnlyReads : await routing.CheckStillWanted(entity, work.Cancellation);

    public override async Task<Refusal?> Execute(StampRequest entity, ReasonRequest request, UnitOfWork work)
    {
        (entity.AskedById, entity.AskedBy, entity.AskedAt, entity.Reason) = (work.Caller.PersonId, work.Caller.Name, work.Now, null);
        await routing.UpdateWaitsFor(entity, work.Cancellation);
        return null;
    }
}

/// <summary>撤回申请. The program does the same where the paper needs no stamp any more.</summary>
internal sealed class DropStamp : EntityAction<StampRequest, ReasonRequest>
{
    public override Task<Refusal?> Guard(StampRequest entity, UnitOfWork work) =>
        Task.FromResult(
            work.Caller.Is(entity.AskedById) || work.Caller.May(Permission.ManageSeals) ? null : Refusal.OfCaller("not-asker", "用印申请由申请人或局领导撤回。")
        );

    public override Task<Refusal?> Execute(StampRequest entity, ReasonRequest request, UnitOfWork work)
    {
        entity.Reason = request.Reason.Trim();
        return Task.FromResult<Refusal?>(null);
    }
}
