using static Qingjian.Matters.Complaints.Rewards.RewardState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Matters.Complaints.Rewards;

/// <summary>One proposes, another approves; a third pays whoever brings the code.</summary>
internal static class RewardStateMachine
{
    public static readonly StateMachine<Reward, RewardState> Table = new StateMachine<Reward, RewardState>("reward", "举报奖励")
        .UserAction<ApproveReward, EmptyRequest>("approve", "批准", Permission.ApproveFiling, From(Proposed).To(Approved))
        .UserAction<ReasonRequest>("refuse", "不予批准", Permission.ApproveFiling, From(Proposed).To(Refused), CheckNotProposer)
        .UserAction<PayReward, PayReward.Request>("pay", "发放", Permission.CloseCases, From(Approved).To(Paid))
        .SystemAction<StateChange<Reward, EmptyRequest>, EmptyRequest>("lapse", "逾期失效", From(Approved).To(Lapsed));

    /// <summary>Nobody decides on what he proposed.</summary>
    internal static Refusal? CheckNotProposer(Reward reward, Caller caller) =>
        caller.Is(reward.ProposedBy) ? Refusal.Of("reward-own", "提出奖励的人不能自己审批，请由另一人办理。") : null;
}
