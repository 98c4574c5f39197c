using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Platform.Documents.OfficialSeals.Requests;
using static Qingjian.Platform.Documents.OfficialSeals.Seals.OfficialSealState;

namespace Qingjian.Platform.Documents.OfficialSeals.Seals;

internal static class OfficialSealStateMachine
{
    public static readonly StateMachine<OfficialSeal, OfficialSealState> Table = new StateMachine<OfficialSeal, OfficialSealState>("official-seal", "电子印章")
        .AllOneAtATime("印章须逐枚办理。")
        .UserAction<EnableOfficialSeal, EmptyRequest>("enable", "启用", Permission.ManageSeals, Transition.From(Draft, Suspended).To(InUse))
        .RequiresReauthentication()
        .UserAction<TryOfficialSeal, EmptyRequest>("try", "试盖样张", Permission.ReadCases, Transition.From(Draft, InUse, Suspended))
        .UserAction<ChangeOfficialSeal, ChangeOfficialSeal.Request>("change", "修改", Permission.ManageSeals, Transition.From(Draft, InUse, Suspended))
        .RequiresReauthentication()
        .UserAction<ReasonRequest>("suspend", "停用", Permission.ReadCases, Transition.From(InUse).To(Suspended), CheckInCharge)
        .UserAction<RetireOfficialSeal, ReasonRequest>("retire", "注销", Permission.ManageSeals, Transition.From(Draft, InUse, Suspended).To(Retired))
        .RequiresReauthentication();

    public static Refusal? CheckInCharge(OfficialSeal seal, Caller caller) =>
        caller.May(Permission.ManageSeals) || seal.IsKeptBy(caller.PersonId) ? null : Refusal.OfCaller("not-keeper", "该步骤由印章保管人或局领导办理。");
}

/// <summary>试盖样张: shows that picture, key and certificate work together.</summary>
internal sealed class TryOfficialSeal(Stamper stamper) : EntityAction<OfficialSeal, EmptyRequest>
{
    public override Task<Refusal?> Guard(OfficialSeal entity, UnitOfWork work) => Task.FromResult(OfficialSealStateMachine.CheckInCharge(entity, work.Caller));

    public override Task<Refusal?> Execute(OfficialSeal entity, EmptyRequest request, UnitOfWork work) => stamper.StampSample(entity, work);
}

/// <summary>启用: only a seal that has just stamped a sample comes into use.</summary>
internal sealed class EnableOfficialSeal(Stamper stamper, SealableTemplates templates) : EntityAction<OfficialSeal, EmptyRequest>
{
    public override async Task<Refusal?> Execute(OfficialSeal entity, EmptyRequest request, UnitOfWork work)
    {
        entity.EnabledAt ??= work.Now;
        return await templates.Check(entity, work.Cancellation) ?? await stamper.StampSample(entity, work);
    }
}

/// <summary>注销: what it has stamped stays valid, and its open requests lapse.</summary>
internal sealed class RetireOfficialSeal : EntityAction<OfficialSeal, ReasonRequest>
{
    public override Task<Refusal?> Execute(OfficialSeal entity, ReasonRequest request, UnitOfWork work)
    {
        work.Publish(new StampingChanged(entity.Id));
        return Task.FromResult<Refusal?>(null);
    }
}
