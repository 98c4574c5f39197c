namespace Qingjian.Staff.Practice.Scenes;

internal static class SceneStateMachine
{
    private const SceneState Draft = SceneState.Draft,
        Published = SceneState.Published;

    public static readonly StateMachine<Scene, SceneState> Table = new StateMachine<Scene, SceneState>("scene", "模拟场景")
        .UserAction<EmptyRequest>("publish", "发布", Permission.RunTraining, Transition.From(Draft).To(Published), (scene, _) =>
            scene.Spots.Count > 0 ? null : Refusal.Of("scene-empty", "请先在照片上标出热点并保存，再发布。")
        )
        .UserAction<PlaceSpots, PlaceSpots.Request>("place-spots", "保存热点", Permission.RunTraining, Transition.From(Draft))
        .UserAction<AmendScene, AmendScene.Request>("amend", "修改或添加照片", Permission.RunTraining, Transition.From(Draft))
        .UserAction<EmptyRequest>("withdraw", "撤回为草稿", Permission.RunTraining, Transition.From(Published).To(Draft));
}
