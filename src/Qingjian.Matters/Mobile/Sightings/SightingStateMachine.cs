using static Qingjian.Matters.Mobile.Sightings.SightingState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Matters.Mobile.Sightings;

/// <summary>The state machine of a sighting. A sighting is created from the notes of a phone, in <see cref="TakeSighting"/>.</summary>
internal static class SightingStateMachine
{
    private static readonly SightingState[] AllStates = Enum.GetValues<SightingState>();

    public static readonly StateMachine<Sighting, SightingState> Table = new StateMachine<Sighting, SightingState>("sighting", "现场发现")
        .UserAction<ApproveSighting, EmptyRequest>("approve", "补办审批", Permission.ApproveFiling, From(Unapproved, Refused).To(Approved))
        .OneAtATime("审批前须查看每次检查的照片和笔录，请逐件办理。")
        .UserAction<RefuseSighting, ReasonRequest>("refuse", "不予批准", Permission.ApproveFiling, From(Unapproved).To(Refused))
        .UserAction<ApproveOtherOfficer, EmptyRequest>("approve-officer", "批准更正检查人员", Permission.ApproveFiling, From(Approved))
        .UserAction<RegisterSighted, RegisterSighted.Request>("register", "建立污染源档案", Permission.ReadClues, From(AllStates))
        .OneAtATime("各处的名称不同，请逐件建档。")
        .UserAction<LinkSighted, LinkSighted.Request>("link", "关联已有档案", Permission.ReadClues, From(AllStates))
        .UserAction<LeaveUnregistered, ReasonRequest>("no-file", "不需建档", Permission.ReadClues, From(Approved))
        .SystemAction<KeepAsClue, ReasonRequest>("keep-as-clue", "笔录作废，转为线索", From(Unapproved).To(Reported));

    /// <summary>A refusal for a leader who made this visit himself.</summary>
    public static Refusal? CheckMayDecide(this Sighting sighting, Caller caller) =>
        sighting.WasThere(caller) ? Refusal.OfCaller("own-task", "您参加了本次检查，请由其他局领导审批。") : null;

    /// <summary>A refusal for whoever may not say which source it is.</summary>
    public static Refusal? CheckMayRegister(this Sighting sighting, Caller caller) =>
        caller.May(Permission.TriageClues) || caller.May(Permission.EditSources) || (caller.May(Permission.Inspect) && sighting.WasThere(caller))
            ? null
            : Refusal.OfCaller("sighting-register", "档案由到场的执法人员、负责人或管理污染源档案的人员建立。");

    private static bool WasThere(this Sighting sighting, Caller caller) => caller.Is(sighting.PersonId) || caller.Is(sighting.SecondId);
}
