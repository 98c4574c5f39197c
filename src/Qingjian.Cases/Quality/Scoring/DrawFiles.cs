using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Quality.Checks;
using Qingjian.Matters.Draws;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Cases.Quality.Scoring;

/// <summary>抽取案卷: draws files by the method of the random inspections, so that the same tool can repeat the draw.</summary>
internal sealed class DrawFiles(MattersDb db, FileReader reader, SecretBox secrets) : EntityAction<ReviewRound, DrawFiles.Request>
{
    /// <param name="Version">Version the page was shown.</param>
    /// <param name="Value">The public value as it was published.</param>
    internal sealed record Request(long Version, [FormField("公开随机数", Hint = "按公告录入，各数之间空一格；抽取后不能更改")] string Value) : IRequest;

    public override Task<Refusal?> Guard(ReviewRound entity, UnitOfWork work) =>
        Task.FromResult(
            work.Today < entity.ValueOn
                ? Refusal.Of("round-value-unknown", $"{entity.ValueName}在{BeijingTime.InChinese(entity.ValueOn)}公布，请届时抽取。")
                : null
        );

    public override async Task<Refusal?> Execute(ReviewRound entity, Request request, UnitOfWork work)
    {
        entity.Value = EnterValue.Normalise(request.Value);
        var pool = await db.Set<ReviewPool>().AsNoTracking().SingleAsync(each => each.Id == entity.Id, work.Cancellation);
        foreach (var (place, pick) in pool.Draw(entity.Value, secrets).Index())
        {
            // The list is sealed, so query filters are ignored: the result must not depend on who enters the value.
            var caseFile = await db.Set<Case>().IgnoreQueryFilters().AsNoTracking().SingleAsync(each => each.Id == pick.Id, work.Cancellation);
            List<string> owners = [.. caseFile.ListOwnerIds(), await reader.FindEarlierCaseId(caseFile.Id, work.Cancellation) ?? caseFile.Id];
            var acted = await db.Steps.Where(step => owners.Contains(step.ObjectId)).Select(step => step.PersonId).Distinct().ToListAsync(work.Cancellation);
            var review = new FileReview
            {
                Id = NewId.Make(),
                Division = caseFile.Division,
                RoundId = entity.Id,
                RoundNumber = entity.Number,
                Place = place,
                CaseId = caseFile.Id,
                CaseNumber = caseFile.Number,
                Title = caseFile.Title,
                Kind = entity.Kind,
                Handlers = [.. caseFile.Investigators.Select(role => role.PersonId)],
                Involved = [.. caseFile.Roles.Select(role => role.PersonId).Union(acted)],
                DrawnAt = work.Now,
                ActedAt = work.Now,
            };
            work.Create(review, "draw", $"{entity.Number}抽中");
        }
        work.AddHistory($"以{entity.ValueName}（{entity.Value}）抽取{entity.Picked}卷");
        return null;
    }
}
