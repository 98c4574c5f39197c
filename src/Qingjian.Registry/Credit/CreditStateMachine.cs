using static Qingjian.Platform.Core.Workflows.Transition;
using static Qingjian.Registry.Credit.RatingState;

namespace Qingjian.Registry.Credit;

/// <summary>From the first result to publication and repair.</summary>
internal static class CreditStateMachine
{
    public static readonly StateMachine<CreditRating, RatingState> Table = new StateMachine<CreditRating, RatingState>("credit-rating", "信用评价")
        .UserAction<ObjectToRating, Plea>("object", "提出异议", Permission.AnswerOrders, From(Told).To(Disputed))
        .UserAction<TellRating, TellRating.Request>("tell", "登记书面告知", Permission.EditSources, From(Told))
        .AllowInBulk()
        .UserAction<UntellRating, ReasonRequest>("untell", "撤回告知登记", Permission.EditSources, From(Told))
        .AllowInBulk()
        .UserAction<EnterRatingObjection, EnterRatingObjection.Request>("enter-objection", "登记书面异议", Permission.EditSources, From(Told).To(Disputed))
        .OneAtATime("每家企业的异议不同，须逐件登记。")
        .UserAction<WithdrawRatingObjection, ReasonRequest>("withdraw-objection", "撤回异议登记", Permission.EditSources, From(Disputed).To(Told))
        .UserAction<StrikeDeductions, StrikeDeductions.Request>("review", "复核", Permission.TriageClues, From(Disputed).To(Reviewed))
        .UserAction<PublishRating, EmptyRequest>("publish", "公布", Permission.Publish, From(Told, Reviewed).To(Published))
        .UserAction<SendMeasures, EmptyRequest>("send", "推送联合奖惩建议", Permission.Publish, From(Published))
        .UserAction<AskForRepair, Plea>("ask-repair", "申请修复", Permission.AnswerOrders, From(Published).To(Repairing))
        .UserAction<StrikeDeductions, StrikeDeductions.Request>("repair", "同意修复", Permission.TriageClues, From(Repairing).To(Published))
        .UserAction<ReasonRequest>("refuse-repair", "不予修复", Permission.TriageClues, From(Repairing).To(Published));
}
