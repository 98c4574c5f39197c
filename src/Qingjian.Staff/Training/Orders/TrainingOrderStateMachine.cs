using Qingjian.Staff.Training.Sessions;

namespace Qingjian.Staff.Training.Orders;

internal static class TrainingOrderStateMachine
{
    public static readonly StateMachine<TrainingOrder, TrainingOrderState> Table = new StateMachine<TrainingOrder, TrainingOrderState>(
        "training-order",
        "培训点单"
    )
        .UserAction<ReasonRequest>(
            "decline",
            "不予安排",
            Permission.RunTraining,
            Transition.From(TrainingOrderState.Ordered).To(TrainingOrderState.Declined),
            (order, caller) => Centre.CheckRunBy(order.CentreDivision, caller)
        )
        .UserAction<ReasonRequest>(
            "withdraw",
            "撤回",
            Permission.KeepStaffFiles,
            Transition.From(TrainingOrderState.Ordered).To(TrainingOrderState.Withdrawn),
            (order, caller) => order.Division == caller.DivisionCode ? null : Refusal.OfCaller("training-order-own", "点单由提出的单位撤回。")
        )
        .SystemAction<ServeOrder, TrainingSession>("plan", "安排培训", Transition.From(TrainingOrderState.Ordered).To(TrainingOrderState.Planned))
        .SystemAction<ReopenOrder, TrainingSession>("reopen", "重新等待安排", Transition.From(TrainingOrderState.Planned).To(TrainingOrderState.Ordered))
        .SystemAction<StateChange<TrainingOrder, TrainingSession>, TrainingSession>(
            "fulfil",
            "培训已举办",
            Transition.From(TrainingOrderState.Planned).To(TrainingOrderState.Fulfilled)
        );
}

internal sealed class ServeOrder : EntityAction<TrainingOrder, TrainingSession>
{
    public override Task<Refusal?> Execute(TrainingOrder entity, TrainingSession request, UnitOfWork work)
    {
        entity.SessionId = request.Id;
        work.AddHistory($"安排在{PaperWords.Of(request.StartsAt)}开班").LinkTo($"/training-sessions/{request.Id}");
        return Task.FromResult<Refusal?>(null);
    }
}

internal sealed class ReopenOrder : EntityAction<TrainingOrder, TrainingSession>
{
    public override Task<Refusal?> Execute(TrainingOrder entity, TrainingSession request, UnitOfWork work)
    {
        entity.SessionId = null;
        work.AddHistory("培训班取消，重新等待安排").LinkTo($"/training-sessions/{request.Id}");
        return Task.FromResult<Refusal?>(null);
    }
}
