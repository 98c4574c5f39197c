namespace Qingjian.Staff.Practice.Runs;

internal static class RunLife
{
    private static readonly Way<SceneRunState> Playing = Way.From(SceneRunState.Playing);

    public static readonly Life<SceneRun, SceneRunState> Table = new Life<SceneRun, SceneRunState>("scene-run", "模拟实训")
        .UserAction<PointAtFault, PointAtFault.Request>("point", "指出问题", Permission.ReadPeople, Playing)
        .UserAction<AnswerSpot, AnswerSpot.Request>("answer", "作答", Permission.ReadPeople, Playing)
        .UserAction<FinishRun, EmptyRequest>("finish", "结束实训", Permission.ReadPeople, Playing.To(SceneRunState.Finished))
        .SystemAction<CollectRun, EmptyRequest>("collect", "时间到，自动结束", Playing.To(SceneRunState.Finished));
}
