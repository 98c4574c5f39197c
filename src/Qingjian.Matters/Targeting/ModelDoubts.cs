using Qingjian.Judgement.Patterns.Daily;
using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Targeting;

/// <summary>The clues that models raised on a source and that nobody has investigated, and the source's hits since the last visit that belong to none of those
/// clues.</summary>
internal sealed class ModelDoubts(MattersDb db, IModelHits hits, ModelClues models) : ISourceDoubts
{
    public async Task<IReadOnlyList<SourceDoubt>> ListDoubts(string enterpriseId, CancellationToken ct)
    {
        var clues = db.Clues.Where(clue => clue.EnterpriseId == enterpriseId && clue.SourceSubcode == ModelClues.Subcode);
        var doubts = await clues
            .Where(clue => clue.State == ClueState.Registered || clue.State == ClueState.Verified || clue.State == ClueState.Inspecting)
            .OrderByDescending(clue => clue.RegisteredAt)
            .Select(clue => new SourceDoubt("预警模型的线索尚未核查", clue.Content, "/clues/" + clue.Id))
            .ToListAsync(ct);
        var since = db.Now.AddDays(-models.Rule.OpenHitDays);
        var lastVisitAt = await db.Tasks.Where(task => task.EnterpriseId == enterpriseId && task.InspectionId != null).MaxAsync(task => task.FeedbackAt, ct);
        var unvisitedHits = (await hits.ListUnvisited(since, _ => lastVisitAt, ct, enterpriseId))
            .Where(matter => matter.Score >= DailyList.MinPriority)
            .ToList();
        var hitsInClues =
            unvisitedHits.Count == 0
                ? []
                : (await models.LoadModelClues(clues.Where(clue => clue.RegisteredAt > since), ct)).SelectMany(clue => clue.Hits).ToList();
        foreach (var matter in unvisitedHits.Where(matter => !hitsInClues.Exists(hit => hit.HitId == matter.HitId)).OrderByDescending(matter => matter.Score))
            if (await hits.Find(matter.HitId, ct) is { } hit)
                doubts.Add(
                    new(
                        FindingTitle.Format(hit.FactorName, matter.Name),
                        $"{BeijingTime.ClockOf(hit.From):M月d日H时}起，{hit.Say}",
                        $"/findings/{matter.HitId}"
                    )
                );
        return doubts;
    }
}
