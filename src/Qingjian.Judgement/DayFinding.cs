using Qingjian.Judgement.Exceedance;
using Qingjian.Judgement.Incineration;
using Qingjian.Judgement.Limits;
using Qingjian.Judgement.Marks;
using Qingjian.Judgement.Rules;

namespace Qingjian.Judgement;

/// <summary>Daily verdicts other than those on factor values: counts of a furnace, and whether marking was done in time.</summary>
public static class DayFinding
{
    /// <summary>Chinese name of what is judged under a code; null for a usual factor.</summary>
    public static string? NameOf(string code) => FurnaceVerdict.NameOf(code) ?? MarkVerdict.NameOf(code);

    /// <summary>Builds the verdict on a count or an amount that is compared with the allowed number.</summary>
    internal static Verdict BuildVerdict(
        string subject,
        string code,
        DateOnly day,
        VerdictOutcome outcome,
        string reason,
        decimal? value,
        string kind,
        string unit,
        decimal limit,
        string clause,
        Rule rule,
        IReadOnlyList<string> working,
        IReadOnlyList<string> rulings,
        string sentence
    )
    {
        var citation = RuleCitation.Of(rule) with { Clause = clause };
        var text = VerdictJson.FormatNumber(limit);
        var bound = new Limit(
            code,
            LimitPeriod.Day,
            new LimitRange(Low: null, limit),
            text,
            unit,
            LimitAuthority.National,
            rule.Document,
            "",
            clause,
            ReferenceOxygen: null,
            Measured: false,
            ManualOnly: false,
            HourIsEvidence: true,
            ColdWater: null,
            Remark: null,
            rule,
            citation
        );
        return new Verdict(
            subject,
            code,
            LimitPeriod.Day,
            day.ToDateTime(TimeOnly.MinValue),
            outcome,
            reason,
            outcome == VerdictOutcome.NotJudged ? Validity.Missing : Validity.Valid,
            value,
            kind,
            unit,
            bound,
            Multiple: null,
            ValidHours: null,
            working,
            rulings,
            [citation],
            rule.Written,
            sentence,
            []
        );
    }
}
