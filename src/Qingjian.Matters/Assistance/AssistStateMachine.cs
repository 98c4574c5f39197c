using static Qingjian.Matters.Assistance.AssistState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Matters.Assistance;

internal static class AssistStateMachine
{
    public static readonly StateMachine<AssistRequest, AssistState> Table = new StateMachine<AssistRequest, AssistState>("assist-request", "协助调查")
        .UserAction<EmptyRequest>("take", "签收", Permission.HandleTasks, From(AssistState.Asked).To(Taken), (request, caller) => request.CheckIsHelper(caller))
        .ForGuests()
        .UserAction<AnswerAssist, AnswerAssist.Request>("answer", "交回证据", Permission.HandleTasks, From(Taken).To(Answered))
        .ForGuests()
        .UserAction<ReasonRequest>("decline", "不能协助", Permission.HandleTasks, From(AssistState.Asked, Taken).To(Declined), (request, caller) =>
            request.CheckIsHelper(caller)
        )
        .ForGuests()
        .UserAction<ReceiveExhibits, EmptyRequest>("receive", "核对并接收", Permission.HandleTasks, From(Answered).To(Received))
        .UserAction<ReasonRequest>("send-back", "请求补充", Permission.HandleTasks, From(Answered).To(Taken), (request, caller) => request.CheckIsAsker(caller))
        .UserAction<ReasonRequest>("withdraw", "撤回", Permission.HandleTasks, From(AssistState.Asked, Taken).To(Withdrawn), (request, caller) =>
            request.CheckIsAsker(caller)
        );
}
