namespace Qingjian.Staff.Practice.Bases;

internal static class BaseStateMachine
{
    private const TrainingBaseState Open = TrainingBaseState.Open,
        Closed = TrainingBaseState.Closed;

    public static readonly StateMachine<TrainingBase, TrainingBaseState> Table = new StateMachine<TrainingBase, TrainingBaseState>("training-base", "实训基地")
        .UserAction<AmendBase, AmendBase.Request>("amend", "修改", Permission.RunTraining, Transition.From(Open))
        .UserAction<CloseBase, ReasonRequest>("close", "停用", Permission.RunTraining, Transition.From(Open).To(Closed))
        .UserAction<EmptyRequest>("reopen", "重新开放", Permission.RunTraining, Transition.From(Closed).To(Open));
}
