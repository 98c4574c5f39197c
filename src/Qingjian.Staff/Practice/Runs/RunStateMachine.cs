namespace Qingjian.Staff.Practice.Runs;

internal static class RunStateMachine
{
    private static readonly Transition<SceneRunState> WhilePlaying = Transition.From(SceneRunState.Playing);

    public static readonly StateMachine<SceneRun, SceneRunState> Table = new StateMachine<SceneRun, SceneRunState>("scene-run", "模拟实训")
        .UserAction<PointAtFault, PointAtFault.Request>("point", "指出问题", Permission.ReadPeople, WhilePlaying)
        .UserAction<AnswerSpot, AnswerSpot.Request>("answer", "作答", Permission.ReadPeople, WhilePlaying)
        .UserAction<FinishRun, EmptyRequest>("finish", "结束实训", Permission.ReadPeople, WhilePlaying.To(SceneRunState.Finished))
        .SystemAction<CollectRun, EmptyRequest>("collect", "时间到，自动结束", WhilePlaying.To(SceneRunState.Finished));
}
