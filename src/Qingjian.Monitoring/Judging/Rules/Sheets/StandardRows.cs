using System.Text.Json.Nodes;
using Qingjian.Monitoring.Contract;
using Qingjian.Registry.Contract;
using Qingjian.Registry.Contract.Imports;
using Sheet = Qingjian.Monitoring.Judging.Rules.Sheets.StandardSheet;

namespace Qingjian.Monitoring.Judging.Rules.Sheets;

/// <summary>The limits of one standard as they are read from a sheet.</summary>
internal sealed class StandardRows : IRuleRows
{
    private readonly JsonObject body;
    private readonly bool amends;
    private readonly JsonArray categories = [];
    private readonly ISourceRules factors;
    private readonly FactorWords words;
    private readonly Dictionary<(string Category, string Code, string Period), string> placesByKey = [];
    private (string Category, Medium Medium) rowAbove = ("", 0);

    /// <param name="shipped">The texts of this standard's shipped files, which the rows amend; the first is the standard itself.</param>
    public StandardRows(string id, DateOnly from, DateOnly? existing, DateOnly? until, IReadOnlyList<string> shipped, ISourceRules factors, FactorWords words)
    {
        (this.factors, this.words, amends) = (factors, words, shipped.Count > 0);
        var files = shipped.Select(text => JsonNode.Parse(text)!).ToList();
        foreach (var category in files.SelectMany(file => file["categories"]!.AsArray()))
            categories.Add(category!.DeepClone());
        var shippedExistingDate = files.Count > 0 ? DateOnly.Parse((string)files[0]["in_force_existing"]!, CultureInfo.InvariantCulture) : from;
        body = new()
        {
            ["in_force_until"] = JsonValue.Create(until),
            ["authority"] =
                files.Count > 0 ? (string?)files[0]["authority"]
                : id.StartsWith("GB", StringComparison.Ordinal) ? "national"
                : "local",
            ["in_force_new"] = JsonValue.Create(from),
            ["in_force_existing"] = JsonValue.Create(existing ?? (shippedExistingDate > from ? shippedExistingDate : from)),
            ["categories"] = categories,
        };
    }

    public JsonObject Body() => body;

    public void Add(Cells cells, ImportRow row)
    {
        var category = FindOrAddCategory(cells);
        foreach (var column in new[] { Sheet.Factor, Sheet.Period, Sheet.Limit }.Where(column => cells.Text(column).Length == 0))
            cells.AddFault(column, column == Sheet.Limit ? "请填写限值；原文未规定限值的，删去该行。" : $"请填写{column}。");
        var period = cells.Choice(Sheet.Period, Sheet.Periods, "");
        if (category is null || period == "" || cells.Text(Sheet.Factor).Length == 0 || cells.Text(Sheet.Limit).Length == 0)
            return;
        var line = period is null ? ReadReferenceLimit(cells) : ReadJudgedLimit(cells, period);
        if (line is null)
            return;
        foreach (var (field, column) in new[] { ("clause", Sheet.Clause), ("remark", Sheet.Remark) })
            if (cells.ReadLine(column) is { Length: > 0 } text)
                line[field] = text;
        if (period is null)
            (category["for_reading"] ??= new JsonArray()).AsArray().Add(line);
        else
            AddOrReplaceLimit(line, category["limits"]!.AsArray(), cells, row);
    }

    private JsonNode? FindOrAddCategory(Cells cells)
    {
        var typed = cells.ReadLine(Sheet.Category, 60);
        var (name, medium) = rowAbove = (typed.Length > 0 ? typed : rowAbove.Category, cells.Choice(Sheet.Medium, Cells.Media, rowAbove.Medium));
        if (name.Length == 0)
            cells.AddFault(Sheet.Category, "请填写类别；如原文不分类，可以填“全部”。");
        if (medium == 0 && cells.Text(Sheet.Medium).Length == 0)
            cells.AddFault(Sheet.Medium, "请填写介质。");
        if (name.Length == 0 || medium == 0)
            return null;
        var word = medium == Medium.Water ? "water" : "air";
        if (categories.FirstOrDefault(each => UserInput.NameKey((string)each!["category"]!) == UserInput.NameKey(name)) is not { } category)
        {
            category = new JsonObject
            {
                ["category"] = name,
                ["medium"] = word,
                ["units"] = "any",
                ["limits"] = new JsonArray(),
            };
            categories.Add(category);
            if (amends)
                cells.Note(Sheet.Category, "这是新的类别，只对以后登记为这一类的排放口有效。");
        }
        else if ((string?)category["medium"] != word)
            cells.AddFault(Sheet.Medium, $"“{name}”已经是另一种介质的类别，废水和废气的类别请用不同的名称。");
        rowAbove.Category = (string)category["category"]!;
        return category;
    }

    private static JsonObject ReadReferenceLimit(Cells cells) =>
        new()
        {
            ["name"] = cells.ReadLine(Sheet.Factor, 60),
            ["limit"] = cells.ReadLine(Sheet.Limit, 60),
            ["unit"] = cells.ReadLine(Sheet.Unit, 20),
        };

    private JsonObject? ReadJudgedLimit(Cells cells, string period)
    {
        const string referenceHint = "不能用自动监测数据判定的项目，请把均值选为“只供查阅”。";
        if (!words.Code(cells.Text(Sheet.Factor), rowAbove.Medium).Try(out var code, out var why) || factors.FindFactor(code) is not { } factor)
        {
            cells.AddFault(Sheet.Factor, (why?.Message ?? "未找到该编码的因子。") + referenceHint);
            return null;
        }
        if (factor.Medium != rowAbove.Medium)
            cells.AddFault(Sheet.Factor, $"{factor.Name}不是{(rowAbove.Medium == Medium.Water ? "废水" : "废气")}因子，请核对介质。{referenceHint}");
        else
            cells.ReportMatch(Sheet.Factor, factor.Name);
        if (ReadLimit(cells, Sheet.Limit) is not var (limit, unitSuffix))
            return null;
        var unit = UnitText.Normalise(cells.Optional(Sheet.Unit) ?? unitSuffix);
        if (unitSuffix.Length > 0 && UnitText.Normalise(unitSuffix) != unit)
            cells.AddFault(Sheet.Unit, $"单位是{UnitText.Format(unit)}，但限值中注明的是{unitSuffix}，请核对。");
        else if (!factors.AreComparable(unit, factor.Unit))
            cells.AddFault(
                Sheet.Unit,
                unit.Length == 0 ? "请填写单位。" : $"{UnitText.Format(unit)}不能换算为{factor.Name}的单位{UnitText.Format(factor.Unit)}。{referenceHint}"
            );
        var line = new JsonObject
        {
            ["pollutant"] = code,
            ["period"] = period,
            ["limit"] = limit,
            ["unit"] = unit,
        };
        var oxygen = cells.Percent(Sheet.Oxygen, 1);
        if (oxygen is not null && (rowAbove.Medium != Medium.Air || oxygen is < 0 or >= 21))
            cells.AddFault(Sheet.Oxygen, "基准氧含量只用于废气，并且小于21%。");
        if (oxygen is not null)
            line["reference_oxygen"] = FormatNumber(oxygen.Value);
        else if (rowAbove.Medium == Medium.Air)
            line["measured"] = true;
        if (ReadLimit(cells, Sheet.Cold) is var (cold, _))
        {
            if (rowAbove.Medium != Medium.Water)
                cells.AddFault(Sheet.Cold, "只有废水的限值随水温变化。");
            line["alternatives"] = new JsonArray(
                new JsonObject
                {
                    ["when"] = "water_temperature_at_most",
                    ["celsius"] = "12",
                    ["limit"] = cold,
                    ["text"] = "水温不高于12℃",
                }
            );
        }
        return line;
    }

    // The figure keeps its trailing zeros, as the table prints it: 1.0 stays 1.0.
    private static (string Limit, string Unit)? ReadLimit(Cells cells, string column)
    {
        if (cells.Text(column).Contains("不得检出", StringComparison.Ordinal))
            cells.AddFault(column, "“不得检出”不能自动判定，请将均值选为“只供查阅”。");
        else if (cells.Bounds(column) is not { } bounds)
            return null;
        else if (bounds is { Upper: { } upper and > 0, Lower: null or >= 0 } && !(bounds.Lower > upper))
            return (bounds.Lower is { } lower ? $"{FormatNumber(lower)}-{FormatNumber(upper)}" : FormatNumber(upper), bounds.Unit);
        else
            cells.AddFault(column, "限值应当是大于0的上限，或6～9这样从小到大的范围。");
        return null;
    }

    private void AddOrReplaceLimit(JsonObject line, JsonArray limits, Cells cells, ImportRow row)
    {
        var key = (rowAbove.Category, Code: (string)line["pollutant"]!, Period: (string)line["period"]!);
        if (!placesByKey.TryAdd(key, row.DescribePlace()))
            cells.AddFault(Sheet.Factor, $"与{placesByKey[key]}的类别、因子和均值都相同。如适用条件不同，请分成两个类别。");
        else if (limits.FirstOrDefault(each => (string?)each!["pollutant"] == key.Code && (string?)each["period"] == key.Period) is { } shipped)
        {
            var lostTermsNote = (shipped["alternatives"] ?? shipped["only_with_trait"]) is null ? "" : "，它原有的例外和适用条件不再保留";
            cells.Note(Sheet.Limit, $"替换随程序发布的限值{shipped["limit"]}{lostTermsNote}。");
            if (shipped["reference_oxygen"] is { } oxygen && line["reference_oxygen"] is null)
                cells.AddFault(Sheet.Oxygen, $"原来的限值按基准氧含量{oxygen}%折算，请填写基准氧含量。");
            limits[limits.IndexOf(shipped)] = line;
        }
        else
            limits.Add(line);
    }

    private static string FormatNumber(decimal number) => number.ToString(CultureInfo.InvariantCulture);
}
