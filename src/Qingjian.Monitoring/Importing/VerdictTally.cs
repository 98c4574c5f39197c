using Qingjian.Judgement.Exceedance;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Monitoring.Importing;

/// <summary>The verdict on one value of a row.</summary>
/// <param name="Title">The title of the column of its measured value.</param>
internal sealed record ValueSaid(string Title, ValueVerdict Verdict, string Text);

/// <summary>Counts the verdicts that the values of a file would get, and keeps as many texts as a page shows.</summary>
internal sealed class VerdictTally
{
    private const int MaxRows = 2_000,
        MaxTextsShown = 20;

    private readonly List<RowVerdict> rows = [];
    private readonly List<string> sentences = [];
    private readonly List<string> remarks = [];
    private readonly Dictionary<string, int> overIfValid = [];
    private readonly List<(HourValue Hour, ValueVerdict Verdict)> hoursOfDay = [];
    private (int Weight, Func<VerdictChart>? Draw) chart = (-1, null);
    private VerdictCounts counts = new();

    public void Remark(string text)
    {
        if (remarks.Count < MaxTextsShown && !remarks.Contains(text))
            remarks.Add(text);
    }

    /// <summary>Judges and counts an hour value. A value with an unexplained flag is passed in as valid.</summary>
    public ValueSaid AddHour(ReadValue value, HourValue hour, OutletLaw law, string outlet)
    {
        var (brief, name) = (Judge.BriefHour(hour, law.Rules), law.NameOf(value.Code));
        var verdict =
            value.OpenFlag is not null ? ValueVerdict.Waiting
            : brief.Reason == "no-limit" ? ValueVerdict.Compliant
            : ToValueVerdict(brief.Outcome);
        hoursOfDay.Add((hour, verdict));
        if (value.OpenFlag is { } word)
            overIfValid[word] = overIfValid.GetValueOrDefault(word) + (brief.Outcome == VerdictOutcome.Exceeded ? 1 : 0);
        else if (brief.Reason == "no-limit")
            return new(value.Title, verdict, "计入日均值");
        counts = counts.Plus(
            new(
                OneIf(ValueVerdict.Compliant),
                OneIf(ValueVerdict.Exceeded),
                OneIf(ValueVerdict.Warned),
                OneIf(ValueVerdict.Invalid),
                OneIf(ValueVerdict.Waiting)
            )
        );
        var text = verdict switch
        {
            ValueVerdict.Compliant => "达标",
            ValueVerdict.Waiting => $"{name}的标记待定",
            ValueVerdict.Exceeded => DescribeExceedance(name, RecordSentence(Judge.Hour(law.Duties.Outlet.Id, hour, law.Rules), outlet)),
            _ when brief.Reason == "missing" && value.Value.Flag is { } flag and not "N" => $"{name}{ImportFlags.NameOf(flag)}，不当作0",
            _ => name + JudgedReason.WordOf(brief.Reason),
        };
        return new(value.Title, verdict, text);

        int OneIf(ValueVerdict one) => verdict == one ? 1 : 0;
    }

    /// <returns>The verdict, unless the mean is compliant.</returns>
    public Verdict? AddDay(Brief brief, Func<Verdict> fullVerdict, string outlet)
    {
        counts = counts.Plus(new(Days: brief.Outcome == VerdictOutcome.NotJudged ? 0 : 1, DaysExceeded: brief.Outcome == VerdictOutcome.Exceeded ? 1 : 0));
        return brief.Outcome switch
        {
            VerdictOutcome.Compliant => null,
            VerdictOutcome.Exceeded => RecordSentence(fullVerdict(), outlet),
            _ => fullVerdict(),
        };
    }

    /// <summary>The verdict on a day mean that the file contains.</summary>
    /// <param name="judged">Its factor has a limit for days, and the day is over.</param>
    /// <param name="verdict">As <see cref="AddDay"/> gave it.</param>
    public static ValueSaid DescribeMean(ReadValue value, bool judged, Verdict? verdict, string name) =>
        value.OpenFlag is not null ? new(value.Title, ValueVerdict.Waiting, $"{name}的标记待定")
        : !judged ? new(value.Title, ValueVerdict.Invalid, $"{name}不按日均值判定")
        : verdict is null ? new(value.Title, ValueVerdict.Compliant, "达标")
        : new(
            value.Title,
            ToValueVerdict(verdict.Outcome),
            verdict.Outcome == VerdictOutcome.Exceeded ? DescribeExceedance(name, verdict) : name + JudgedReason.WordOf(verdict.Reason)
        );

    public void Row(int number, string? sheet, List<ValueSaid> valueVerdicts)
    {
        if (valueVerdicts.Count == 0 || rows.Count >= MaxRows)
            return;
        var nonCompliant = valueVerdicts.FindAll(each => each.Verdict != ValueVerdict.Compliant);
        var text = string.Join(
            '，',
            (nonCompliant.Count > 0 ? nonCompliant.OrderByDescending(each => each.Verdict) : valueVerdicts.AsEnumerable()).Select(each => each.Text).Distinct()
        );
        rows.Add(new(number, sheet, text, valueVerdicts.Max(each => each.Verdict), nonCompliant.ToDictionary(each => each.Title, each => each.Verdict)));
    }

    /// <summary>The chart shows the factor and day with most hours above the limit or in doubt.</summary>
    public void EndDay(OutletLaw law, string outlet)
    {
        foreach (var factor in hoursOfDay.GroupBy(each => each.Hour.Pollutant))
            if (
                factor.Sum(each =>
                    each.Verdict switch
                    {
                        ValueVerdict.Exceeded => 100,
                        >= ValueVerdict.Warned => 1,
                        _ => 0,
                    }
                )
                    is var weight
                && weight > chart.Weight
            )
                chart = (weight, () => BuildChart(law, outlet, factor));
        hoursOfDay.Clear();
    }

    public ImportVerdicts Result() => new(counts, rows, sentences, remarks, overIfValid, chart.Draw?.Invoke() is { Hours.Count: > 0 } drawn ? drawn : null);

    private static VerdictChart BuildChart(OutletLaw law, string outlet, IGrouping<string, (HourValue Hour, ValueVerdict Verdict)> hours)
    {
        var judged = hours.Select(each => (each.Hour, each.Verdict, Whole: Judge.Hour(law.Duties.Outlet.Id, each.Hour, law.Rules))).ToList();
        var limit = judged.Select(each => each.Whole.Limit).FirstOrDefault(one => one is not null);
        return new(
            $"{outlet} {law.NameOf(hours.Key)}，{BeijingTime.InChinese(law.Duties.Day)}",
            UnitText.Format(limit?.Unit ?? judged[0].Hour.Unit ?? ""),
            limit?.Range.High,
            [
                .. from each in judged
                let value = each.Whole.Value ?? each.Hour.ZsAvg ?? each.Hour.Avg
                where value is not null
                orderby each.Hour.Start
                select new ChartedHour(each.Hour.Start.Hour, decimal.Round(value.Value, 4), each.Verdict),
            ]
        );
    }

    private Verdict RecordSentence(Verdict verdict, string outlet)
    {
        if (sentences.Count < MaxTextsShown)
            sentences.Add($"{outlet}：{verdict.Sentence}");
        return verdict;
    }

    private static string DescribeExceedance(string name, Verdict verdict) =>
        verdict.Multiple is { } times ? FormattableString.Invariant($"{name}超标 {times:0.##} 倍") : $"{name}超标";

    private static ValueVerdict ToValueVerdict(VerdictOutcome outcome) =>
        outcome switch
        {
            VerdictOutcome.Compliant => ValueVerdict.Compliant,
            VerdictOutcome.Exceeded => ValueVerdict.Exceeded,
            VerdictOutcome.Warning => ValueVerdict.Warned,
            _ => ValueVerdict.Invalid,
        };
}
