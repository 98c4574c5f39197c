using Qingjian.Matters.Contract;

namespace Qingjian.Ambient.Surveys;

/// <summary>发起任务: the finding becomes a clue with its pictures, and officers go there.</summary>
internal sealed class SendToFinding(AmbientDb db, IQuickResponse response) : ActOn<OffsiteFinding, Plain>
{
    public override async Task<Refusal?> Not(OffsiteFinding thing, Work work) =>
        await db.Surveys.IgnoreQueryFilters().AnyAsync(survey => survey.Id == thing.SurveyId && survey.State == SurveyState.Withdrawn, work.Cancellation)
            ? Refusal.Of("survey-withdrawn", "它依据的走航已经作废，请排除这条发现；仍需核查的，请另行登记。")
            : null;

    public override Task<Refusal?> Do(OffsiteFinding thing, Plain ask, Work work) =>
        response.Start(
            new(
                OffsiteFinding.Pages + thing.Id,
                thing.EnterpriseId,
                thing.Kind is OffsiteKind.Electricity or OffsiteKind.WaterUse ? "auto_monitoring" : "routine_inspection",
                thing.Element.ToString().ToLowerInvariant(),
                $"{BeijingTime.InChinese(BeijingTime.DayOf(thing.FoundAt))}{thing.Kind.InChinese()}发现问题。{thing.Text}"
            )
            {
                SourceSubcode = thing.Kind is OffsiteKind.Drone ? "drone" : null,
                FileIds = thing.FileIds,
            },
            work.Cancellation
        );
}
