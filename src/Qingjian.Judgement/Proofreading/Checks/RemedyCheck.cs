using System.Text.RegularExpressions;

namespace Qingjian.Judgement.Proofreading.Checks;

/// <summary>Checks what a decision says on paying, on the late fee, and on review and suit.</summary>
internal static partial class RemedyCheck
{
    private const string RemediesArticle = $"{Proof.PenaltyLaw}第59条第1款第5项";

    // From this day the revised 行政复议法 (art 24) gives the review of a bureau's decision to the government of its own level.
    private static readonly DateOnly ReviewByGovernment = new(2024, 1, 1);

    // From this day the 行政诉讼法 gives six months for a suit, and the time of the deadline table holds.
    private static readonly DateOnly LongerTimeToSue = new(2015, 5, 1);

    [GeneratedRegex("(?:生态环境|环境保护|环保)[厅部]")]
    private static partial Regex HigherDepartment { get; }

    public static void Run(Proof proof)
    {
        if (!proof.IsDecision)
            return;
        var reading = proof.Reading;
        var remedies = proof.Text.Sentences.FirstOrDefault(each =>
            each.Start >= proof.Scan.Operative.Start && each.Value.Contains("不服", StringComparison.Ordinal)
        );
        var at = remedies?.End
            ?? proof.Text.SentenceAt(proof.Scan.PlaceOf(nameof(PaperReading.PayWithin))?.Start ?? Math.Max(0, proof.Scan.Operative.End - 1)).End;
        CheckPeriod(proof, "review_apply", reading.ReviewWithin, nameof(PaperReading.ReviewWithin), RemediesArticle, at);
        // Where review has to come first, the paper states only the period for suing after the review.
        if (proof.Day >= LongerTimeToSue && (reading.SueWithin is not null || proof.Scan.Periods.SueAfterReview is null))
            CheckPeriod(proof, "litigation", reading.SueWithin, nameof(PaperReading.SueWithin), RemediesArticle, at);
        CheckReviewBody(proof, at);
        if (reading.Fine is null)
            return;
        if (reading.PayWithin is null && proof.Scan.Days.NamesDayToPay(proof.Scan.Operative.Start))
            proof.AddUnchecked("缴纳罚款的期限", $"文中写的是日期，请按送达回证核对是否已给足{proof.Limits["pay_fine"].LimitInChinese}");
        else
            CheckPeriod(proof, "pay_fine", reading.PayWithin, nameof(PaperReading.PayWithin), $"{Proof.PenaltyLaw}第59条第1款第4项", proof.Scan.Operative.End);
        CheckLateFee(proof);
    }

    private static void CheckPeriod(Proof proof, string key, string? periodText, string field, string article, int at)
    {
        var (rule, code) = (proof.Limits[key], key.Replace('_', '-'));
        var way = key == "pay_fine" ? "方式" : "途径";
        if (ToldPeriod.Read(periodText) is not { } period)
            proof.AddMissing(
                new($"lacks-{code}", FindingGrade.Defect, $"未写明{rule.Name}的期限", $"应写明{rule.Name}的{way}和{rule.LimitOnPaper}的期限。")
                {
                    Quotes = [proof.Quote(article)],
                },
                at,
                $"{rule.Name}的{way}和期限"
            );
        else if (period.Matches(rule))
            proof.AddCompared($"{rule.Name}的期限");
        else
            proof.Add(
                new($"period-{code}", FindingGrade.Defect, $"{rule.Name}的期限写错", $"文中是{period}，法定是{rule.LimitInChinese}。")
                {
                    Marks = proof.Marks(field),
                    Quotes = [proof.Quote(rule, rule.LimitOnPaper)],
                }
            );
    }

    private static void CheckReviewBody(Proof proof, int at)
    {
        var reading = proof.Reading;
        if (reading is { ReviewBody: null, ReviewWithin: not null })
            proof.AddMissing(
                new("lacks-review-body", FindingGrade.Defect, "未写明复议机关", "应写明行政复议机关。") { Quotes = [proof.Quote(RemediesArticle)] },
                at,
                "复议机关"
            );
        else if (reading.ReviewBody is not { } body)
            return;
        else if (body.EndsWith("法院", StringComparison.Ordinal))
            proof.Add(
                new("review-body", FindingGrade.Defect, "复议机关写错", "行政复议向人民政府申请，人民法院受理的是行政诉讼。")
                {
                    Marks = proof.Marks(nameof(PaperReading.ReviewBody)),
                    Quotes = [proof.Quote(RemediesArticle)],
                }
            );
        else if (proof.Day >= ReviewByGovernment && reading.Agency?.EndsWith('局') == true && HigherDepartment.IsMatch(body))
            proof.Add(
                new(
                    "review-body",
                    FindingGrade.Defect,
                    "复议机关写错",
                    $"自{BeijingTime.InChinese(ReviewByGovernment)}起，对政府工作部门的决定不服的，由本级人民政府复议，不再向上级主管部门申请。"
                )
                {
                    Marks = proof.Marks(nameof(PaperReading.ReviewBody)),
                    Quotes = [proof.Quote("行政复议法第24条第1款第1项")],
                }
            );
    }

    private static void CheckLateFee(Proof proof)
    {
        var (rule, reading) = (proof.Limits["late_fee"], proof.Reading);
        if (reading.LatePercent is { } percent && percent != rule.Limit)
            proof.Add(
                new("late-fee-rate", FindingGrade.Defect, "加处罚款的比例写错", $"文中是每日{UserInput.TrimZeros(percent)}%，法定是{rule.LimitInChinese}。")
                {
                    Marks = proof.Marks(nameof(PaperReading.LatePercent)),
                    Quotes = [proof.Quote(rule)],
                }
            );
        else if (reading.LatePercent is not null)
            proof.AddCompared("加处罚款的比例");
        if (CitationMatching.ParsePlaces(reading.LateArticle) is not [_, ..] cited || !proof.UnderPresentProcedure || proof.SourceOf(rule) is not { } right)
            return;
        if (cited.Any(right.Agrees))
            proof.AddCompared("加处罚款的依据");
        else
            proof.Add(
                new("late-fee-article", FindingGrade.Defect, "加处罚款的条号引错", $"文中引用的是{cited.InChinese()}，应引{right.InChinese()}。")
                {
                    Marks = proof.Marks(cited),
                    Quotes = [proof.Quote(rule)],
                }
            );
    }
}
