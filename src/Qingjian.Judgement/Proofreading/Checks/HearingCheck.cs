using Qingjian.Judgement.Causes;
using Qingjian.Judgement.Hearing;

namespace Qingjian.Judgement.Proofreading.Checks;

/// <summary>Checks that the party was told of its right to state its case and, for a heavy penalty, to be heard.</summary>
internal static class HearingCheck
{
    private const string Point = "是否告知听证权利";

    public static void Run(Proof proof)
    {
        var (reading, at) = (proof.Reading, proof.IsDecision ? proof.Text.SentenceAt(proof.Scan.Operative.Start).Start : proof.Scan.Operative.End);
        var statementSentence = proof.Text.Sentences.LastOrDefault(each =>
            each.Value.Contains("申辩", StringComparison.Ordinal) && each.Value.TrimEnd().EndsWith('。')
        );
        if (proof.IsDecision && statementSentence is null && reading.ToldOn is null && !proof.Text.Has("告知"))
            proof.AddMissing(
                new("notice-untold", FindingGrade.Doubt, "没有写事先告知的情况", "请查阅案卷中有无事先告知书和送达回证；未告知的，不得作出处罚决定。")
                {
                    Quotes = [proof.Quote($"{Proof.PenaltyLaw}第62条")],
                },
                at,
                "事先告知和陈述申辩的情况"
            );
        else if (!proof.IsDecision && statementSentence is null && reading.StateWithin is null)
            proof.AddMissing(
                new(
                    "statement-untold",
                    FindingGrade.Grave,
                    "未告知陈述、申辩的权利",
                    $"应写明收到告知书后{proof.Limits["statement"].LimitInChinese}内可以陈述、申辩。"
                )
                {
                    Quotes = [proof.Quote($"{Proof.PenaltyLaw}第44条")],
                },
                at,
                "陈述、申辩的权利"
            );
        else if (!proof.IsDecision)
        {
            CheckPeriod(proof, "statement", reading.StateWithin, nameof(PaperReading.StateWithin));
            CheckPeriod(proof, "hearing_request", reading.HearingWithin, nameof(PaperReading.HearingWithin));
        }
        CheckHearingOffer(proof, statementSentence?.End ?? at, recited: statementSentence is not null);
    }

    // A longer time harms nobody.
    private static void CheckPeriod(Proof proof, string key, string? periodText, string field)
    {
        var rule = proof.Limits[key];
        if (ToldPeriod.Read(periodText) is not { } period || !proof.Limits.Rule.HoldsOn(proof.Day))
            return;
        if (period.Unit == rule.Unit && period.Count < rule.Limit)
            proof.Add(
                new($"period-{key.Replace('_', '-')}", FindingGrade.Grave, $"{rule.Name}的期限短于法定期限", $"文中是{period}，法定是{rule.LimitInChinese}。")
                {
                    Marks = proof.Marks(field),
                    Quotes = [proof.Quote(rule, "日内")],
                }
            );
        else
            proof.AddCompared($"{rule.Name}的期限");
    }

    private static void CheckHearingOffer(Proof proof, int at, bool recited)
    {
        var reading = proof.Reading;
        if (reading.HearingTold)
        {
            proof.AddCompared(Point);
            return;
        }
        if (proof.Book.HearingOn(proof.Division, proof.Day) is not { } area)
        {
            proof.AddUnchecked(Point, "未载入作出文书时的听证门槛，请对照当时的规定");
            return;
        }
        var inclusive = area.IncludesFigure(proof.Book, proof.Day);
        var parts = reading.Parts.Concat(reading.Charges.Select(charge => charge.Fine).OfType<Money>()).ToList();
        var threshold = reading.Form == PartyForm.NaturalPerson ? area.Person : area.Organisation;
        var grounds = HearingGrounds.Find(reading.Others, parts.Count > 1 ? parts.Max() : reading.Fine, reading.Confiscated, threshold, inclusive);
        var certain = grounds.AreCertain;
        if (!certain)
        {
            // No law says which threshold applies to a 个体工商户, or whether several fines are added up.
            threshold = reading.Form == PartyForm.IndividualBusiness ? area.Person : threshold;
            grounds = HearingGrounds.Find(reading.Others, reading.Fine, reading.Confiscated, threshold, inclusive);
        }
        if (!grounds.Exist)
        {
            if (reading.Fine is not null || reading.Confiscated is not null)
                proof.AddCompared(Point);
            return;
        }
        var counted =
            certain ? ""
            : grounds.LargeFine && parts.Count > 1 ? "各项合计"
            : "个体工商户按公民计算时，";
        var why = grounds switch
        {
            { NamedKinds: [_, ..] kinds } => $"{string.Join('、', kinds)}属于应当告知听证权利的处罚",
            { LargeFine: true } => $"{counted}罚款{Proof.FormatYuan(reading.Fine ?? parts.Max())}，达到{Proof.FormatYuan(threshold)}的听证门槛",
            { LargeConfiscation: true } => $"{counted}没收违法所得{Proof.FormatYuan(reading.Confiscated!.Value)}，达到{Proof.FormatYuan(threshold)}的听证门槛",
            _ => $"{string.Join('、', grounds.Kinds)}达到{Proof.FormatYuan(threshold)}或属于其他较重的处罚的，应当告知听证权利",
        };
        var finding = new PaperFinding(
            "hearing-untold",
            !certain ? FindingGrade.Doubt
                : proof.IsDecision && !recited ? FindingGrade.Defect
                : FindingGrade.Grave,
            proof.IsDecision ? "没有写告知听证权利的情况" : "未告知听证权利",
            $"{why}，文中未提到听证。{(certain ? "" : "请按本地的规定核对。")}"
        )
        {
            Marks = proof.Marks(nameof(PaperReading.Fine), nameof(PaperReading.Confiscated)),
            Quotes = grounds is { NamedKinds: [], LargeFine: true }
                ? [proof.Quote($"{Proof.PenaltyLaw}第63条第1款第1项", "听证"), proof.Quote($"{Proof.PenaltyRules}第89条第1款")]
                : [proof.Quote($"{Proof.PenaltyRules}第46条")],
        };
        proof.AddMissing(finding, at, "听证权利");
    }
}
