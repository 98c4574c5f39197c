namespace Qingjian.Staff.Experts.Invitations;

internal static class InvitationStateMachine
{
    private const InvitationState Invited = InvitationState.Invited,
        Accepted = InvitationState.Accepted;

    public static readonly StateMachine<ExpertInvitation, InvitationState> Table = new StateMachine<ExpertInvitation, InvitationState>(
        "expert-invitation",
        "专家咨询"
    )
        .UserAction<AcceptInvitation, AcceptInvitation.Request>("accept", "接受邀请", Permission.ReadCases, Transition.From(Invited).To(Accepted))
        .ForGuests()
        .UserAction<GiveOpinion, GiveOpinion.Request>("opine", "出具意见", Permission.ReadCases, Transition.From(Accepted).To(InvitationState.Given))
        .ForGuests()
        .UserAction<DeclineInvitation, ReasonRequest>("decline", "谢绝", Permission.ReadCases, Transition.From(Invited, Accepted).To(InvitationState.Declined))
        .ForGuests()
        .UserAction<DeclareConflict, ReasonRequest>("recuse", "申明回避", Permission.ReadCases, Transition.From(Invited, Accepted).To(InvitationState.Recused))
        .ForGuests()
        .UserAction<WithdrawInvitation, ReasonRequest>(
            "withdraw",
            "撤回邀请",
            Permission.ReadCases,
            Transition.From(Invited, Accepted).To(InvitationState.Withdrawn)
        );
}
