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
            from factor in TitlesByCode(columns).Append(new("", Value))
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
    public (ImportRow Row, Dictionary<int, string>? Flags) SplitOffFlags(ImportRow row)
    {
        var (cells, flags) = ((string[]?)null, (Dictionary<int, string>?)null);
        for (var at = 0; at < row.Cells.Count && at < places.Length; at++)
            if (places[at] is { Part: <= FactorPart.Total } && ImportFlags.Split(row.Cells[at]) is (var value, { Length: > 0 } flag))
                ((cells ??= [.. row.Cells])[at], (flags ??= [])[at]) = (value, flag);
        return (cells is null ? row : row with { Cells = cells }, flags);
    }

    /// <param name="row">As <see cref="SplitOffFlags"/> gave it.</param>
    /// <param name="inCells">The flags that it took out.</param>
    /// <param name="namedFactor">The factor of a row that holds only one factor; otherwise empty.</param>
    public List<ReadValue> ReadRow(Cells cells, ImportRow row, Dictionary<int, string>? inCells, string namedFactor, OutletDuties duties, PeriodKind kind)
    {
        var filled = Enumerable
            .Range(0, Math.Min(row.Cells.Count, places.Length))
            .Where(at => places[at] is not null && (row.Cells[at].Length > 0 || inCells?.ContainsKey(at) == true));
        string[] rowFlags = [cells.Text(TitleOf(Value, FactorPart.ManualFlag)), cells.Text(State), cells.Text(Flag)];
        var (values, shared) = (new List<ReadValue>(), FindSharedFlags(cells));
        var word = cells.Text(SeriesColumns.Factor);
        foreach (var same in filled.GroupBy(at => places[at]!.Value.Code))
        {
            var (code, title) = (same.Key.Length > 0 ? same.Key : namedFactor, places[same.First()]!.Value.Title);
            if (code.Length == 0 && cells.Text(SeriesColumns.Factor).Length == 0 && same.Any(at => cells.Text(columns[at].Title).Length > 0))
                cells.AddFault(SeriesColumns.Factor, "请填写该数值对应的因子。");
            if (code.Length == 0)
                continue;
            var (value, flags, manual) = (new ImportedValue(), new List<string>(), rowFlags[0]);
            var unit = duties.Factors.FirstOrDefault(factor => factor.Code == code)?.Unit ?? rules.FindFactor(code)?.Unit ?? "";
            var statedUnit = FindStatedUnit(cells, same.Key.Length == 0, unit);
            flags.AddRange(shared[title]);
            foreach (var at in same)
            {
                var (column, part) = (columns[at].Title, places[at]!.Value.Part);
                if (part is FactorPart.Flag)
                    flags.Add(cells.Text(column));
                manual = part is FactorPart.ManualFlag && cells.Text(column) is { Length: > 0 } set ? set : manual;
                value = part switch
                {
                    FactorPart.Value => value with { Value = ReadConcentration(cells, column, code, unit, statedUnit) },
                    FactorPart.Converted => value with { Converted = ReadConcentration(cells, column, code, unit, statedUnit) },
                    FactorPart.Total => value with { Total = ReadAmount(cells, column, code, kind) },
                    FactorPart.Hours => value with { Hours = cells.ReadInteger(column) },
                    _ => value,
                };
                if (inCells?.GetValueOrDefault(at) is { } inCell)
                    flags.Add(inCell);
            }
            if (
                value is { Value: not null, Converted: null }
                && IsConverted(code)
                && ((same.Key.Length == 0 && word.Contains("折算", StringComparison.Ordinal)) || AreAllConverted(cells))
            )
                value = value with { Value = null, Converted = value.Value };
            // Platforms write zero where they have no converted value.
            if (value is { Value: >= 1, Converted: 0 })
            {
                value = value with { Converted = null };
                cells.ReportStored(TitleOf(title, FactorPart.Converted), "没有折算值", "实测值不为0时，折算值不能为0。");
            }
            var (flag, unknownFlag) = ResolveFlag(cells, manual, [.. flags, rowFlags[1], rowFlags[2]]);
            if (value == new ImportedValue() && flag is null && unknownFlag is null)
            {
                if (same.Any(at => places[at]!.Value.Part <= FactorPart.Converted))
                    values.Add(new(code, title, value, OpenFlag: null));
                continue;
            }
            if (rules.FindFactor(code)?.Medium is { } medium && medium != duties.Outlet.Medium && duties.Factors.All(factor => factor.Code != code))
                cells.AddFault(title, $"{rules.FindFactor(code)!.Name}不是该排放口的因子，请核对排放口{duties.Outlet.Code}是否选对。");
            if (values.Exists(other => other.Code == code))
                cells.AddFault(title, "该行的因子重复。");
            if (flag is not null && (inCells?.Keys.Intersect(same).Any() == true || (flags.Count > 0 && same.Key.Length > 0)))
                cells.ReportStored(title, $"{value.Value}（{ImportFlags.NameOf(flag)}）", byDefault: true);
            values.Add(new(code, title, value with { Flag = flag }, unknownFlag));
        }
        return values;
    }

    private static bool AreAllConverted(Cells cells) =>
        cells.Text(Basis) == SeriesFacts.TitleSaysConverted
            ? cells.AskMeaning(Basis, SeriesFacts.TitleSaysConverted, ["实测值", "折算值"], "表头未注明各污染物的浓度是实测值还是折算值。") == "折算值"
            : cells.Choice(Basis, [("实测值", false), ("折算值", true)], false);

    // A unit stated for a whole row or sheet applies to its concentrations. The same heading may instead name the sender of the table.
    private static string FindStatedUnit(Cells cells, bool oneFactor, string factorUnit) =>
        (oneFactor, cells.Text(Unit)) switch
        {
            (true, "") => Amounts.ExtractUnit(cells.Text(SeriesColumns.Factor)),
            (true, var unitText) => unitText,
            (_, var unitText) => factorUnit.Contains("g/", StringComparison.Ordinal)
            && (unitText.Contains('/', StringComparison.Ordinal) || unitText is "ppm" or "ppb")
                ? unitText
                : "",
        };

    // The flags that also apply to factors other than the one they follow, by the title of each such factor.
    private ILookup<string, string> FindSharedFlags(Cells cells) =>
        (
            from scopeText in cells.Text(FlagScope).Split('；', StringSplitOptions.RemoveEmptyEntries)
            let both = scopeText.Split(SeriesFacts.SharedFlagSeparator)
            where both.Length == 2 && columns.Any(column => column.Title == TitleOf(both[0], FactorPart.Flag))
            let flag = cells.Text(TitleOf(both[0], FactorPart.Flag))
            // While the flag is 正常, it does not matter which factors it applies to.
            where flag is not ("" or "N" or "正常")
            where cells.AskMeaning(FlagScope, scopeText, [$"只管{both[0]}", $"也管{both[1]}"], "无法判断该列标记对应哪些因子。")?.StartsWith('也') == true
            from other in both[1].Split('、')
            select (other, flag)
        ).ToLookup(each => each.other, each => each.flag);

    // A manual flag takes precedence. Otherwise the first flag that is not 正常 counts, because an instrument can be working normally while its plant is stopped.
    private static (string? Flag, string? Open) ResolveFlag(Cells cells, string manual, List<string> others)
    {
        var normalFlag = (string?)null;
        foreach (var word in manual.Length > 0 ? [manual] : others.Where(word => word.Length > 0))
        {
            var flag = ImportFlags.ParseFlag(cells, word, out var unknownFlag);
            if (unknownFlag is not null || flag is not (null or "N"))
                return (flag, unknownFlag);
            normalFlag ??= flag;
        }
        return (normalFlag, null);
    }

    private static decimal? ReadConcentration(Cells cells, string title, string code, string unit, string statedUnit)
    {
        // pH may be listed under the unit of neighbouring columns, and a tonne of waste water counts as a cubic metre.
        var value = cells.ReadMeasured(
            title,
            unit,
            (from, to) => to is "" or "无量纲" || (from, to) is ("℃", "degC") ? 1 : Units.FindRatio(from, to) ?? Amounts.Ratio(AsVolume(from, code), to),
            statedUnit
        );
        if (!(value < 0) || !unit.Contains('/', StringComparison.Ordinal))
            return LimitDecimals(value);
        // Systems write -99, -200 or -9999 where an instrument gave nothing.
        cells.ReportStored(title, "缺测", "浓度不能为负数。");
        return null;
    }

    // An amount per hour is taken as the amount of that hour.
    private static decimal? ReadAmount(Cells cells, string title, string code, PeriodKind kind)
    {
        var per =
            kind == PeriodKind.Hour ? "/h"
            : kind == PeriodKind.Day ? "/d"
            : "/min";
        var value = cells.ReadMeasured(title, code is WaterFlow or GasFlow ? "m3" : "kg", (from, to) =>
            Amounts.Ratio(AsVolume(from, code), to) ?? Amounts.Ratio(AsVolume(from, code), to + per)
        );
        return value < 0 ? null : LimitDecimals(value);
    }

    private static string AsVolume(string unit, string code) =>
        code == WaterFlow && unit.Split('/') is ["t", .. var rest] ? string.Join('/', ["m3", .. rest]) : unit;

    // Rounds the long decimals that a unit conversion can produce.
    private static decimal? LimitDecimals(decimal? value) =>
        value is { Scale: > Decimals } figure && Math.Abs(figure) > 0.001m ? decimal.Round(figure, Decimals) : value;
}
