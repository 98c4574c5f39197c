using Qingjian.Matters.Complaints;
using Qingjian.Matters.Rectification;
using Qingjian.Platform.Core.Search;

namespace Qingjian.Matters;

/// <summary>From any link of the chain complaint or order, clue, task, record, problem and case, finds the others.</summary>
internal sealed class RelatedMatters(MattersDb db) : IRelatedMatters
{
    public async Task<IReadOnlyList<string>> FindRelatedIds(string id, CancellationToken ct)
    {
        var (complaints, problems) = (db.Set<Complaint>(), db.Set<Problem>());
        List<string?> knownIds =
        [
            id,
            .. await complaints.Where(each => each.Id == id).Select(each => each.ClueId).ToListAsync(ct),
            .. await db.Inspections.Where(each => each.Id == id).Select(each => each.TaskId).ToListAsync(ct),
            .. await problems.Where(each => each.Id == id).Select(each => each.TaskId).ToListAsync(ct),
        ];
        knownIds.AddRange(await db.Tasks.Where(each => knownIds.Contains(each.Id)).Select(each => each.ClueId).ToListAsync(ct));
        var clues = await db
            .Clues.Where(each => knownIds.Contains(each.Id) || each.OrderId == id || each.CaseId == id || each.SpotPenaltyId == id)
            .Select(each => new[] { each.Id, each.OrderId, each.CaseId, each.SpotPenaltyId })
            .ToListAsync(ct);
        List<string> ids = [.. knownIds.Concat(clues.SelectMany(each => each)).OfType<string>()];
        var tasks = await db
            .Tasks.Where(each => ids.Contains(each.Id) || ids.Contains(each.ClueId!) || each.ProblemId == id)
            .Select(each => new[] { each.Id, each.InspectionId, each.CaseId, each.ProblemId })
            .ToListAsync(ct);
        ids.AddRange(tasks.SelectMany(each => each).OfType<string>());
        return
        [
            .. ids,
            .. await complaints.Where(each => ids.Contains(each.ClueId!)).Select(each => each.Id).ToListAsync(ct),
            .. await problems.Where(each => ids.Contains(each.TaskId!)).Select(each => each.Id).ToListAsync(ct),
        ];
    }
}
