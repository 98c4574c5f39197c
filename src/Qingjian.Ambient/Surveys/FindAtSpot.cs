using Qingjian.Ambient.Tracing;

namespace Qingjian.Ambient.Surveys;

/// <summary>登记为发现: records a hot spot as a finding against one of the sources that were matched to it.</summary>
internal static class FindAtSpot
{
    /// <param name="Spot">Number of the hot spot.</param>
    internal sealed record Request(int Spot, string EnterpriseId);

    public static async Task<Outcome<EnterOffsiteFinding.Entered>> Handle(
        string id,
        Request request,
        AmbientDb db,
        Workflow<OffsiteFinding> workflow,
        ISources sources,
        CancellationToken ct
    )
    {
        if (await db.Surveys.AsNoTracking().FirstOrDefaultAsync(each => each.Id == id, ct) is not { } survey)
            return Refusal.NotFound;
        if (survey.State is SurveyState.Withdrawn)
            return Refusal.Of("survey-withdrawn", "本次走航已经作废，请用有效的走航登记发现。");
        var surveyTrack = await db.Set<SurveyTrack>().AsNoTracking().SingleAsync(each => each.Id == id, ct);
        if (
            surveyTrack.Spots.FirstOrDefault(each => each.Number == request.Spot) is not { } spot
            || spot.Sources.FirstOrDefault(each => each.EnterpriseId == request.EnterpriseId) is not { } matched
            || await sources.FindEnterprise(matched.EnterpriseId, ct) is not { } source
        )
            return Refusal.Of("survey-source", "该高值区没有该来源，或其不在您的管辖范围内，请刷新后重新选择。");
        await db.ClaimUnique(["survey finding", id, $"{spot.Number}", source.Id], ct);
        if (await db.OffsiteFindings.AnyAsync(each => each.SurveyId == id && each.Spot == spot.Number && each.EnterpriseId == source.Id, ct))
            return Refusal.Of("offsite-known", "该条发现已经登记，请刷新后打开。");
        var unit = surveyTrack.Track.Columns.First(column => column.Name == spot.Factor).Unit;
        var finding = OffsiteFinding.Create(
            source,
            survey.Craft is SurveyCraft.Drone ? OffsiteKind.Drone : OffsiteKind.MobileLab,
            survey.Craft is SurveyCraft.Boat ? OffsiteElement.Water : OffsiteElement.Air,
            spot.At,
            $"“{survey.Name}”在（{spot.Longitude:0.#####}，{spot.Latitude:0.#####}）测得{spot.Factor}最高{(spot.AboveRange ? "至少" : "")}"
                + $"{Curves.FormatValue(spot.Peak)} {unit}{(spot.AboveRange ? "（超出量程）" : "")}，背景为{Curves.FormatValue(spot.Background)}。{spot.Way}：该单位位于高值区{matched.Where}。",
            db
        );
        (finding.SurveyId, finding.Spot) = (id, spot.Number);
        await workflow.Commit(finding, workflow.BeginCreate(finding, "enter", "由高值区登记", ct).WithReason(finding.Text));
        return new EnterOffsiteFinding.Entered(finding.Id);
    }
}
