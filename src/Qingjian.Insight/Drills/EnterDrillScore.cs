using Qingjian.Insight.Evaluation;

namespace Qingjian.Insight.Drills;

/// <summary>Enters, corrects or clears one score; the history records the old value.</summary>
internal sealed class EnterDrillScore(InsightDb db) : EntityAction<Drill, EnterDrillScore.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("参加人员")] string PersonId,
        [FormField("项目")] string Item,
        [FormField("成绩", Optional = true, Hint = "不填则清除已录入的成绩")] decimal? Score = null
    ) : IRequest;

    public override Task<bool> IsOffered(Drill entity, UnitOfWork work) => Task.FromResult(entity.Items.Any(item => item.Measure is null));

    public override async Task<Refusal?> Execute(Drill entity, Request request, UnitOfWork work)
    {
        if (entity.Participants.FirstOrDefault(one => one.Id == request.PersonId) is not { } person)
            return Refusal.OfField("drill-person", "personId", "请从参加人员中选择。");
        if (entity.Items.FirstOrDefault(each => each.Title == request.Item && each.Measure is null) is not { } item)
            return Refusal.OfField("drill-item", "item", "请选择一个需要录入成绩的项目。");
        if (DrillScore.ValidateScore(item, person.Id, request.Score, work.Caller) is { } refusal)
            return refusal;
        var storedScore = await db.Set<DrillScore>()
            .SingleOrDefaultAsync(each => each.DrillId == entity.Id && each.PersonId == person.Id && each.Item == item.Title, work.Cancellation);
        var oldScoreNote = storedScore is null ? "" : $"（原为{Gauge.FormatNumber(storedScore.Score)}分）";
        if (request.Score is { } score)
        {
            (
                storedScore
                ?? db.Add(
                    new DrillScore
                    {
                        DrillId = entity.Id,
                        PersonId = person.Id,
                        Item = item.Title,
                    }
                ).Entity
            ).Score = score;
            work.AddHistory($"录入{person.Name}的{item.Title}{Gauge.FormatNumber(score)}分{oldScoreNote}");
            return null;
        }
        if (storedScore is null)
            return Refusal.OfField("drill-score", "score", "请填写成绩。");
        db.Remove(storedScore);
        work.AddHistory($"清除{person.Name}的{item.Title}{oldScoreNote}");
        return null;
    }
}
