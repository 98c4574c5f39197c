using static Qingjian.Insight.DataRequests.CanvassReplyState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Insight.DataRequests;

internal enum CanvassState
{
    [Label("填报中", Tone.Accent)]
    Open,

    [Label("已汇总", Tone.Good)]
    Closed,
}

internal enum CanvassReplyState
{
    [Label("待填报", Tone.Near)]
    Waiting,

    [Label("已填报", Tone.Blue)]
    Answered,

    [Label("已汇总", Tone.Good)]
    Merged,

    [Label("未填报", Tone.Bad)]
    Missed,
}

/// <summary>The state machines of a canvass and of its replies.</summary>
internal static class CanvassStateMachine
{
    public const string AskedMessage = "canvass.asked",
        UrgedMessage = "canvass.urged";

    public static readonly StateMachine<Canvass, CanvassState> Table = new StateMachine<Canvass, CanvassState>("canvass", "调度表")
        .UserAction<UrgeCanvass, EmptyRequest>("urge", "催报", Permission.DispatchTasks, From(CanvassState.Open))
        .UserAction<CloseCanvass, EmptyRequest>("close", "截止并汇总", Permission.DispatchTasks, From(CanvassState.Open).To(CanvassState.Closed));

    public static readonly StateMachine<CanvassReply, CanvassReplyState> Replies = new StateMachine<CanvassReply, CanvassReplyState>(
        "canvass-reply",
        "调度表填报"
    )
        .UserAction<AnswerCanvass, AnswerCanvass.Request>("answer", "填报", Permission.HandleTasks, From(Waiting, Answered).To(Answered))
        .UserAction<SendBackReply, ReasonRequest>("send-back", "退回重填", Permission.DispatchTasks, From(Answered).To(Waiting))
        .SystemAction<UrgeReply, EmptyRequest>("urge", "催报", From(Waiting))
        .SystemAction<StateChange<CanvassReply, EmptyRequest>, EmptyRequest>("merge", "计入汇总", From(Answered).To(Merged))
        .SystemAction<StateChange<CanvassReply, EmptyRequest>, EmptyRequest>("miss", "截止时未填报", From(Waiting).To(Missed));
}
