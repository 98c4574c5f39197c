using static Qingjian.Platform.Core.Workflows.Transition;
using static Qingjian.Staff.Careers.Mentors.MentoringState;

namespace Qingjian.Staff.Careers.Mentors;

/// <summary>The mentor confirms goals and sums up; somebody else reviews.</summary>
internal static class MentoringStateMachine
{
    public static readonly StateMachine<Mentoring, MentoringState> Table = new StateMachine<Mentoring, MentoringState>("mentoring", "结对")
        .UserAction<ReachGoal, ReachGoal.Request>("reach", "确认目标达成", Permission.ReadPeople, From(Running))
        .UserAction<SumUpMentoring, SumUpMentoring.Request>("sum-up", "提交总结", Permission.ReadPeople, From(Running).To(Summed))
        .UserAction<PassMentoring, PassMentoring.Request>("pass", "考核合格", Permission.KeepStaffFiles, From(Summed).To(Passed))
        .UserAction<ProlongMentoring, ProlongMentoring.Request>("prolong", "延长带教", Permission.KeepStaffFiles, From(Running, Summed).To(Running))
        .UserAction<ReasonRequest>("dissolve", "解除结对", Permission.KeepStaffFiles, From(Running, Summed).To(Dissolved));
}
