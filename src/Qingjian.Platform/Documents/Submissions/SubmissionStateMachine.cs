using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Workflows;
using static Qingjian.Platform.Documents.Submissions.SubmissionState;

namespace Qingjian.Platform.Documents.Submissions;

internal static class SubmissionStateMachine
{
    public static readonly StateMachine<Submission, SubmissionState> Table = new StateMachine<Submission, SubmissionState>("submission", "报送件")
        // The route of this action replays the stored request (TakeStatements).
        .SystemAction<StateChange<Submission, EmptyRequest>, EmptyRequest>("sign", "签署", Transition.From(Waiting).To(Signed), Permission.SignStatements)
        .UserAction<SendBack, ReasonRequest>("send-back", "退回", Permission.SignStatements, Transition.From(Waiting).To(SentBack))
        // A withdrawal states nothing, so it needs no signature itself.
        .UserAction<EmptyRequest>("withdraw", "撤回", Permission.SignedIn, Transition.From(Waiting).To(Withdrawn), (submission, caller) =>
            caller.Is(submission.FilledById) ? null : Refusal.OfCaller("submission-filler", "报送件由填报人撤回；如不同意，请退回。")
        );

    /// <summary>退回: the reason goes to whoever filled it in.</summary>
    internal sealed class SendBack : EntityAction<Submission, ReasonRequest>
    {
        public override Task<Refusal?> Execute(Submission entity, ReasonRequest request, UnitOfWork work)
        {
            entity.DecidedAt = work.Now;
            return Task.FromResult<Refusal?>(null);
        }
    }
}
