namespace Qingjian.Staff.Practice.Bases;

internal static class BaseLife
{
    private const TrainingBaseState Open = TrainingBaseState.Open,
        Closed = TrainingBaseState.Closed;

    public static readonly Life<TrainingBase, TrainingBaseState> Table = new Life<TrainingBase, TrainingBaseState>("training-base", "实训基地")
        .UserAction<AmendBase, AmendBase.Request>("amend", "修改", Permission.RunTraining, Way.From(Open))
        .UserAction<CloseBase, ReasonRequest>("close", "停用", Permission.RunTraining, Way.From(Open).To(Closed))
        .UserAction<EmptyRequest>("reopen", "重新开放", Permission.RunTraining, Way.From(Closed).To(Open));
}
