using static Qingjian.Ambient.Appraisal.Rounds.BlindRoundState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Ambient.Appraisal.Rounds;

internal static class BlindRoundStateMachine
{
    // A mistyped true value is noticed only when the round closes, so a closed round can also be voided. A head must do this, because it removes verdicts.
    public static readonly StateMachine<BlindRound, BlindRoundState> Table = new StateMachine<BlindRound, BlindRoundState>("blind-round", "盲样考核")
        .UserAction<AnswerBlindSample, AnswerBlindSample.Request>("answer", "报送结果", Permission.ReviewData, From(Open))
        .ForGuests()
        .UserAction<CloseBlindRound, EmptyRequest>("close", "揭晓", Permission.WriteReports, From(Open).To(Closed))
        .UserAction<ReasonRequest>("void", "作废", Permission.ApproveReports, From(Open, Closed).To(BlindRoundState.Void));
}
