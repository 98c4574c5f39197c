using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using static Qingjian.Platform.Core.Corrections.CorrectionState;

namespace Qingjian.Platform.Core.Corrections;

/// <summary>A request waits for a second person. The request's row says who that is, so the actions check this themselves.</summary>
internal static class CorrectionStateMachine
{
    public static readonly StateMachine<Correction, CorrectionState> Table = new StateMachine<Correction, CorrectionState>("correction", "更正申请")
        // The route of this action runs it on the database context of the corrected entity.
        .SystemAction<ApproveCorrection, EmptyRequest>("approve", "批准", Transition.From(Waiting).To(Done), Permission.ReadCases)
        .UserAction<RefuseCorrection, ReasonRequest>("refuse", "不予批准", Permission.ReadCases, Transition.From(Waiting).To(Refused))
        .UserAction<EmptyRequest>("take-back", "取消申请", Permission.SignedIn, Transition.From(Waiting).To(TakenBack), (request, caller) =>
            request.IsAskedBy(caller) ? null : Refusal.OfCaller("correction-asker", "申请由申请人取消；如不同意，请选择不予批准。")
        );

    public static Refusal? CheckApprover(Correction request, Caller caller) =>
        request.CanBeApprovedBy(caller) ? null : Refusal.OfCaller("correction-approver", "该项申请不由您批准；申请人不能自己批准。");
}

/// <summary>不予批准: nothing changes.</summary>
internal sealed class RefuseCorrection : EntityAction<Correction, ReasonRequest>
{
    public override Task<Refusal?> Guard(Correction entity, UnitOfWork work) => Task.FromResult(CorrectionStateMachine.CheckApprover(entity, work.Caller));

    public override Task<Refusal?> Execute(Correction entity, ReasonRequest request, UnitOfWork work)
    {
        entity.DecidedAt = work.Now;
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>批准: the correction is made anew on the entities as they are now, and all of it is committed with the approval.</summary>
internal sealed class ApproveCorrection(CorrectionKinds kinds, IServiceProvider services) : EntityAction<Correction, EmptyRequest>
{
    public static async Task<Refusal?> Handle(string id, EmptyRequest request, PlatformDb db, CorrectionKinds kinds, HttpContext http, CancellationToken ct)
    {
        if (kinds.FindByType(await db.Set<Correction>().Where(each => each.Id == id).Select(each => each.ObjectType).FirstOrDefaultAsync(ct)) is not { } kind)
            return Refusal.NotFound;
        var answer = await kind.GetWorkflow(http.RequestServices).RunForUser<ApproveCorrection, EmptyRequest>(id, request, ct);
        return answer.Try(out _, out var problem) ? null : problem;
    }

    public override async Task<Refusal?> Guard(Correction entity, UnitOfWork work) =>
        CorrectionStateMachine.CheckApprover(entity, work.Caller)
        ?? (
            kinds.FindByType(entity.ObjectType) is { } kind && await kind.CheckStale(services, entity, work.Cancellation) is { } why ? RefuseAsStale(why) : null
        );

    public override async Task<Refusal?> Execute(Correction entity, EmptyRequest request, UnitOfWork work)
    {
        if (kinds.FindByType(entity.ObjectType) is not { } kind || kind.GetWorkflow(services).Db != work.Db)
            return Refusal.Of("correction-singly", "请打开该项申请，查看受影响的事项后逐件批准。");
        var wish = new CorrectionWish(
            entity.ObjectId,
            entity.Purpose,
            [.. entity.Changes.Where(change => change.Key.Length > 0).Select(change => new CorrectionEntry(change.Key, change.NewValue))],
            [.. entity.Consequences.Where(each => !each.Chosen).Select(each => each.Choice).OfType<string>()],
            entity.Reason
        );
        if (!(await kind.Try(services, entity.Id, wish, approved: true, work.Cancellation)).Try(out var tried, out var why))
            return RefuseAsStale($"当前已无法按申请{entity.Purpose.InChinese()}：{why.Message.TrimEnd('。')}");
        if (tried.Run.Touches != entity.Touches)
            return RefuseAsStale("申请之后，受影响的事项发生变化");
        (entity.DecidedBy, entity.DecidedAt) = (work.Caller.Name, work.Now);
        if (tried.Division.Length > 0)
            entity.Division = tried.Division;
        AskCorrection.Note(entity, tried, work);
        return null;
    }

    private static Refusal RefuseAsStale(string why) => Refusal.Of("correction-stale", $"{why}。请不予批准，由申请人按当前情况重新申请。");
}
