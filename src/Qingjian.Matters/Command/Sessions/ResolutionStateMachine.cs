using static Qingjian.Matters.Command.Sessions.ResolutionState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Matters.Command.Sessions;

internal static class ResolutionStateMachine
{
    /// <summary>Anybody who reads the record may be given one of its decisions.</summary>
    public const Permission OwnerPermission = Permission.ReadDuty;

    public static readonly StateMachine<Resolution, ResolutionState> Table = new StateMachine<Resolution, ResolutionState>("resolution", "议定事项")
        .UserAction<FinishResolution, FinishResolution.Request>("finish", "报告完成", OwnerPermission, From(Open).To(Done))
        .ForGuests()
        .UserAction<ChangeResolution, ChangeResolution.Request>("change", "调整负责人或期限", Permission.TriageClues, From(Open))
        .UserAction<DropResolution, ReasonRequest>("drop", "不再办理", Permission.TriageClues, From(Open).To(Dropped));
}
