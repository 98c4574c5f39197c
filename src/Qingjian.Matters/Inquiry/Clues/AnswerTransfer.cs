namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>What became of a clue at the agency of this installation that it was handed to.</summary>
/// <param name="ClueId">The clue of the agency that handed it over.</param>
/// <param name="Outcome">In words.</param>
[StoredName("TransferAnswered")]
internal sealed record TransferAnswered(string ClueId, string Outcome);

/// <summary>Records the result on the clue of the sending agency, unless somebody has already done so by hand.</summary>
[StoredName("AnswerTransfer", Title = "向移送单位反馈办理结果")]
internal sealed class AnswerTransfer(Workflow<Clue> workflow) : IHandle<TransferAnswered>
{
    public Task HandleEvent(TransferAnswered message, CancellationToken ct) =>
        workflow.RunOnEach<OutcomeOfClue, OutcomeOfClue.Request>([message.ClueId], clue => new(clue.Version, message.Outcome), ct);
}

/// <summary>How an action that decides on a clue notifies whoever handed the clue over.</summary>
internal static class TransferAnswers
{
    public static UnitOfWork NotifySender(this UnitOfWork work, Clue clue, string result) =>
        clue.CameFrom is { } sender ? work.Publish(new TransferAnswered(sender, $"线索{clue.Number}{result}")) : work;
}
