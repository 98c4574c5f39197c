namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>A clue based on imported measurements names their files and attaches them as evidence.</summary>
internal sealed class ImportedEvidence(IExceedances exceedances, IImportedReadings imported, FileStore files)
{
    /// <summary>Begins the sentence that names the files.</summary>
    public const string FilesSentencePrefix = "数据取自监控平台导出的";

    private const int MaxNamesShown = 3;

    public async Task<NewClue> AttachFiles(NewClue clue, CancellationToken ct)
    {
        var ids =
            clue.VerdictIds.Count > 0 ? [.. (await exceedances.ListCards(clue.VerdictIds, ct)).SelectMany(card => card.FileIds)]
            : clue is { OutletId: { } outlet, FactFrom: { } from, FactTo: { } to }
                ? await imported.ListJudgedFiles(outlet, BeijingTime.DayOf(from), BeijingTime.DayOf(to.AddTicks(-1)), ct)
            : [];
        if (ids.Count == 0 || await files.FindNamed(ids, ct) is not [_, ..] storedFiles)
            return clue;
        var names =
            string.Concat(storedFiles.Take(MaxNamesShown).Select(file => $"“{file.Name}”"))
            + (storedFiles.Count > MaxNamesShown ? $"等{storedFiles.Count}个文件" : "");
        return clue with { Content = $"{clue.Content}{FilesSentencePrefix}{names}。", FileIds = [.. clue.FileIds, .. storedFiles.Select(file => file.Id)] };
    }
}

/// <summary>When imported values no longer show an exceedance, a clue that rests on them alone and that nobody has acted on is dismissed. Any other affected
/// clue gets a note in its history.</summary>
[StoredName("Qingjian.Matters.Clues.FollowWithdrawnVerdict", Title = "导入的数据变更后处理线索")]
internal sealed class FollowWithdrawnVerdict(MattersDb db, IExceedances exceedances, Workflow<Clue> workflow) : IHandle<ExceedanceEnded>
{
    public async Task HandleEvent(ExceedanceEnded message, CancellationToken ct)
    {
        if (message.Withdrawn is not { } id)
            return;
        var clues = await db
            .Clues.Where(clue => clue.OutletId == message.OutletId && clue.FactorCode == message.Factor && clue.State != ClueState.Dismissed)
            .ToListAsync(ct);
        foreach (var clue in clues.Where(clue => clue.VerdictIds.Contains(id)))
        {
            var cards = await exceedances.ListCards(clue.VerdictIds, ct);
            if (cards.FirstOrDefault(card => card.Id == id) is not { FileIds.Count: > 0 } withdrawnCard)
                continue;
            if (clue is { State: ClueState.Registered or ClueState.Verified, CaseId: null } && cards.All(card => card.ValueNow is null))
                await workflow.Run<DismissClue, DismissClue.Request>(
                    clue,
                    new(clue.Version, "所依据的导入数据已经更正或撤销，原来的超标判定不再成立", Reply: null),
                    ct
                );
            else
                await workflow.Commit(
                    clue,
                    workflow.BeginChange(clue, "rejudged", $"导入的数据已经更正或撤销，该项判定不再成立：{withdrawnCard.Sentence}", ct)
                );
        }
    }
}
