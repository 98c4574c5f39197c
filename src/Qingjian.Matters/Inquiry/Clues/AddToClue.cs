namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>并入举报: adds the text of a further complaint for whoever has yet to investigate the clue. Once the clue has been investigated, the text goes only
/// into the history.</summary>
internal sealed class AddToClue(MattersDb db) : EntityAction<Clue, AddToClue.FurtherComplaint>
{
    /// <param name="Number">Number of the complaint.</param>
    /// <param name="Matter">What it is about, in words that do not lead to the informant.</param>
    internal sealed record FurtherComplaint(string Number, string Matter);

    private const string AdditionPrefix = "\n另有反映：";

    /// <summary>What the clue said before others' complaints were added to it.</summary>
    public static string GetOriginalContent(string content) => content.Split(AdditionPrefix)[0];

    public override async Task<Refusal?> Execute(Clue entity, FurtherComplaint request, UnitOfWork work)
    {
        work.WithReason(request.Matter).AddHistory($"并入群众举报{request.Number}");
        if (
            entity.State is not (ClueState.Registered or ClueState.Verified or ClueState.Inspecting)
            || entity.Content.Contains(request.Matter, StringComparison.Ordinal)
        )
            return null;
        var line = AdditionPrefix + request.Matter;
        entity.Content += line;
        if (await db.Tasks.IgnoreQueryFilters().FirstOrDefaultAsync(task => task.Id == entity.TaskId, work.Cancellation) is { } dispatchedTask)
            dispatchedTask.Facts += line;
        return null;
    }
}
