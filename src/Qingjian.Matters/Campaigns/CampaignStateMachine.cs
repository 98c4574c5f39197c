using Qingjian.Matters.Inquiry.Tasks;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Matters.Campaigns;

internal static class CampaignStateMachine
{
    public static readonly StateMachine<Campaign, CampaignState> Table = new StateMachine<Campaign, CampaignState>("campaign", "行动")
        .UserAction<StartCampaign, EmptyRequest>("start", "启动", Permission.DispatchTasks, From(CampaignState.Preparing).To(CampaignState.Running))
        .UserAction<RecordApproval, RecordApproval.Request>("approve", "登记批准", Permission.DispatchTasks, From(Enum.GetValues<CampaignState>()))
        .UserAction<RecordFiling, RecordFiling.Request>("file", "登记备案", Permission.DispatchTasks, From(Enum.GetValues<CampaignState>()))
        .UserAction<PublishCampaign, PublishCampaign.Request>("publish", "向社会公布", Permission.Publish, From(Enum.GetValues<CampaignState>()))
        .OneAtATime("每次行动公布的内容不同，请逐个公布。")
        .UserAction<UnpublishCampaign, ReasonRequest>("unpublish", "撤下公布", Permission.Publish, From(Enum.GetValues<CampaignState>()))
        .UserAction<InviteGuest, InviteGuest.Request>("invite", "邀请外地人员", Permission.DispatchTasks, From(CampaignState.Preparing, CampaignState.Running))
        .OneAtATime("各次行动的分组不同，请逐个邀请。")
        .UserAction<EndGuest, EndGuest.Request>("end-guest", "取消邀请", Permission.DispatchTasks, From(CampaignState.Preparing, CampaignState.Running))
        .OneAtATime("各次行动的外地人员不同，请逐个取消。")
        .UserAction<ChangeGroups, ChangeGroups.Request>("group", "编组", Permission.DispatchTasks, From(CampaignState.Preparing, CampaignState.Running))
        .UserAction<AddSites, AddSites.Request>("sites", "添加考点", Permission.DispatchTasks, From(CampaignState.Preparing, CampaignState.Running))
        .OneAtATime("各次行动的考点不同，请逐个添加。")
        .UserAction<SharePoints, SharePoints.Request>("share", "调整点位分组", Permission.DispatchTasks, From(CampaignState.Preparing, CampaignState.Running))
        .OneAtATime("各次行动的分组不同，请逐个调整。")
        .UserAction<IssueBulletin, IssueBulletin.Request>("bulletin", "编发通报", Permission.DispatchTasks, From(CampaignState.Running, CampaignState.Ended))
        .UserAction<EndCampaign, EndCampaign.Request>("end", "结束", Permission.DispatchTasks, From(CampaignState.Running).To(CampaignState.Ended));

    public static readonly StateMachine<CampaignPoint, PointState> Points = new StateMachine<CampaignPoint, PointState>(
        "campaign-point",
        "点位",
        topic: "campaigns"
    )
        .UserAction<RecordPoint, RecordPoint.Request>(
            "record",
            "登记结果",
            Permission.CheckOrders,
            From(PointState.Waiting, PointState.Missed, PointState.Clean).To(PointState.Clean).OrTo(PointState.Found, PointState.Missed),
            also: Permission.JoinCampaigns
        )
        .SystemAction<AccompanyVisit, NoteOnTask.Request>(
            "accompany",
            "登记协同情况",
            From(PointState.Inspecting, PointState.Clean, PointState.Found),
            Permission.JoinCampaigns
        )
        .UserAction<DiscoverSource, DiscoverSource.Request>(
            "discover",
            "登记新发现",
            Permission.CheckOrders,
            From(PointState.Waiting, PointState.Missed, PointState.Clean, PointState.Found)
        )
        .UserAction<InspectPoint, EmptyRequest>(
            "inspect",
            "派发检查",
            Permission.DispatchTasks,
            From(PointState.Waiting, PointState.Missed).To(PointState.Inspecting)
        )
        .UserAction<ReasonRequest>("remove", "移除", Permission.DispatchTasks, From(PointState.Waiting, PointState.Missed).To(PointState.Removed))
        .UserAction<RestorePoint, EmptyRequest>("restore", "重新列入", Permission.DispatchTasks, From(PointState.Removed).To(PointState.Waiting))
        .UserAction<ReopenPoint, ReasonRequest>(
            "reopen",
            "撤回结果",
            Permission.CheckOrders,
            From(PointState.Clean, PointState.Found, PointState.Missed).To(PointState.Waiting)
        )
        .UserAction<RegroupPoint, RegroupPoint.Request>("regroup", "改分组", Permission.DispatchTasks, From(PointState.Waiting, PointState.Missed))
        .UserAction<PledgePoint, PledgePoint.Request>(
            "pledge",
            "登记承诺停工",
            Permission.CheckOrders,
            From(PointState.Waiting, PointState.Inspecting, PointState.Missed, PointState.Clean, PointState.Found)
        )
        .SystemAction<LeaveRing, EmptyRequest>("leave-ring", "不在禁噪范围内", From(PointState.Waiting).To(PointState.Removed))
        .SystemAction<MissPoint, MissPoint.ReasonInput>("miss", "没有检查", From(PointState.Waiting).To(PointState.Missed))
        .SystemAction<DropPoint, DropPoint.ReasonInput>("drop", "自动移除", From(PointState.Waiting).To(PointState.Removed))
        .SystemAction<EndPoint, Visit>(
            "inspected",
            "检查结果",
            From(PointState.Inspecting, PointState.Clean, PointState.Found).To(PointState.Clean).OrTo(PointState.Found)
        );

    public static readonly StateMachine<ExamSite, ExamSiteState> Sites = new StateMachine<ExamSite, ExamSiteState>("exam-site", "考点", topic: "campaigns")
        .UserAction<StaffSite, StaffSite.Request>("staff", "排值守", Permission.DispatchTasks, From(ExamSiteState.InUse))
        .UserAction<DropSite, ReasonRequest>("drop", "撤回考点", Permission.DispatchTasks, From(ExamSiteState.InUse).To(ExamSiteState.Withdrawn));
}
