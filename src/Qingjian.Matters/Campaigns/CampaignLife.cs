using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Access;
using Qingjian.Platform.Lives;
using static Qingjian.Platform.Lives.Way;

namespace Qingjian.Matters.Campaigns;

internal static class CampaignLife
{
    public static readonly Life<Campaign, CampaignState> Table = new Life<Campaign, CampaignState>("campaign", "行动")
        .Act<Plain>("start", "启动", Duty.DispatchTasks, From(CampaignState.Preparing).To(CampaignState.Running))
        .Act<ChangeGroups, ChangeGroups.Request>("group", "编组", Duty.DispatchTasks, From(CampaignState.Preparing, CampaignState.Running))
        .Act<IssueBulletin, IssueBulletin.Request>("bulletin", "编发通报", Duty.DispatchTasks, From(CampaignState.Running, CampaignState.Ended))
        .Act<EndCampaign, EndCampaign.Request>("end", "结束", Duty.DispatchTasks, From(CampaignState.Running).To(CampaignState.Ended));

    public static readonly Life<CampaignPoint, PointState> Points = new Life<CampaignPoint, PointState>("campaign-point", "点位", topic: "campaigns")
        .Act<RecordPoint, RecordPoint.Request>(
            "record",
            "登记结果",
            Duty.CheckOrders,
            From(PointState.Waiting, PointState.Missed, PointState.Clean).To(PointState.Clean).Or(PointState.Found, PointState.Missed)
        )
        .Act<DiscoverSource, DiscoverSource.Request>(
            "discover",
            "登记新发现",
            Duty.CheckOrders,
            From(PointState.Waiting, PointState.Missed, PointState.Clean, PointState.Found)
        )
        .Act<InspectPoint, Plain>("inspect", "派发检查", Duty.DispatchTasks, From(PointState.Waiting, PointState.Missed).To(PointState.Inspecting))
        .Act<Reasoned>("remove", "移除", Duty.DispatchTasks, From(PointState.Waiting, PointState.Missed).To(PointState.Removed))
        .Act<RestorePoint, Plain>("restore", "重新列入", Duty.DispatchTasks, From(PointState.Removed).To(PointState.Waiting))
        .House<MissPoint, MissPoint.For>("miss", "没有检查", From(PointState.Waiting).To(PointState.Missed))
        .House<DropPoint, DropPoint.Why>("drop", "自动移除", From(PointState.Waiting).To(PointState.Removed))
        .House<EndPoint, Visit>("inspected", "检查结果", From(PointState.Inspecting).To(PointState.Clean).Or(PointState.Found));
}
