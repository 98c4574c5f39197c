using Qingjian.Cases.Ordinary.Law;
using Qingjian.Matters.Inquiry.Clues;

namespace Qingjian.Cases.Ordinary.Proof;

/// <summary>An import can be corrected or withdrawn after its verdicts have become evidence in a case. No penalty may rely on the earlier values.</summary>
internal sealed class ImportedDataRule(MattersDb db, IExceedances exceedances)
{
    public Rule<Proposal> Rule => new("imported-data-changed", "作为证据的导入数据未被更正或撤销", "行政处罚法第四十条、第四十一条", CheckImportedData);

    private async Task<string?> CheckImportedData(Proposal it)
    {
        var verdictIds = (await it.Work.LoadEvidence()).Where(piece => piece is { Origin: "verdict", Excluded: null }).Select(piece => piece.OriginId).ToList();
        if (it.Penalty.IsNone() || verdictIds.Count == 0)
            return null;
        var outlets = (await exceedances.ListCards(verdictIds, it.Work.Cancellation)).Select(card => card.OutletId).ToList();
        var clues = await db
            .Clues.AsNoTracking()
            .Where(clue => outlets.Contains(clue.OutletId!) && clue.State != ClueState.Dismissed)
            .ToListAsync(it.Work.Cancellation);
        foreach (var clue in clues.Where(clue => clue.VerdictIds.Intersect(verdictIds).Any()))
        {
            var cards = await exceedances.ListCards(clue.VerdictIds, it.Work.Cancellation);
            if (cards.FirstOrDefault(card => card is { Exceeded: true, FileIds.Count: > 0 } && card.ValueNow != card.Value) is not { } changed)
                continue;
            if (cards.All(card => card.ValueNow is null))
                return $"本案依据的导入数据已经更正或撤销，线索{clue.Number}的超标判定都不再成立。请“排除证据”；如没有其他监测数据，请建议不予处罚。";
            var clueFacts = clue.Content.Split(ImportedEvidence.FilesSentencePrefix)[0].TrimEnd('。');
            if (it.Case.Violations().Any(one => one.Facts.Contains(clueFacts, StringComparison.Ordinal)))
                return $"导入的数据已经更正，该项判定已变化：{changed.Sentence}请按当前的判定更正违法事实。";
        }
        return null;
    }
}
