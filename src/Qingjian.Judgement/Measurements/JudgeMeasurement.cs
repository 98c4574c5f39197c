using Qingjian.Judgement.Exceedance;
using Qingjian.Judgement.Limits;

namespace Qingjian.Judgement.Measurements;

/// <summary>Judges a manual measurement by the limits that held at its place on its day. The report's own limit is compared and never decides.</summary>
public static class JudgeMeasurement
{
    private const string WaterTemperature = "w01010";

    /// <summary>Judges one result.</summary>
    /// <param name="book">The law.</param>
    /// <param name="limits">The limits of the place on the day of sampling, from <see cref="Rulebook.LimitsFor"/>. Noise has its own.</param>
    /// <param name="sample">The result.</param>
    /// <param name="sameDay">All results of that place and day, this one included.</param>
    public static MeasurementVerdict Judge(Rulebook book, LimitSet limits, MeasuredSample sample, IReadOnlyList<MeasuredSample> sameDay)
    {
        var verdict = sample.Noise is { } noise ? JudgeNoise.Judge(book, sample, noise) : JudgeConcentration(book, limits, sample, sameDay);
        if (sample.InstrumentFault is { } fault && verdict.Outcome == MeasurementOutcome.Exceeded)
            verdict = verdict with { Proof = SamplingProof.Insufficient, ProofNote = $"{fault}，不能据此认定超标。" };
        return verdict with { ReportDiffers = CompareWithReport(sample, verdict) };
    }

    /// <summary>The binding limits of a factor, one for each period that has any, the shortest period first.</summary>
    public static IReadOnlyList<Limit> ListBindingLimits(LimitSet limits, string factor) =>
        [
            .. new[] { LimitPeriod.Instant, LimitPeriod.Hour, LimitPeriod.Day }
                .Select(period => BindingLimit.Choose(limits.ListFor(factor, period)).Binding)
                .OfType<Limit>(),
        ];

    private static MeasurementVerdict JudgeConcentration(Rulebook book, LimitSet limits, MeasuredSample sample, IReadOnlyList<MeasuredSample> sameDay)
    {
        var binding = ListBindingLimits(limits, sample.Factor).Select(limit => WithReferenceOxygen(limit, limits)).ToList();
        if (binding.Count == 0)
        {
            var unused = limits.Notes.Where(note => note.Code != "condition-not-met").Select(note => $"{note.Text}。");
            return new(MeasurementOutcome.NoLimit, $"采样当天这个点位没有登记这个项目的限值，请选择执行标准。{string.Concat(unused)}");
        }
        var selections = binding.Select(limit => (Limit: limit, Samples: SelectSamples(limit, FindGrabRule(book, limits, limit), sample, sameDay))).ToList();
        // The limit of the sample's own period always counts. A limit of a longer period counts only where the samples can prove its exceedance.
        var own = binding.FirstOrDefault(limit => limit.Period == PeriodOf(sample.Mode)) ?? binding[0];
        var celsius = sameDay.Where(each => each.Factor == WaterTemperature).MinBy(each => (each.TakenAt - sample.TakenAt).Duration())?.Value.Value;
        var decimals = int.Parse(book.RulingsOn(limits.Day)?.Setting("M42") ?? "3", System.Globalization.CultureInfo.InvariantCulture);
        return selections
            .Where(each => each.Limit == own || each.Samples.Proof == SamplingProof.Sufficient)
            .Select(each => Compare(each.Limit, each.Samples, celsius, decimals))
            .OrderByDescending(verdict => verdict.Outcome == MeasurementOutcome.Exceeded)
            .ThenByDescending(verdict => verdict.Proof == SamplingProof.Sufficient)
            .ThenByDescending(verdict => verdict.Outcome == MeasurementOutcome.Undecided)
            .ThenByDescending(verdict => verdict.Multiple)
            .First();
    }

    // A standard converts all concentrations of a stack to one oxygen content, unless it compares a measured one. Some files name that content only beside
    // the factors of automatic monitoring, and not beside mercury or dioxins.
    private static Limit WithReferenceOxygen(Limit limit, LimitSet limits) =>
        limit is { ReferenceOxygen: null, Measured: false, Rule: { } rule }
        && limits.Limits.Where(each => each.Rule == rule).Select(each => each.ReferenceOxygen).OfType<decimal>().Distinct().ToList() is [var only]
            ? limit with
            {
                ReferenceOxygen = only,
            }
            : limit;

    private static LimitPeriod PeriodOf(SamplingMode mode) =>
        mode switch
        {
            SamplingMode.DailyMean => LimitPeriod.Day,
            SamplingMode.HourlyMean => LimitPeriod.Hour,
            _ => LimitPeriod.Instant,
        };

    // A permit takes its way of sampling from the standard under which the outlet stands.
    private static GrabSampleRule? FindGrabRule(Rulebook book, LimitSet limits, Limit limit) =>
        (
            limit.Rule is not null
                ? limit
                : limits.Limits.Where(each => each is { Rule: not null, IsBinding: true }).MaxBy(each => each.Pollutant == limit.Pollutant)
        )
            is { } standard
            ? book.FindGrabSampleRule(standard.Source, limits.Medium, limits.Day)
            : null;

    // The samples whose mean is compared with a limit, and whether they can prove its exceedance.
    private sealed record Selection(IReadOnlyList<MeasuredSample> Samples, SamplingProof Proof, string? Note);

    private static Selection SelectSamples(Limit limit, GrabSampleRule? rule, MeasuredSample sample, IReadOnlyList<MeasuredSample> sameDay)
    {
        // A mean over a longer period that exceeds a limit proves that some shorter period did. A range such as that of pH is never averaged.
        if (
            limit.Period == LimitPeriod.Instant
            || limit.Range.Low is not null
            || sample.Mode == SamplingMode.DailyMean
            || limit.Period == PeriodOf(sample.Mode)
        )
            return new([sample], SamplingProof.Sufficient, Note: null);
        var mean = limit.Period == LimitPeriod.Day ? "日均值" : "小时均值";
        if (rule is null)
            return new([sample], SamplingProof.Unknown, $"限值是{mean}。本系统没有收录它能否用一次采样认定超标，请核对标准和排污许可证的采样要求。");
        var says = $"{rule.Source}：{rule.Says}";
        if (rule.Proves)
            return new([sample], SamplingProof.Sufficient, says);
        var samples = sameDay.Where(each => each.Factor == sample.Factor && each.Mode == sample.Mode).OrderBy(each => each.TakenAt).ToList();
        if (limit.Period == LimitPeriod.Hour)
            samples = SelectHour(samples, sample);
        // Parallel samples of one moment are one sampling.
        var times = samples.DistinctBy(each => (each.TakenAt, each.Round)).Count();
        // Samples that are only counted are of one day, but need not be of one hour.
        var isTimed = limit.Period == LimitPeriod.Day || samples.DistinctBy(each => each.TakenAt).Count() == times;
        var proof =
            times >= rule.SamplesForMean ? (isTimed ? SamplingProof.Sufficient : SamplingProof.Unknown)
            : rule.SamplesForMean is null && times > 1 ? SamplingProof.Unknown
            : SamplingProof.Insufficient;
        return new(samples, proof, $"限值是{mean}，这里采样{times}次。{says}");
    }

    // An hour of sampling begins with the first sample that does not belong to the hour before.
    private static List<MeasuredSample> SelectHour(List<MeasuredSample> inOrder, MeasuredSample sample)
    {
        var start = inOrder[0].TakenAt;
        foreach (var each in inOrder.TakeWhile(each => each.TakenAt <= sample.TakenAt))
            if (each.TakenAt > start.AddHours(1))
                start = each.TakenAt;
        return inOrder.FindAll(each => each.TakenAt >= start && each.TakenAt <= start.AddHours(1));
    }

    private static MeasurementVerdict Compare(Limit limit, Selection selection, decimal? celsius, int decimals)
    {
        var isCold = celsius <= limit.ColdWater?.Celsius;
        var (range, text) = isCold ? (limit.ColdWater!.Range, limit.ColdWater.Text) : (limit.Range, limit.Text);
        var remark = isCold ? $"水温不高于{VerdictJson.FormatNumber(limit.ColdWater!.Celsius)}℃" : limit.Remark;
        var undecided = new MeasurementVerdict(MeasurementOutcome.Undecided, "")
        {
            Limit = new(text, range.Low, range.High, limit.Unit, limit.Source, limit.Name, remark, limit.Rule?.Path),
        };
        List<MeasuredValue> values = [];
        foreach (var sample in selection.Samples)
            if (ConvertForLimit(sample, limit).Try(out var converted, out var why))
                values.Add(converted);
            else
                return undecided with { Explanation = why.Message };

        var value = Average(values);
        var name =
            values.Count > 1 ? $"{values.Count}个样品的均值"
            : !limit.Measured && (selection.Samples[0].Converted is not null || limit.ReferenceOxygen is not null) ? "折算浓度"
            : "结果";
        var compared = $"{name}{(value is { Bound: Bound.Exact, Value: { } exact } ? Comparison.FormatNearBound(exact, range) : value.InChinese())}";
        // A limit of 0 means that the substance must not be detected, and a report that names no detection limit is taken at its word.
        var isUndetected = value.Bound == Bound.Below && range.Low is null && (value.Value is null || range.High == 0);
        var exceeds = isUndetected ? false : value.Exceeds(range.Low, range.High);
        if (exceeds is null)
            return undecided with
            {
                Explanation =
                    value.Bound == Bound.Below
                        ? $"{compared}，检出限高于限值{text}，不能认定达标。请用检出限更低的方法重新分析。"
                        : $"{compared}，超出了测量范围，比不出是否超过限值{text}。请稀释后重新分析。",
            };
        if (exceeds.Value && celsius is null && limit.ColdWater is { } cold && value.Exceeds(cold.Range.Low, cold.Range.High) != true)
            return undecided with
            {
                Explanation = $"{compared}高于{text}，但水温不高于{VerdictJson.FormatNumber(cold.Celsius)}℃时限值是{cold.Text}。请补登采样时的水温。",
            };
        var verdict = undecided with { Compared = value.Bound == Bound.Below ? null : value.Value, Samples = values.Count };
        if (!exceeds.Value)
            return verdict with
            {
                Outcome = MeasurementOutcome.Compliant,
                Explanation = range.Low is null ? $"{compared}，没有超过限值{text}。" : $"{compared}，在{text}之内。",
            };
        return verdict with
        {
            Outcome = MeasurementOutcome.Exceeded,
            Explanation = range.Low is null ? $"{compared}，超过限值{text}。" : $"{compared}，不在{text}之内。",
            Multiple = range is { Low: null, High: > 0 } ? UserInput.TrimZeros(Conversion.Round(value.Value!.Value / range.High - 1m, decimals)) : null,
            Proof = selection.Proof,
            ProofNote = selection.Note,
        };
    }

    // Gives the value to which a limit applies, in the unit of that limit.
    private static Outcome<MeasuredValue> ConvertForLimit(MeasuredSample sample, Limit limit)
    {
        if (Units.FindRatio(sample.Value.Unit, limit.Unit) is not { } ratio)
            return Refusal.Of("measurement-unit", "结果的单位不能换算为限值的单位，请核对单位。");
        var value = limit.Measured ? sample.Value : sample.Converted ?? sample.Value;
        if (limit is { Measured: false, ReferenceOxygen: { } reference } && sample.Converted is null && value.Value is { } measured)
        {
            if (sample.Oxygen is not (< 21 and var oxygen))
                return Refusal.Of(
                    "measurement-unconverted",
                    $"限值针对基准氧含量{VerdictJson.FormatNumber(reference)}%的折算浓度，请补登折算浓度或实测氧含量。"
                );
            value = value with { Value = Conversion.ToReferenceOxygen(measured, oxygen, reference) };
        }
        return value with { Value = value.Value * ratio, Unit = limit.Unit };
    }

    // A result below the detection limit counts as half of that limit (HJ 91.1). With a result above the range, the mean is only a lower bound.
    private static MeasuredValue Average(List<MeasuredValue> values) =>
        values.Count == 1 || values.TrueForAll(value => value.Bound == Bound.Below)
            ? values.MaxBy(value => value.Value ?? 0)!
            : new(
                values.Average(value => (value.Value ?? 0) / (value.Bound == Bound.Below ? 2 : 1)),
                values[0].Unit,
                values.Exists(value => value.Bound == Bound.Above) ? Bound.Above : Bound.Exact
            );

    private static string? CompareWithReport(MeasuredSample sample, MeasurementVerdict verdict)
    {
        var conclusion = sample.ReportedExceeded is { } exceeded ? $"报告的结论是{(exceeded ? "超标" : "达标")}" : null;
        var printed = sample.ReportedLimit is { } bounds ? $"报告所列的限值是{bounds.FormatFigures()}" : null;
        if (verdict.Limit is not { } limit)
            return (printed ?? conclusion) is null ? null : $"{string.Join('，', new[] { printed, conclusion }.OfType<string>())}，不据以判定。";
        var ratio = Units.FindRatio(sample.Value.Unit, limit.Unit);
        string?[] differences =
        [
            ratio is not null && (sample.ReportedLimit?.Lower * ratio, sample.ReportedLimit?.Upper * ratio) != (limit.Lower, limit.Upper) ? printed : null,
            verdict.Outcome == (sample.ReportedExceeded == true ? MeasurementOutcome.Exceeded : MeasurementOutcome.Compliant) ? null : conclusion,
        ];
        return string.Join('，', differences.OfType<string>()) is { Length: > 0 } text ? $"{text}；这里按登记的限值{limit.Text}判定，请与监测单位核对。" : null;
    }
}
