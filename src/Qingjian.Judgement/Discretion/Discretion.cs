using Qingjian.Judgement.Causes;

namespace Qingjian.Judgement.Discretion;

/// <summary>从重, 从轻, 减轻.</summary>
public enum AdjustmentKind
{
    /// <summary>不作调整.</summary>
    None = 0,

    /// <summary>从重: percent of the statutory maximum added.</summary>
    Heavier = 1,

    /// <summary>从轻: percent of the statutory maximum taken off, never below the minimum.</summary>
    Lighter = 2,

    /// <summary>减轻: percent of the statutory minimum taken off the minimum (ruling U6).</summary>
    Mitigated = 3,
}

/// <summary>A person's adjustment and its reason.</summary>
/// <param name="Kind">Direction.</param>
/// <param name="Percent">Of the statutory maximum, or of the minimum for 减轻.</param>
/// <param name="Reason">Chinese; required.</param>
public sealed record Adjustment(AdjustmentKind Kind, decimal Percent, string Reason)
{
    /// <summary>Set if an item of a leniency list says by how much 从轻 lowers the fine. The percent then refers to the computed fine, and must be within this
    /// range.</summary>
    public FineCut? Cut { get; init; }
}

/// <summary>The share of a computed fine that is taken off, e.g. for a public apology. The cut never takes the fine below the statutory minimum.</summary>
/// <param name="Least">Percent, above 0.</param>
/// <param name="Most">Percent, from <paramref name="Least"/> to 100.</param>
public sealed record FineCut(decimal Least, decimal Most);

/// <summary>A suggested fine and how it came about. A suggestion: a person decides.</summary>
/// <param name="Table">The table used.</param>
/// <param name="SumPercent">Start and factors, capped.</param>
/// <param name="Base">Fine before adjustment.</param>
/// <param name="Final">Fine after adjustment and rounding.</param>
/// <param name="NeedsCollectiveDiscussion">True when the adjustment goes beyond the table (ruling U11).</param>
/// <param name="Unknown">Factors taken at the mildest grade because nothing was chosen (ruling U10).</param>
/// <param name="Working">Chinese lines.</param>
/// <param name="Rulings">Codes of the rulings used.</param>
public sealed record DiscretionResult(
    DiscretionTable Table,
    decimal SumPercent,
    Money Base,
    Money Final,
    bool NeedsCollectiveDiscussion,
    IReadOnlyList<string> Unknown,
    IReadOnlyList<string> Working,
    IReadOnlyList<string> Rulings
)
{
    /// <summary>The calculation as one paragraph in Chinese, for those who do not read tables.</summary>
    public string Paragraph { get; init; } = "";

    /// <summary>The calculation as rows, from the statutory range to the fine.</summary>
    public IReadOnlyList<FineStep> Steps { get; init; } = [];

    /// <summary>The range within which 从轻 had to lower the fine; null if the table's own bound applied.</summary>
    public FineCut? Cut { get; init; }

    /// <summary>The fines that the chosen row of a table of bands allows; null in other tables.</summary>
    public FineRange? Band { get; init; }

    /// <summary>True when a person may confirm this amount without a collective discussion, because it is within the adjustment of the computed fine that the
    /// table allows (ruling U11).</summary>
    /// <param name="amount">The amount.</param>
    /// <param name="adjustment">Only 减轻 goes below the statutory minimum, and only as far as the table says.</param>
    public bool Allows(Money amount, AdjustmentKind adjustment)
    {
        if (Table.Rounding is not null && amount == Final && !NeedsCollectiveDiscussion)
            return true;
        var floor = adjustment == AdjustmentKind.Mitigated ? Table.Min - Table.Min * Table.MitigatedMost / 100m : Table.Min;
        if (Cut is { } cut)
            return amount == Final || (amount >= Money.Max(Base * (100 - cut.Most) / 100m, floor) && amount <= Base * (100 - cut.Least) / 100m);
        if (Table.GivesInterval)
            return adjustment switch
            {
                AdjustmentKind.None => Table.Rounding is null && amount == Base,
                AdjustmentKind.Heavier => amount >= Base && amount <= (Band?.Max ?? Table.Max),
                AdjustmentKind.Lighter when Band is { } band => amount >= band.Min && (amount < Base || amount == band.Min),
                _ => amount >= floor && amount < Base,
            };
        var min = adjustment == AdjustmentKind.Mitigated ? floor : Money.Max(Base - Table.Max * Table.LighterMost / 100m, floor);
        // The suggestion itself is in whole yuan, and may be half a yuan outside the bounds.
        return (amount == Final && !NeedsCollectiveDiscussion)
            || (amount >= min && amount <= Money.Min(Base + Table.Max * Table.HeavierMost / 100m, Table.Max));
    }
}

/// <summary>
/// The fine that a table gives. <c>percent_sum</c> and <c>weight_sum</c>: (start % + sum of factor %) × statutory maximum. <c>interval</c>: the middle of the
/// range. <c>bands</c>: the middle of the chosen row's range. <c>expression</c>: the table's own formula. Only 减轻 leaves the statutory range.
/// </summary>
public static class Discretion
{
    /// <summary>Computes a suggestion. Refused: a table without a range, a faulty formula, an unknown factor or grade, an adjustment without reason.</summary>
    /// <param name="table">The table in force.</param>
    /// <param name="choices">Factor id to chosen grades; several only where the factor adds them up or takes the highest.</param>
    /// <param name="adjustment">A person's adjustment, if any.</param>
    public static Outcome<DiscretionResult> Suggest(
        DiscretionTable table,
        IReadOnlyDictionary<string, IReadOnlyList<string>> choices,
        Adjustment? adjustment = null
    )
    {
        if (table.Max <= 0 || table.Max < table.Min)
            return Refusal.Of("discretion-range", $"裁量表《{table.Rule.Title}》按法定幅度计算，请先选定有罚款上限的法律依据");
        if (choices.Keys.FirstOrDefault(id => table.Factors.All(factor => factor.Id != id)) is { } unknownFactor)
            return Refusal.OfField("discretion-factor", "choices", $"裁量表{table.Rule.Id}没有因素{unknownFactor}，请核对");

        var addsPercents = table.AddsPercents;
        var range = table.OpenEnded ? $"法定幅度{table.Min.InFigures()}元以上" : $"法定幅度{table.Min.InFigures()}至{table.Max.InFigures()}元";
        var start = $"，起点{FormatNumber(table.Start)}%{(table is { StartPercent: null, Model: "percent_sum" } ? "（法定最低额÷最高额）" : "")}";
        List<string> lines = [addsPercents ? range + start : range],
            rulings = [],
            unknown = [];
        if (table.ExampleOnly)
            lines.Add(
                table.NationalFactors
                    ? "因素和档次取自国家参考，折算为数额的公式是示例，不是任何省份的裁量基准"
                    : "所用裁量表为示例，数值不属于任何省份，不得据以制作文书"
            );
        var weights = new Dictionary<string, decimal?>();
        FineRange? band = null;
        foreach (var factor in table.Factors)
        {
            var chosen = choices.GetValueOrDefault(factor.Id) ?? [];
            if (ValidateChoice(table, factor, chosen) is { } wrong)
                return Refusal.OfField("discretion-option", "choices", wrong);
            if (table.Model == "bands")
                band = SelectBand(table, factor, chosen, unknown, lines);
            else
                weights[factor.Id.ToUpperInvariant()] = WeighFactor(factor, chosen, addsPercents, unknown, lines);
        }
        if (unknown.Count > 0)
            rulings.Add("U10");
        if (
            !(
                addsPercents ? ComputeBySum(table, weights, lines)
                : band is not null ? ComputeMidpoint(band, lines)
                : table.Model == "interval" ? ComputeMidpoint(table, lines)
                : ComputeByFormula(table, weights, lines)
            ).Try(out var raw, out var why)
        )
            return why;
        var fine = raw.ClampTo(table.Min, table.Max);
        if (fine != raw)
            lines.Add(raw < fine ? $"低于法定最低额，取{fine.InFigures()}元" : $"以法定最高额{fine.InFigures()}元为限");
        var (final, needsDiscussion, refusal) = Adjust(table, fine, adjustment, lines, rulings);
        if (refusal is not null)
            return refusal;
        var row = band;
        band = band is null ? null : new(band.Min.ClampTo(table.Min, table.Max), band.Max!.Value.ClampTo(table.Min, table.Max));
        var staysInBand = adjustment is { Kind: AdjustmentKind.Heavier } or { Kind: AdjustmentKind.Lighter, Cut: null };
        if (band is { Max: { } top } && staysInBand && final.ClampTo(band.Min, top) is var clamped && clamped != final)
        {
            final = clamped;
            lines.Add($"不出本档的罚款区间，取{final.InFigures()}元");
        }
        var (adjusted, mitigated) = (final, adjustment?.Kind == AdjustmentKind.Mitigated);
        var wholeYuan = RoundToYuan(adjusted, mitigated ? 0 : table.Min, table.Max);
        final = ApplyRounding(table, adjusted, wholeYuan, mitigated, band);
        var rounded = table.Rounding is { } rule
            ? $"{rule.InWords()}{(rule.Round(adjusted) == final ? "" : "且不超出适用的罚款幅度")}，为{final.InFigures()}元"
            : null;
        if (rounded is not null)
            lines.Add($"取整：{rounded}");
        var sum = addsPercents ? Math.Min(SumWeights(table, weights), table.CapPercent) : fine.Yuan / table.Max.Yuan * 100m;
        var baseFine = RoundToYuan(fine, table.Min, table.Max);
        return new DiscretionResult(table, sum, baseFine, final, needsDiscussion, unknown, lines, rulings)
        {
            Paragraph =
                $"本案{range}。{DescribeFactors(table, choices, unknown)}按裁量表计算为{baseFine.InFigures()}元{DescribeAdjustment(adjustment, wholeYuan)}"
                + (rounded is null ? "。" : $"；{rounded}。"),
            Steps = FineSteps.BuildSteps(table, choices, weights, row, adjustment, new(raw, fine, adjusted, final)),
            Band = band,
            Cut = adjustment?.Kind == AdjustmentKind.Lighter ? adjustment.Cut : null,
        };
    }

    private static string? ValidateChoice(DiscretionTable table, DiscretionFactor factor, IReadOnlyList<string> chosen)
    {
        if (!chosen.Contains(DiscretionFactor.NotApplicable))
            return chosen.FirstOrDefault(id => factor.Options.All(option => option.Id != id)) is { } missing
                ? $"因素“{factor.Name}”没有档次{missing}，请核对"
                : null;
        return !factor.MayNotApply || table.Model == "bands" ? $"裁量表不允许因素“{factor.Name}”选“不涉及”，请选定一个档次"
            : chosen.Count > 1 ? $"因素“{factor.Name}”不能既选档次又选“不涉及”，请只留一项"
            : null;
    }

    // Applies the table's rounding rule within the statutory range and the chosen row. Rounding neither reduces a fine to zero nor undoes 减轻.
    private static Money ApplyRounding(DiscretionTable table, Money fine, Money wholeYuan, bool mitigated, FineRange? band)
    {
        if (table.Rounding?.Round(fine) is not { } rounded)
            return wholeYuan;
        var (min, max) =
            mitigated ? (Money.Zero, table.Min)
            : band is { Max: { } top } && fine >= band.Min ? (band.Min, top)
            : (table.Min, table.Max);
        var clamped = rounded.ClampTo(min, max);
        return clamped == 0 || (mitigated && clamped == table.Min) ? wholeYuan : clamped;
    }

    private static decimal SumWeights(DiscretionTable table, Dictionary<string, decimal?> weights) => table.Start + (weights.Values.Sum() ?? 0);

    // Rounding must not carry a fine over an end of the range that is no whole yuan.
    private static Money RoundToYuan(Money fine, Money min, Money max) => fine.RoundTo(0).ClampTo(min, max);

    private static string DescribeFactors(DiscretionTable table, IReadOnlyDictionary<string, IReadOnlyList<string>> choices, List<string> unknown)
    {
        var known = (
            from factor in table.Factors
            let texts = factor.Options.Where(option => choices.GetValueOrDefault(factor.Id)?.Contains(option.Id) == true).Select(option => option.Text).ToList()
            where texts.Count > 0
            select $"{factor.Name}为“{string.Join('、', texts)}”"
        ).ToList();
        var unknownNames = table.Factors.Where(factor => unknown.Contains(factor.Id)).Select(factor => factor.Name);
        var inapplicableNames = table
            .Factors.Where(factor => choices.GetValueOrDefault(factor.Id) is [DiscretionFactor.NotApplicable])
            .Select(factor => factor.Name)
            .ToList();
        return (known.Count > 0 ? $"经查，{string.Join('，', known)}。" : "")
            + (inapplicableNames.Count > 0 ? $"本案不涉及{string.Join('、', inapplicableNames)}，不计入。" : "")
            + (unknown.Count > 0 ? $"{string.Join('、', unknownNames)}未查明，按最轻档计。" : "");
    }

    private static string DescribeAdjustment(Adjustment? adjustment, Money final) =>
        adjustment?.Kind switch
        {
            AdjustmentKind.Heavier => $"，从重后为{final.InFigures()}元",
            AdjustmentKind.Lighter => $"，从轻后为{final.InFigures()}元",
            AdjustmentKind.Mitigated => $"，减轻后为{final.InFigures()}元",
            _ => "",
        };

    private static Outcome<Money> ComputeBySum(DiscretionTable table, Dictionary<string, decimal?> weights, List<string> lines)
    {
        var sum = SumWeights(table, weights);
        if (sum > table.CapPercent)
        {
            lines.Add($"合计{FormatNumber(sum)}%，以{FormatNumber(table.CapPercent)}%为限");
            sum = table.CapPercent;
        }
        // A start such as a third is not exact, and without rounding would fall just below the minimum.
        var fine = (table.Max * sum / 100m).RoundTo(8, MidpointRounding.ToEven);
        lines.Add($"合计{FormatNumber(sum)}%，基础罚款 = {FormatNumber(sum)}% × {table.Max.InFigures()} = {fine.InFigures()}元");
        return fine;
    }

    private static Outcome<Money> ComputeMidpoint(DiscretionTable table, List<string> lines)
    {
        var fine = table.OpenEnded ? table.Min * 2 : (table.Min + table.Max) / 2;
        lines.Add(
            table.OpenEnded
                ? $"一般情形为最低额的2倍，即{fine.InFigures()}元，从重不超过5倍"
                : $"一般情形取幅度的平均值{fine.InFigures()}元，从重不低于它，从轻低于它"
        );
        return fine;
    }

    private static Outcome<Money> ComputeMidpoint(FineRange band, List<string> lines)
    {
        var fine = (band.Min + band.Max!.Value) / 2;
        lines.Add(band.Min == band.Max ? $"本档罚款为{fine.InFigures()}元" : $"一般情形取本档区间的平均值{fine.InFigures()}元，从重不低于它，从轻低于它");
        return fine;
    }

    private static FineRange SelectBand(DiscretionTable table, DiscretionFactor factor, IReadOnlyList<string> chosen, List<string> unknown, List<string> lines)
    {
        var row = factor.Options.Where(option => chosen.Contains(option.Id)).MaxBy(option => option.Weight);
        if (row is null)
            unknown.Add(factor.Id);
        var band = (row ?? factor.Mildest).Band!;
        lines.Add($"{factor.Name}：{row?.Text ?? $"未选定，按最轻档“{factor.Mildest.Text}”"}，罚款{band.Said}");
        var min = table.BandUnit * band.Least;
        return new(min, Money.Max(min, table.BandUnit * band.Most ?? table.Max));
    }

    private static Outcome<Money> ComputeByFormula(DiscretionTable table, Dictionary<string, decimal?> weights, List<string> lines)
    {
        if (table.Formula is not { } formula)
            return Refusal.Of("discretion-model", $"裁量表{table.Rule.Id}未写明公式，请由人员按该表计算并记录");
        if (!FineFormula.Compute(formula, weights, table.Min.Yuan, table.Max.Yuan).Try(out var yuan, out var why))
            return why;
        var fine = new Money(yuan);
        lines.Add($"基础罚款 = {formula} = {fine.InFigures()}元（LOW、HIGH为法定最低额、最高额）");
        return fine;
    }

    private static decimal? WeighFactor(DiscretionFactor factor, IReadOnlyList<string> chosen, bool addsPercents, List<string> unknown, List<string> lines)
    {
        var name = addsPercents ? factor.Name : $"{factor.Id} {factor.Name}";
        if (chosen is [DiscretionFactor.NotApplicable])
        {
            lines.Add($"{name}：不涉及，不计入");
            return null;
        }
        if (chosen.Count == 0)
        {
            if (!factor.Required)
                return 0;
            unknown.Add(factor.Id);
            lines.Add($"{name}：未选定，按最轻档“{factor.Mildest.Text}”计{FormatWeight(factor.Mildest.Weight)}");
            return factor.Mildest.Weight;
        }
        var options = factor.Options.Where(option => chosen.Contains(option.Id)).ToList();
        var weight = factor.Sums ? options.Sum(option => option.Weight) : options.Max(option => option.Weight);
        lines.Add($"{name}：{string.Join('、', options.Select(option => option.Text))}，计{FormatWeight(weight)}");
        return weight;

        string FormatWeight(decimal number) => addsPercents ? $"{FormatNumber(number)}%" : FormatNumber(number);
    }

    private static (Money Final, bool Discuss, Refusal? Why) Adjust(
        DiscretionTable table,
        Money fine,
        Adjustment? adjustment,
        List<string> lines,
        List<string> rulings
    )
    {
        if (adjustment is null or { Kind: AdjustmentKind.None })
            return (fine, false, null);
        if (string.IsNullOrWhiteSpace(adjustment.Reason))
            return (0, false, Refusal.OfField("adjustment-reason", "reason", "从重、从轻、减轻须写明理由，请补充"));
        if (adjustment.Percent is < 0 or > 100)
            return (0, false, Refusal.OfField("adjustment-percent", "percent", "调整幅度应在0至100%之间，请核对"));
        if (adjustment is { Kind: AdjustmentKind.Lighter, Cut: { } cut })
            return ApplyCut(table, fine, adjustment.Percent, cut, lines);
        var max = adjustment.Kind switch
        {
            AdjustmentKind.Heavier => table.HeavierMost,
            AdjustmentKind.Lighter => table.LighterMost,
            _ => table.MitigatedMost,
        };
        // Within an interval a person may adjust freely.
        var needsDiscussion = adjustment.Percent > max && (!table.GivesInterval || adjustment.Kind == AdjustmentKind.Mitigated);
        if (needsDiscussion)
        {
            rulings.Add("U11");
            lines.Add($"调整幅度{FormatNumber(adjustment.Percent)}%超出裁量表的{FormatNumber(max)}%，须经集体讨论并说明理由");
        }
        switch (adjustment.Kind)
        {
            case AdjustmentKind.Heavier:
            {
                rulings.Add("U6");
                var heavier = fine + table.Max * adjustment.Percent / 100m;
                lines.Add(
                    $"从重：{fine.InFigures()} + {table.Max.InFigures()} × {FormatNumber(adjustment.Percent)}% = {heavier.InFigures()}元"
                        + (heavier > table.Max ? $"，以法定最高额{table.Max.InFigures()}元为限" : "")
                );
                return (Money.Min(heavier, table.Max), needsDiscussion, null);
            }
            case AdjustmentKind.Lighter:
            {
                var lighter = fine - table.Max * adjustment.Percent / 100m;
                lines.Add(
                    $"从轻：{fine.InFigures()} − {table.Max.InFigures()} × {FormatNumber(adjustment.Percent)}% = {lighter.InFigures()}元"
                        + (lighter < table.Min ? $"，低于法定最低额，取{table.Min.InFigures()}元" : "")
                );
                return (Money.Max(lighter, table.Min), needsDiscussion, null);
            }
            default:
            {
                rulings.Add("U6");
                var mitigated = Money.Max(0, table.Min - table.Min * adjustment.Percent / 100m);
                lines.Add(
                    $"减轻：法定最低额{table.Min.InFigures()} − {table.Min.InFigures()} × {FormatNumber(adjustment.Percent)}% = {mitigated.InFigures()}元"
                );
                return (mitigated, needsDiscussion, null);
            }
        }
    }

    private static (Money Final, bool Discuss, Refusal? Why) ApplyCut(DiscretionTable table, Money fine, decimal percent, FineCut cut, List<string> lines)
    {
        if (percent < cut.Least || percent > cut.Most)
            return (
                0,
                false,
                Refusal.OfField(
                    "adjustment-percent",
                    "percent",
                    $"所适用的清单事项规定降低{FormatNumber(cut.Least)}%至{FormatNumber(cut.Most)}%，请在此范围内填写"
                )
            );
        var lower = fine * (100 - percent) / 100m;
        lines.Add(
            $"从轻：{fine.InFigures()} ×（1 − {FormatNumber(percent)}%）= {lower.InFigures()}元"
                + (lower < table.Min ? $"，低于法定最低额，取{table.Min.InFigures()}元" : "")
        );
        return (Money.Max(lower, table.Min), false, null);
    }

    private static string FormatNumber(decimal number) => VerdictJson.FormatNumber(Math.Round(number, 4));
}
