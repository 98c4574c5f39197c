using static Qingjian.Matters.Help.Lessons.LessonState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Matters.Help.Lessons;

/// <summary>The first confirmation marks the lesson as read for the enterprise; other readers may confirm later.</summary>
internal static class LessonStateMachine
{
    public static readonly StateMachine<Lesson, LessonState> Table = new StateMachine<Lesson, LessonState>("lesson", "培训", topic: "lessons")
        .UserAction<ConfirmLesson, EmptyRequest>("confirm", "确认已学", Permission.TakeLessons, From(Waiting, Read).To(Read))
        .UserAction<ReasonRequest>("withdraw", "撤回", Permission.CheckOrders, From(Waiting).To(Withdrawn));
}
