using static Qingjian.Ambient.Appraisal.Rounds.BlindRoundState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Ambient.Appraisal.Rounds;

internal static class BlindRoundStateMachine
{
    // A true value that was mistyped shows only at the close, so a closed round can be made void too; by a head, since it takes verdicts away.
    public static readonly StateMachine<BlindRound, BlindRoundState> Table = new StateMachine<BlindRound, BlindRoundState>("blind-round", "盲样考核")
        .UserAction<AnswerBlindSample, AnswerBlindSample.Request>("answer", "报送结果", Permission.ReviewData, From(Open))
        .ForGuests()
        .UserAction<CloseBlindRound, EmptyRequest>("close", "揭晓", Permission.WriteReports, From(Open).To(Closed))
        .UserAction<ReasonRequest>("void", "作废", Permission.ApproveReports, From(Open, Closed).To(BlindRoundState.Void));
}
