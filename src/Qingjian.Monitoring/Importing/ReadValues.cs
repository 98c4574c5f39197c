using Qingjian.Judgement.Limits;
using Qingjian.Monitoring.Ingestion.Gateway.ImportedHistory;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Contract.Imports;
using static Qingjian.Monitoring.Importing.SeriesColumns;
using PeriodKind = Qingjian.Monitoring.Contract.PeriodKind;

namespace Qingjian.Monitoring.Importing;

/// <summary>The values that a row gives for one factor.</summary>
/// <param name="Title">The title of the column of its measured value.</param>
/// <param name="OpenFlag">Its unknown flag, until the user has said what it means.</param>
internal sealed record ReadValue(string Code, string Title, ImportedValue Value, string? OpenFlag);

/// <summary>Reads the values of a row: of each factor the measured and the converted one, its amount, and the flag that holds for it.</summary>
internal sealed class ReadValues
{
    private const int Decimals = 9;

    private readonly IReadOnlyList<TemplateColumn> columns;
    private readonly ISourceRules rules;

    // By column of the template; the code is empty in a table with a row for each factor.
    private readonly (string Code, string Title, FactorPart Part)?[] places;

    public ReadValues(IReadOnlyList<TemplateColumn> columns, ISourceRules rules)
    {
        (this.columns, this.rules) = (columns, rules);
        var byTitle = (
            from factor in Factors(columns).Append(new("", Value))
            from part in Enum.GetValues<FactorPart>()
            select (Key: TitleOf(factor.Value, part), Place: ((string, string, FactorPart)?)(factor.Key, factor.Value, part))
        ).ToLookup(each => each.Key, each => each.Place);
        places =
        [
            .. columns.Select(column =>
                column.Title is Flag || column.Title == TitleOf(Value, FactorPart.ManualFlag) ? null : byTitle[column.Title].FirstOrDefault()
            ),
        ];
    }

    /// <summary>The row without the flags that stand in the cells of values, and those flags by column.</summary>
    public (ImportRow Row, Dictionary<int, string>? Flags) Split(ImportRow row)
    {
        var (cells, flags) = ((string[]?)null, (Dictionary<int, string>?)null);
        for (var at = 0; at < row.Cells.Count && at < places.Length; at++)
            if (places[at] is { Part: <= FactorPart.Total } && ImportFlags.Split(row.Cells[at]) is (var value, { Length: > 0 } flag))
                ((cells ??= [.. row.Cells])[at], (flags ??= [])[at]) = (value, flag);
        return (cells is null ? row : row with { Cells = cells }, flags);
    }

    /// <param name="row">As <see cref="Split"/> gave it.</param>
    /// <param name="inCells">The flags that it took out.</param>
    /// <param name="named">The factor of a row that holds only one factor; otherwise empty.</param>
    public List<ReadValue> Of(Cells cells, ImportRow row, Dictionary<int, string>? inCells, string named, OutletDuties duties, PeriodKind kind)
    {
        var filled = Enumerable
            .Range(0, Math.Min(row.Cells.Count, places.Length))
            .Where(at => places[at] is not null && (row.Cells[at].Length > 0 || inCells?.ContainsKey(at) == true));
        string[] ofRow = [cells.Text(TitleOf(Value, FactorPart.ManualFlag)), cells.Text(State), cells.Text(Flag)];
        var (values, shared) = (new List<ReadValue>(), SharedFlags(cells));
        var word = cells.Text(SeriesColumns.Factor);
        foreach (var same in filled.GroupBy(at => places[at]!.Value.Code))
        {
            var (code, title) = (same.Key.Length > 0 ? same.Key : named, places[same.First()]!.Value.Title);
            if (code.Length == 0 && cells.Text(SeriesColumns.Factor).Length == 0 && same.Any(at => cells.Text(columns[at].Title).Length > 0))
                cells.Fault(SeriesColumns.Factor, "请填写这个数值是哪个因子的。");
            if (code.Length == 0)
                continue;
            var (value, flags, manual) = (new ImportedValue(), new List<string>(), ofRow[0]);
            var unit = duties.Factors.FirstOrDefault(factor => factor.Code == code)?.Unit ?? rules.Factor(code)?.Unit ?? "";
            var beside = UnitBeside(cells, same.Key.Length == 0, unit);
            flags.AddRange(shared[title]);
            foreach (var at in same)
            {
                var (column, part) = (columns[at].Title, places[at]!.Value.Part);
                if (part is FactorPart.Flag)
                    flags.Add(cells.Text(column));
                manual = part is FactorPart.ManualFlag && cells.Text(column) is { Length: > 0 } set ? set : manual;
                value = part switch
                {
                    FactorPart.Value => value with { Value = Concentration(cells, column, code, unit, beside) },
                    FactorPart.Converted => value with { Converted = Concentration(cells, column, code, unit, beside) },
                    FactorPart.Total => value with { Total = Amount(cells, column, code, kind) },
                    FactorPart.Hours => value with { Hours = cells.Whole(column) },
                    _ => value,
                };
                if (inCells?.GetValueOrDefault(at) is { } inCell)
                    flags.Add(inCell);
            }
            if (
                value is { Value: not null, Converted: null }
                && IsConverted(code)
                && ((same.Key.Length == 0 && word.Contains("折算", StringComparison.Ordinal)) || AllConverted(cells))
            )
                value = value with { Value = null, Converted = value.Value };
            // Platforms write zero where they have no converted value.
            if (value is { Value: >= 1, Converted: 0 })
            {
                value = value with { Converted = null };
                cells.Stores(TitleOf(title, FactorPart.Converted), "没有折算值", "实测值不是0，折算值不可能是0。");
            }
            var (flag, open) = FlagOf(cells, manual, [.. flags, ofRow[1], ofRow[2]]);
            if (value == new ImportedValue() && flag is null && open is null)
            {
                if (same.Any(at => places[at]!.Value.Part <= FactorPart.Converted))
                    values.Add(new(code, title, value, null));
                continue;
            }
            if (rules.Factor(code)?.Medium is { } medium && medium != duties.Outlet.Medium && duties.Factors.All(factor => factor.Code != code))
                cells.Fault(title, $"{rules.Factor(code)!.Name}不是这种排放口的因子，请核对排放口{duties.Outlet.Code}是否选对。");
            if (values.Exists(other => other.Code == code))
                cells.Fault(title, "这一行两次写了同一个因子。");
            if (flag is not null && (inCells?.Keys.Intersect(same).Any() == true || (flags.Count > 0 && same.Key.Length > 0)))
                cells.Stores(title, $"{value.Value}（{ImportFlags.NameOf(flag)}）", byDefault: true);
            values.Add(new(code, title, value with { Flag = flag }, open));
        }
        return values;
    }

    private static bool AllConverted(Cells cells) =>
        cells.Text(Basis) == SeriesFacts.TitleSaysConverted
            ? cells.Doubt(Basis, SeriesFacts.TitleSaysConverted, ["实测值", "折算值"], "表头没有写各污染物的浓度是实测的还是折算的。") == "折算值"
            : cells.Choice(Basis, [("实测值", false), ("折算值", true)], false);

    // A unit stated for a whole row or sheet applies to its concentrations. The same heading may instead name the sender of the table.
    private static string UnitBeside(Cells cells, bool oneFactor, string own) =>
        (oneFactor, cells.Text(Unit)) switch
        {
            (true, "") => Amounts.UnitOf(cells.Text(SeriesColumns.Factor)),
            (true, var said) => said,
            (_, var said) => own.Contains("g/", StringComparison.Ordinal) && (said.Contains('/', StringComparison.Ordinal) || said is "ppm" or "ppb")
                ? said
                : "",
        };

    // The flags that also apply to factors other than the one they follow, by the title of each such factor.
    private ILookup<string, string> SharedFlags(Cells cells) =>
        (
            from said in cells.Text(Reach).Split('；', StringSplitOptions.RemoveEmptyEntries)
            let both = said.Split(SeriesFacts.Behind)
            where both.Length == 2 && columns.Any(column => column.Title == TitleOf(both[0], FactorPart.Flag))
            let flag = cells.Text(TitleOf(both[0], FactorPart.Flag))
            // While the flag is 正常, it does not matter which factors it applies to.
            where flag is not ("" or "N" or "正常")
            where cells.Doubt(Reach, said, [$"只管{both[0]}", $"也管{both[1]}"], "看不出这一列标记管几个因子。")?.StartsWith('也') == true
            from other in both[1].Split('、')
            select (other, flag)
        ).ToLookup(each => each.other, each => each.flag);

    // A manual flag takes precedence. Otherwise the first flag that is not 正常 counts, because an instrument can be working normally while its plant is stopped.
    private static (string? Flag, string? Open) FlagOf(Cells cells, string manual, List<string> others)
    {
        var said = (string?)null;
        foreach (var word in manual.Length > 0 ? [manual] : others.Where(word => word.Length > 0))
        {
            var flag = ImportFlags.Of(cells, word, out var open);
            if (open is not null || flag is not (null or "N"))
                return (flag, open);
            said ??= flag;
        }
        return (said, null);
    }

    private static decimal? Concentration(Cells cells, string title, string code, string unit, string beside)
    {
        // pH may be listed under the unit of neighbouring columns, and a tonne of waste water counts as a cubic metre.
        var value = cells.Measured(
            title,
            unit,
            (from, to) => to is "" or "无量纲" || (from, to) is ("℃", "degC") ? 1 : Units.Factor(from, to) ?? Amounts.Ratio(AsVolume(from, code), to),
            beside
        );
        if (!(value < 0) || !unit.Contains('/', StringComparison.Ordinal))
            return Short(value);
        // Systems write -99, -200 or -9999 where an instrument gave nothing.
        cells.Stores(title, "缺测", "负数不是浓度。");
        return null;
    }

    // An amount per hour is taken as the amount of that hour.
    private static decimal? Amount(Cells cells, string title, string code, PeriodKind kind)
    {
        var per =
            kind == PeriodKind.Hour ? "/h"
            : kind == PeriodKind.Day ? "/d"
            : "/min";
        var value = cells.Measured(title, code is WaterFlow or GasFlow ? "m3" : "kg", (from, to) =>
            Amounts.Ratio(AsVolume(from, code), to) ?? Amounts.Ratio(AsVolume(from, code), to + per)
        );
        return value < 0 ? null : Short(value);
    }

    private static string AsVolume(string unit, string code) =>
        code == WaterFlow && unit.Split('/') is ["t", .. var rest] ? string.Join('/', ["m3", .. rest]) : unit;

    // Rounds the long decimals that a unit conversion can produce.
    private static decimal? Short(decimal? value) =>
        value is { Scale: > Decimals } figure && Math.Abs(figure) > 0.001m ? decimal.Round(figure, Decimals) : value;
}
