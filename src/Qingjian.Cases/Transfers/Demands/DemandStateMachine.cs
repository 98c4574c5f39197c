using static Qingjian.Cases.Transfers.Demands.DemandState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Cases.Transfers.Demands;

internal static class DemandStateMachine
{
    public static readonly StateMachine<TransferDemand, DemandState> Table = new StateMachine<TransferDemand, DemandState>("transfer-demand", "检察意见")
        .AllOneAtATime("检察意见须逐件办理。")
        .SystemAction<ReceiveDemand, Replying>("receive", "建议移送", From(Open))
        .SystemAction<MeetDemand, Transfer>("meet", "已移送公安机关", From(Open).To(Met))
        .UserAction<AnswerDemand, AnswerDemand.Request>("answer", "回复检察院", Permission.InvestigateCases, From(Met).To(Answered))
        .UserAction<WithdrawDemand, Replying>("withdraw", "撤回检察意见", Permission.SuperviseTransfers, From(Open).To(Withdrawn))
        .UnderArticle(TransferDemand.Article);
}
