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
        MaxSentences = 20;

    private readonly List<RowVerdict> rows = [];
    private readonly List<string> sentences = [];
    private readonly List<string> remarks = [];
    private readonly Dictionary<string, int> overIfValid = [];
    private readonly List<(HourValue Hour, ValueVerdict Verdict)> ofDay = [];
    private (int Weight, Func<VerdictChart>? Draw) chart = (-1, null);
    private VerdictCounts counts = new();

    public void Remark(string text)
    {
        if (remarks.Count < MaxSentences && !remarks.Contains(text))
            remarks.Add(text);
    }

    /// <summary>Judges and counts an hour value. A value with an unexplained flag is passed in as valid.</summary>
    public ValueSaid Hour(ReadValue value, HourValue hour, OutletLaw law, string outlet)
    {
        var (brief, name) = (Judge.BriefHour(hour, law.Rules), law.NameOf(value.Code));
        var verdict =
            value.OpenFlag is not null ? ValueVerdict.Waiting
            : brief.Reason == "no-limit" ? ValueVerdict.Compliant
            : Of(brief.Outcome);
        ofDay.Add((hour, verdict));
        if (value.OpenFlag is { } word)
            overIfValid[word] = overIfValid.GetValueOrDefault(word) + (brief.Outcome == VerdictOutcome.Exceeded ? 1 : 0);
        else if (brief.Reason == "no-limit")
            return new(value.Title, verdict, "计入日均值");
        counts = counts.Plus(
            new(Is(ValueVerdict.Compliant), Is(ValueVerdict.Exceeded), Is(ValueVerdict.Warned), Is(ValueVerdict.Invalid), Is(ValueVerdict.Waiting))
        );
        var text = verdict switch
        {
            ValueVerdict.Compliant => "达标",
            ValueVerdict.Waiting => $"{name}的标记待定",
            ValueVerdict.Exceeded => Over(name, Told(Judge.Hour(law.Duties.Outlet.Id, hour, law.Rules), outlet)),
            _ when brief.Reason == "missing" && value.Value.Flag is { } flag and not "N" => $"{name}{ImportFlags.NameOf(flag)}，不当作0",
            _ => name + JudgedReason.WordOf(brief.Reason),
        };
        return new(value.Title, verdict, text);

        int Is(ValueVerdict one) => verdict == one ? 1 : 0;
    }

    /// <returns>The verdict, unless the mean is compliant.</returns>
    public Verdict? Day(Brief brief, Func<Verdict> whole, string outlet)
    {
        counts = counts.Plus(new(Days: brief.Outcome == VerdictOutcome.NotJudged ? 0 : 1, DaysExceeded: brief.Outcome == VerdictOutcome.Exceeded ? 1 : 0));
        return brief.Outcome switch
        {
            VerdictOutcome.Compliant => null,
            VerdictOutcome.Exceeded => Told(whole(), outlet),
            _ => whole(),
        };
    }

    /// <summary>The verdict on a day mean that the file contains.</summary>
    /// <param name="judged">Its factor has a limit for days, and the day is over.</param>
    /// <param name="verdict">As <see cref="Day"/> gave it.</param>
    public static ValueSaid OfMean(ReadValue value, bool judged, Verdict? verdict, string name) =>
        value.OpenFlag is not null ? new(value.Title, ValueVerdict.Waiting, $"{name}的标记待定")
        : !judged ? new(value.Title, ValueVerdict.Invalid, $"{name}不按日均值判定")
        : verdict is null ? new(value.Title, ValueVerdict.Compliant, "达标")
        : new(value.Title, Of(verdict.Outcome), verdict.Outcome == VerdictOutcome.Exceeded ? Over(name, verdict) : name + JudgedReason.WordOf(verdict.Reason));

    public void Row(int number, string? sheet, List<ValueSaid> said)
    {
        if (said.Count == 0 || rows.Count >= MaxRows)
            return;
        var odd = said.FindAll(each => each.Verdict != ValueVerdict.Compliant);
        var text = string.Join('，', (odd.Count > 0 ? odd.OrderByDescending(each => each.Verdict) : said.AsEnumerable()).Select(each => each.Text).Distinct());
        rows.Add(new(number, sheet, text, said.Max(each => each.Verdict), odd.ToDictionary(each => each.Title, each => each.Verdict)));
    }

    /// <summary>The chart shows the factor and day with most hours above the limit or in doubt.</summary>
    public void EndDay(OutletLaw law, string outlet)
    {
        foreach (var factor in ofDay.GroupBy(each => each.Hour.Pollutant))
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
                chart = (weight, () => Chart(law, outlet, factor));
        ofDay.Clear();
    }

    public ImportVerdicts Result() => new(counts, rows, sentences, remarks, overIfValid, chart.Draw?.Invoke() is { Hours.Count: > 0 } drawn ? drawn : null);

    private static VerdictChart Chart(OutletLaw law, string outlet, IGrouping<string, (HourValue Hour, ValueVerdict Verdict)> hours)
    {
        var judged = hours.Select(each => (each.Hour, each.Verdict, Whole: Judge.Hour(law.Duties.Outlet.Id, each.Hour, law.Rules))).ToList();
        var limit = judged.Select(each => each.Whole.Limit).FirstOrDefault(one => one is not null);
        return new(
            $"{outlet} {law.NameOf(hours.Key)}，{BeijingTime.InChinese(law.Duties.Day)}",
            UnitText.Shown(limit?.Unit ?? judged[0].Hour.Unit ?? ""),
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

    private Verdict Told(Verdict verdict, string outlet)
    {
        if (sentences.Count < MaxSentences)
            sentences.Add($"{outlet}：{verdict.Sentence}");
        return verdict;
    }

    private static string Over(string name, Verdict verdict) =>
        verdict.Multiple is { } times ? FormattableString.Invariant($"{name}超标 {times:0.##} 倍") : $"{name}超标";

    private static ValueVerdict Of(VerdictOutcome outcome) =>
        outcome switch
        {
            VerdictOutcome.Compliant => ValueVerdict.Compliant,
            VerdictOutcome.Exceeded => ValueVerdict.Exceeded,
            VerdictOutcome.Warning => ValueVerdict.Warned,
            _ => ValueVerdict.Invalid,
        };
}
