namespace Qingjian.Staff.Training.Sessions;

internal static class TrainingSessionStateMachine
{
    private const TrainingSessionState Proposed = TrainingSessionState.Proposed,
        Declined = TrainingSessionState.Declined,
        Enrolling = TrainingSessionState.Enrolling,
        Held = TrainingSessionState.Held;

    public static readonly StateMachine<TrainingSession, TrainingSessionState> Table = new StateMachine<TrainingSession, TrainingSessionState>(
        "training-session",
        "培训班"
    )
        .UserAction<EmptyRequest>("accept", "接受授课", Permission.ReadPeople, Transition.From(Proposed).To(Enrolling), CheckIsTrainer)
        .ForGuests()
        .UserAction<ReasonRequest>("decline", "谢绝", Permission.ReadPeople, Transition.From(Proposed).To(Declined), CheckIsTrainer)
        .ForGuests()
        .UserAction<EnrolInSession, EmptyRequest>("enrol", "报名", Permission.ReadPeople, Transition.From(Enrolling))
        .ForGuests()
        .UserAction<LeaveSession, EmptyRequest>("leave", "取消报名", Permission.ReadPeople, Transition.From(Enrolling))
        .ForGuests()
        .UserAction<RateSession, RateSession.Request>("rate", "评价", Permission.ReadPeople, Transition.From(Held))
        .ForGuests()
        .UserAction<RecordAttendance, RecordAttendance.Request>("attend", "登记出勤", Permission.ReadPeople, Transition.From(Enrolling, Held).To(Held))
        .ForGuests()
        .UserAction<InviteTrainer, InviteTrainer.Request>(
            "invite",
            "另请讲师",
            Permission.RunTraining,
            Transition.From(Proposed, Declined, Enrolling).To(Proposed)
        )
        .UserAction<CancelSession, ReasonRequest>(
            "cancel",
            "取消培训班",
            Permission.RunTraining,
            Transition.From(Proposed, Declined, Enrolling).To(TrainingSessionState.Cancelled)
        );

    private static Refusal? CheckIsTrainer(TrainingSession session, Caller caller) =>
        (session.TrainerId is null ? Centre.IsRunBy(session.Division, caller) : caller.Is(session.TrainerId))
            ? null
            : Refusal.OfCaller("training-trainer", "由受邀的讲师本人答复；外请讲师的答复由开班单位登记。");
}
