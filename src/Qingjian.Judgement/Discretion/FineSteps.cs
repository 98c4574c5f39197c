using System.Globalization;
using Qingjian.Judgement.Causes;

namespace Qingjian.Judgement.Discretion;

/// <summary>Writes a calculation as rows from which the party can work out the fine again.</summary>
internal static class FineSteps
{
    private const string Least = "法定下限",
        Most = "法定上限",
        Unchanged = "不变";

    /// <summary>The amounts in yuan that a calculation passes through.</summary>
    /// <param name="Raw">As the model gives it.</param>
    /// <param name="Fine">Clamped to the statutory range.</param>
    /// <param name="Adjusted">After 从重, 从轻 or 减轻.</param>
    /// <param name="Final">After rounding.</param>
    internal sealed record Amounts(decimal Raw, decimal Fine, decimal Adjusted, decimal Final);

    /// <param name="table">Fitted to the statutory range.</param>
    /// <param name="choices">Factor id to the chosen grades.</param>
    /// <param name="weights">What each factor counts, by its id in capitals; null where it does not apply.</param>
    /// <param name="band">The fines of the chosen row, in a table of bands.</param>
    /// <param name="adjustment">A person's adjustment, if any.</param>
    /// <param name="amounts">The results of the calculation.</param>
    public static List<FineStep> Of(
        DiscretionTable table,
        IReadOnlyDictionary<string, IReadOnlyList<string>> choices,
        IReadOnlyDictionary<string, decimal?> weights,
        FineRange? band,
        Adjustment? adjustment,
        Amounts amounts
    )
    {
        var sum = table.Start + (weights.Values.Sum() ?? 0);
        var capped = sum > table.CapPercent ? $"为{Number(sum)}%，以{Number(table.CapPercent)}%为限" : "";
        var held = Same(amounts.Raw, amounts.Fine)
            ? ""
            : $" = {Yuan(amounts.Raw)}，{(amounts.Raw < amounts.Fine ? $"低于{Least}，按下限计" : $"高于{Most}，按上限计")}";
        List<FineStep> steps = [new(Least, "", Yuan(table.Min)), new(Most, "", table.OpenEnded ? "未规定" : Yuan(table.Max))];
        if (table.AddsPercents)
            steps.Add(new("起点", table is { StartPercent: null, Model: "percent_sum" } ? $"{Least} ÷ {Most}" : "裁量基准规定", $"{Number(table.Start)}%"));
        steps.AddRange(table.Factors.Select(factor => Factor(table, factor, choices.GetValueOrDefault(factor.Id) ?? [], weights)));
        if (table.AddsPercents)
            steps.Add(new("合计", $"起点与各项情节相加{capped}", $"{Number(Math.Min(sum, table.CapPercent))}%"));
        return
        [
            .. steps,
            new("按基准算得", Formula(table, weights, band, Math.Min(sum, table.CapPercent)) + held, Yuan(amounts.Fine)),
            Adjusted(table, adjustment, amounts),
            Rounded(table.Rounding ?? new(RoundingWay.Nearest, 1), amounts),
            new("罚款", "", Yuan(amounts.Final)),
        ];
    }

    /// <summary>An amount as the rows and the lines of a calculation write it.</summary>
    public static string Yuan(decimal yuan) => yuan.ToString("#,0.##", CultureInfo.InvariantCulture);

    /// <summary>Six decimal places of a percentage keep a fine of 100 million accurate to the yuan.</summary>
    public static string Number(decimal number) => number.ToString("#,0.######", CultureInfo.InvariantCulture);

    private static FineStep Factor(DiscretionTable table, DiscretionFactor factor, IReadOnlyList<string> chosen, IReadOnlyDictionary<string, decimal?> weights)
    {
        var options = factor.Options.Where(option => chosen.Contains(option.Id)).ToList();
        var (weight, heaviest) = (weights.GetValueOrDefault(factor.Id.ToUpperInvariant()), options.MaxBy(option => option.Weight) ?? factor.Mildest);
        var grade =
            chosen.Contains(DiscretionFactor.NotApplicable) ? "不涉及"
            : options.Count > 1 ? $"{string.Join('、', options.Select(option => option.Text))}（{(factor.Sums ? "累加" : "取最高")}）"
            : options.Count > 0 ? heaviest.Text
            : factor.Required ? $"未查明，按最轻档“{heaviest.Text}”计"
            : "未认定";
        var value = heaviest.Band?.Said ?? (weight is { } counted ? Number(counted) + (table.AddsPercents ? "%" : "") : "不计入");
        return new(table.Model == "expression" ? $"{factor.Id} {factor.Name}" : factor.Name, grade, value) { FactorId = factor.Id };
    }

    private static string Formula(DiscretionTable table, IReadOnlyDictionary<string, decimal?> weights, FineRange? band, decimal sum) =>
        table.AddsPercents ? $"{Most} × 合计 = {Yuan(table.Max)} × {Number(sum)}%"
        : band is { Max: { } top } ? (band.Min == top ? "本档规定的数额" : $"本档区间的平均值 = ({Yuan(band.Min)} + {Yuan(top)}) ÷ 2")
        : table.Model != "interval" ? FormulaText.Of(table.Formula!, weights, table.Min, table.Max)
        : table.OpenEnded ? $"{Least} × 2 = {Yuan(table.Min)} × 2"
        : $"法定幅度的平均值 = ({Yuan(table.Min)} + {Yuan(table.Max)}) ÷ 2";

    private static FineStep Adjusted(DiscretionTable table, Adjustment? adjustment, Amounts amounts)
    {
        if (adjustment is null or { Kind: AdjustmentKind.None })
            return new("从重、从轻、减轻", "无", Unchanged);
        var (percent, share) = ($"{Number(adjustment.Percent)}%", adjustment.Percent / 100m);
        var (name, said, free) = adjustment switch
        {
            { Kind: AdjustmentKind.Heavier } => ("从重", $"加{Yuan(table.Max)} × {percent}", amounts.Fine + table.Max * share),
            { Kind: AdjustmentKind.Lighter, Cut: null } => ("从轻", $"减{Yuan(table.Max)} × {percent}", amounts.Fine - table.Max * share),
            { Kind: AdjustmentKind.Lighter } => ("从轻", $"减{Yuan(amounts.Fine)} × {percent}", amounts.Fine * (1 - share)),
            _ => ("减轻", $"减至{Least} × (1 - {percent}) = {Yuan(amounts.Adjusted)}", amounts.Adjusted),
        };
        var end =
            Same(free, amounts.Adjusted) ? ""
            : amounts.Adjusted == table.Min ? $"，以{Least}为限"
            : amounts.Adjusted == table.Max && !table.OpenEnded ? $"，以{Most}为限"
            : "，以基准规定的区间为限";
        return new(name, said + end, Change(amounts.Fine, amounts.Adjusted));
    }

    private static FineStep Rounded(FineRounding rule, Amounts amounts) =>
        new("取整", rule.InWords() + (rule.Of(amounts.Adjusted) == amounts.Final ? "" : "，但不超出适用的罚款幅度"), Change(amounts.Adjusted, amounts.Final));

    // The rows show fen, and their changes have to add up as they are shown.
    private static string Change(decimal from, decimal to) => Same(from, to) ? Unchanged : $"{(to > from ? "+" : "")}{Yuan(Fen(to) - Fen(from))}";

    private static bool Same(decimal one, decimal other) => Fen(one) == Fen(other);

    private static decimal Fen(decimal yuan) => Math.Round(yuan, 2, MidpointRounding.AwayFromZero);
}
