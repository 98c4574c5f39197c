using Qingjian.Matters.Contract;

namespace Qingjian.Ambient.Tracing;

/// <summary>Everything known about one mouth, and its score as a suspect. It has no side effects.</summary>
/// <param name="Match">The mouth's most incriminating factor; null if it has no values for a factor that can cause the rise.</param>
/// <param name="Power">Null without meters.</param>
internal sealed record Candidate(Mouth Mouth, Approach Approach, bool Monitored, OutfallMatch? Match, PowerUse? Power)
{
    public TraceSuspect Weigh(TraceQuestion question, TraceRise rise, IEnumerable<ReportedNuisance> complaints, TracingRules rules)
    {
        var (reached, regional) = (Approach.Share > 0, rise.Extent is RiseExtent.Regional);
        List<TraceReason> reasons = reached
            ? [.. Approach.Reasons, ScoreNearness(question.Medium, rules), .. ScoreOutfall(question, rules), .. ScoreOtherEvidence(complaints, rules)]
            : [.. Approach.Reasons, .. ScoreOutfall(question, rules).Take(1).Select(reason => reason with { Points = 0 })];
        if (reached && regional)
            reasons.Add(new("周边站点同期同步升高，难以归因于单个企业", 0, Against: true));
        var score = Math.Max(0, reasons.Sum(reason => reason.Points));
        var level =
            !reached ? SuspectLevel.Cleared
            : score >= rules.Scoring.StrongFrom && !regional && rise.Extent is not RiseExtent.Flat ? SuspectLevel.Strong
            : score >= rules.Scoring.PossibleFrom ? SuspectLevel.Possible
            : SuspectLevel.Weak;
        var aroundHours = rules.CarrierOf(question.Medium).AroundHours;
        return new(
            Mouth.Source.Id,
            Mouth.Source.Name,
            Mouth.Source.Division,
            Mouth.Outlet?.Id,
            Mouth.Outlet is { } outlet ? $"{outlet.Code} {outlet.Name}" : null,
            Mouth.Place.Longitude,
            Mouth.Place.Latitude,
            (int)Math.Round(Approach.Metres),
            Approach.Where,
            score,
            level,
            reasons,
            Match is { } match
                ? new(
                    match.Cause.Name,
                    DisplayUnit(question.Medium),
                    match.Lag,
                    match.Rose,
                    match.Curve.Within(question.From.AddHours(-aroundHours - match.Lag), question.Until.AddHours(aroundHours))
                )
                : null
        );
    }

    private static string DisplayUnit(Medium medium) => UnitText.Format(OutfallHours.UnitOf(medium));

    private TraceReason ScoreNearness(Medium medium, TracingRules rules)
    {
        var travel = Math.Round(Approach.Hours * 60) < 60 ? $"{Math.Max(1, Math.Round(Approach.Hours * 60))}分钟" : $"{Approach.Hours:0.#}小时";
        return new(
            $"相距{Approach.FormatDistance(Approach.Metres)}，按{(medium is Medium.Air ? "风速" : "流速")}{Approach.Speed:0.0#}米/秒约{travel}到达",
            (int)Math.Round(rules.Scoring.Nearness * Math.Max(0, 1 - Approach.Metres / 1000 / rules.CarrierOf(medium).Kilometres))
        );
    }

    private List<TraceReason> ScoreOutfall(TraceQuestion question, TracingRules rules)
    {
        if (Match is not { } match)
            return ScoreUnmeasured(question.Medium, rules);
        var (level, usual) = ($"{Curves.FormatValue(match.Level)} {DisplayUnit(question.Medium)}", Curves.FormatValue(match.Usual));
        if (!match.Rose)
            return
            [
                new(
                    match.RoseLater ? $"{match.Cause.Name}在站点升高之后才升高，时间不一致" : $"排放的{match.Cause.Name}无明显升高：当时{level}，平时{usual}",
                    0,
                    Against: true
                ),
            ];
        var when = match.Lag == 0 ? "在同一小时" : $"早{match.Lag}小时";
        var riseReason = new TraceReason(
            $"排放的{match.Cause.Name}{when}由平时的{usual}升到{level}",
            (int)Math.Round(rules.Scoring.RoseBefore * match.Strength(rules))
        );
        var shapePoints = (int)Math.Round(rules.Scoring.SameShape * match.Likeness);
        return
        [
            riseReason,
            shapePoints > 0
                ? new($"两条曲线对齐后的相关系数为{match.Likeness:0.00}", shapePoints)
                : new("两条曲线的变化趋势不一致，或可比数值不足", 0, Against: true),
        ];
    }

    // An outlet that is not measured cannot be cleared by its values.
    private List<TraceReason> ScoreUnmeasured(Medium medium, TracingRules rules) =>
        Mouth is { Outlet: null, Source.Kind: "industry" }
            ? [new($"未登记{(medium is Medium.Air ? "废气" : "废水")}排放口，只可能是无组织排放或未登记的排口", 0, Against: true)]
            :
            [
                new(Monitored ? "当时没有相关因子的有效监控数据，不能排除" : "没有自动监控，不能凭数据排除", rules.Scoring.Unmonitored),
                new("没有排放数据可以印证，须到现场查看", 0, Against: true),
            ];

    private IEnumerable<TraceReason> ScoreOtherEvidence(IEnumerable<ReportedNuisance> complaints, TracingRules rules)
    {
        if (Power is { Breaches: [var breach, ..] })
            yield return new($"用电监控：{breach}", rules.Scoring.TreatmentOff);
        // A plant whose outfall rose was operating, whatever its meters or its file say.
        if (Match is not { Rose: true } && (Power is { Stood: true } || Mouth.Source.State is EnterpriseState.Stopped))
            yield return new(Power is { Stood: true } ? "用电监控显示当时生产设施未运行" : "档案登记为停产", rules.Scoring.StoodStill, Against: true);
        var complaintCount = complaints.Count(complaint => Mouth.IsMeantBy(complaint, rules));
        if (complaintCount > 0)
            yield return new($"前后{rules.ComplaintHours}小时内有{complaintCount}件举报指向该单位或其附近", rules.Scoring.ComplainedOf);
    }
}
