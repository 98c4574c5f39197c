using Qingjian.Hj212;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Monitoring.Importing;

/// <summary>Which value of its factor a column holds.</summary>
internal enum FactorPart
{
    Value,
    Converted,
    Total,
    Hours,
    Flag,

    /// <summary>A flag set by a person, which takes precedence over the flag of the instrument.</summary>
    ManualFlag,
}

/// <summary>The columns of 监测数据: a row for each period with columns for each factor, or a row for each factor of a period.</summary>
internal static class SeriesColumns
{
    public const string At = "监测时间",
        TimeOfDay = "时刻",
        Kind = "数据类型",
        Flag = "数据标记",
        Factor = "监测因子",
        Value = "监测值",
        Unit = "单位",
        Day = "报表日期",
        TimeMeaning = "时刻的含义",
        State = "工况标记",
        Until = "结束时间",
        Basis = "浓度的含义",
        MidnightCrossing = "跨日的读法",
        FlagScope = "标记的范围",
        Start = "时段开始",
        End = "时段结束",
        Minutes = "分钟值",
        WaterFlow = "w00000",
        GasFlow = "a00000";

    // What a platform exports for any outlet, whether the bureau has registered it or not.
    private static readonly string[] UsualFactorCodes =
    [
        .. "w01018 w21003 w21011 w21001 w01001 w01010 w01012 w00000 a34013 a21026 a21002 a21005 a21024 a24088 a19001 a01011 a01012 a01013 a01014 a00000".Split(
            ' '
        ),
    ];

    /// <param name="registered">Codes of the factors of the caller's outlets, the commonest first.</param>
    public static List<TemplateColumn> BuildColumns(IReadOnlyList<string> registered, ISourceRules rules)
    {
        var codes = registered.Union(UsualFactorCodes).ToList();
        var names = codes.ToLookup(code => rules.FindFactor(code)?.Name ?? code);
        // Some substances are factors of water and of air.
        var factors = names.SelectMany(same => same.Select(code => (Code: code, Title: same.Count() > 1 ? $"{same.Key} {code}" : same.Key))).ToDictionary();
        return
        [
            new(Owners.EnterpriseTitle, "已登记企业的统一社会信用代码或全称。", Required: true, Width: 32)
            {
                Also = [.. Owners.EnterpriseHeadings, "企业", "排放源名称", "排污单位", "排污单位名称", "固定污染源名称"],
            },
            new(Owners.OutletTitle, "已登记的排放口，编号或名称。", Required: true, Example: "DA001", Width: 16)
            {
                Also =
                [
                    .. Owners.OutletHeadings,
                    "监控点",
                    "监控点名称",
                    "监测点",
                    "监测点名称",
                    "排口名称",
                    "排放源编号",
                    "固定污染源编号",
                    "站点",
                    "站点名称",
                ],
                Asked = true,
            },
            new(At, "时段开始的时刻；日值只写日期。", Required: true, Example: "2025-03-01 13:00", Width: 18),
            new(TimeOfDay, "日期和时刻分成两列的表使用，如0、13:00。", Width: 10),
            new(Kind, "不填时，有整点时刻的是小时值，只有日期的是日值。", Choices: ["小时值", "日值", Minutes], Width: 10) { Also = ["类型", "均值类型"] },
            new(Flag, "该行各数值的标记；不填默认为正常。", Choices: [.. ImportFlags.Names], Width: 10),
            new(Factor, "每个因子一行的表填写，名称或HJ 212编码；每个因子一列的无需填写。", Width: 12)
            {
                Also = ["因子", "污染物", "监测项目", "项目", "因子名称", "污染物名称", "因子编码"],
            },
            new(Value, "监测因子一列所写因子的数值。", Width: 10) { Measured = true },
            new(Unit, "监测值的单位；不填时按该排放口因子的单位。", Width: 10) { Also = ["计量单位", "浓度单位"] },
            .. codes.Select(code => new TemplateColumn(factors[code], "实测值；不带单位时按该排放口因子的单位；缺测留空。", Width: 14)
            {
                Also = [code, .. rules.ListOtherNames(code)],
                Measured = true,
                Rare = !registered.Contains(code),
            }),
            new(Day, "各行仅有时刻的表使用，如2025-03-01。") { Also = ["日期", "监测日期", "数据日期", "监测时间", "时间", "监测月份"], Rare = true },
            new(TimeMeaning, "1点到24点的表写的是时段结束；不填时按时段开始。", Choices: [Start, End]) { Rare = true },
            new(State, "生产设施的工况，如停运；对该行各数值都有效。") { Rare = true },
            new(Until, "时段结束的时刻；有该列时据此核对时段的长短。") { Rare = true },
            new(Basis, "表头未注明的浓度是实测值还是折算值；不填默认为实测值。", Choices: ["实测值", "折算值"]) { Rare = true },
            new(MidnightCrossing, "仅有时刻且跨过0点的表使用，由程序填写。") { Rare = true },
            new(FlagScope, "多个因子共用一列标记的表使用，由程序填写。") { Rare = true },
            .. new[] { FactorPart.Converted, FactorPart.Total, FactorPart.Hours, FactorPart.ManualFlag }.Select(part => BuildColumn(Value, part)),
            .. from code in codes from part in PartsOf(code) select BuildColumn(factors[code], part),
        ];
    }

    /// <summary>The title of the column that holds the given part of a factor.</summary>
    /// <param name="title">Title of the factor's measured value; <see cref="Value"/> in a table with a row for each factor.</param>
    public static string TitleOf(string title, FactorPart part) =>
        part switch
        {
            FactorPart.Value => title,
            FactorPart.Flag when title == Value => Flag,
            _ => (title == Value ? "" : title) + Suffixes[(int)part],
        };

    /// <summary>The inverse of TitleOf: the title of the factor's measured value, and the part that the column holds. Null for a column that belongs to no
    /// factor.</summary>
    public static (string Factor, FactorPart Part)? FactorOf(string column)
    {
        if (
            column
            is Owners.EnterpriseTitle
                or Owners.OutletTitle
                or At
                or TimeOfDay
                or Kind
                or Flag
                or Factor
                or Value
                or Unit
                or Day
                or TimeMeaning
                or State
                or Until
                or Basis
        )
            return null;
        var at = Array.FindLastIndex(Suffixes, suffix => column.EndsWith(suffix, StringComparison.Ordinal));
        return column.Length > Suffixes[at].Length ? (column[..^Suffixes[at].Length], (FactorPart)at) : null;
    }

    /// <summary>The measured values of all factors: title by code.</summary>
    public static Dictionary<string, string> TitlesByCode(IReadOnlyList<TemplateColumn> columns) =>
        columns.Where(column => column is { Measured: true, Also.Count: > 0 }).ToDictionary(column => column.Also[0], column => column.Title);

    private static readonly string[] Suffixes = ["", "折算", "排放量", "有效小时数", "标记", "人工标记"];

    private static readonly string[] Hints =
    [
        "",
        "按基准氧含量折算后的浓度；限值要求折算的，据此判定。",
        "该时段的排放量；不带单位时污染物按kg，流量按m³。",
        "计算日均值所用的有效小时数。",
        "仅适用于该因子的标记。",
        "人工标记，优先于自动标记。",
    ];

    private static TemplateColumn BuildColumn(string title, FactorPart part) =>
        new(TitleOf(title, part), Hints[(int)part]) { Measured = part is FactorPart.Converted or FactorPart.Total, Rare = true };

    /// <summary>Only pollutants of gas are converted.</summary>
    public static bool IsConverted(string code) => HasAmount(code) && code != GasFlow && !code.StartsWith('w');

    // Temperature, oxygen and the like have no emitted amount.
    private static bool HasAmount(string code) => Pollutants.Find(code) is not { Unit: "" or "%" or "degC" or "kPa" or "m/s" };

    private static IEnumerable<FactorPart> PartsOf(string code)
    {
        if (IsConverted(code))
            yield return FactorPart.Converted;
        if (HasAmount(code))
            yield return FactorPart.Total;
        yield return FactorPart.Hours;
        yield return FactorPart.Flag;
        yield return FactorPart.ManualFlag;
    }
}
