using Qingjian.Matters.Contract;

namespace Qingjian.Ambient.Surveys;

/// <summary>发起任务: the finding becomes a clue with its pictures, and officers go there.</summary>
internal sealed class SendToFinding(AmbientDb db, IQuickResponse response) : EntityAction<OffsiteFinding, EmptyRequest>
{
    public override async Task<Refusal?> Guard(OffsiteFinding entity, UnitOfWork work) =>
        await db.Surveys.IgnoreQueryFilters().AnyAsync(survey => survey.Id == entity.SurveyId && survey.State == SurveyState.Withdrawn, work.Cancellation)
            ? Refusal.Of("survey-withdrawn", "所依据的走航已经作废，请排除该条发现；如仍需核查，请另行登记。")
            : null;

    public override Task<Refusal?> Execute(OffsiteFinding entity, EmptyRequest request, UnitOfWork work) =>
        response.Start(
            new(
                OffsiteFinding.Pages + entity.Id,
                entity.EnterpriseId,
                entity.Kind is OffsiteKind.Electricity or OffsiteKind.WaterUse ? "auto_monitoring" : "routine_inspection",
                entity.Element.ToString().ToLowerInvariant(),
                $"{BeijingTime.InChinese(BeijingTime.DayOf(entity.FoundAt))}{entity.Kind.InChinese()}发现问题。{entity.Text}"
            )
            {
                SourceSubcode = entity.Kind is OffsiteKind.Drone ? "drone" : null,
                FileIds = entity.FileIds,
            },
            work.Cancellation
        );
}
