using static Qingjian.Matters.Draws.DrawState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Matters.Draws;

/// <summary>Nobody draws twice: once the value is confirmed, no action leads back.</summary>
internal static class DrawStateMachine
{
    public static readonly StateMachine<Draw, DrawState> Table = new StateMachine<Draw, DrawState>("draw", "抽查")
        .AllOneAtATime("双随机抽查须逐件办理。")
        .UserAction<EnterValue, EnterValue.Request>("enter", "录入公开随机数", Permission.TriageClues, From(Sealed).To(Entered))
        .UserAction<RunDraw, EnterValue.Request>("draw", "复核并抽取", Permission.TriageClues, From(Entered).To(Drawn))
        .UserAction<ReasonRequest>("retype", "退回重录", Permission.TriageClues, From(Entered).To(Sealed))
        .UserAction<VoidDraw, ReasonRequest>("void", "作废", Permission.DispatchTasks, From(Sealed, Entered).To(Voided))
        .UserAction<PublishDraw, EmptyRequest>("publish", "公开", Permission.DispatchTasks, From(Drawn).To(Published))
        .UserAction<PublishFinished, EmptyRequest>("publish-finished", "先公开已办结的", Permission.DispatchTasks, From(Drawn))
        .UserAction<DrawSubstitutes, DrawSubstitutes.Request>("substitute", "递补", Permission.DispatchTasks, From(Drawn))
        .UserAction<VoidDraw, ReasonRequest>("annul", "作废", Permission.ApproveFiling, From(Drawn).To(Voided))
        .SystemAction<NoteBlocked, NoteBlocked.Found>("check", "核对排期", From(Drawn));
}
