using static Qingjian.Ambient.Ranking.QualityBulletinState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Ambient.Ranking;

internal static class BulletinStateMachine
{
    public const string Type = "quality-bulletin";

    public static readonly StateMachine<QualityBulletin, QualityBulletinState> Table = new StateMachine<QualityBulletin, QualityBulletinState>(Type, "通报")
        .UserAction<SubmitBulletin, EmptyRequest>("submit", "提交签发", Permission.WriteReports, From(Draft).To(Submitted))
        .UserAction<EditBulletin, EditBulletin.Request>("edit", "填写工作要求", Permission.WriteReports, From(Draft))
        .UserAction<RecountBulletin, EmptyRequest>("recount", "重新统计", Permission.WriteReports, From(Draft))
        .UserAction<ReasonRequest>("drop", "作废", Permission.WriteReports, From(Draft).To(Dropped))
        .UserAction<IssueBulletin, EmptyRequest>("issue", "签发并公开", Permission.ApproveReports, From(Submitted).To(QualityBulletinState.Issued))
        .UserAction<ReasonRequest>("send-back", "退回修改", Permission.ApproveReports, From(Submitted).To(Draft))
        .UserAction<WithdrawBulletin, ReasonRequest>("withdraw", "撤回", Permission.ApproveReports, From(QualityBulletinState.Issued).To(Withdrawn));
}
