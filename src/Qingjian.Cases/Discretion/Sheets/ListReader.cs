using System.Text.Json.Nodes;

namespace Qingjian.Cases.Discretion.Sheets;

/// <summary>Reads a province's list of slight violations (不予处罚目录): a row for each act, with the duty and the numbered conditions.</summary>
internal static partial class ListReader
{
    private const int MaxConditions = 12,
        LongestText = 2_000;

    private const string DefaultProof = "现场检查笔录、询问笔录、整改和复查材料";

    [GeneratedRegex("(?:^|(?<=[：:；;。]))(?:[（(][0-9一二三四五六七八九十]{1,2}[）)]|[0-9]{1,2}[.、](?![0-9]))")]
    private static partial Regex NumberingPattern { get; }

    [GeneratedRegex("^(?:违法行为)?持续时间不超过(?<days>[0-9]{1,3})[日天]$")]
    private static partial Regex DurationPattern { get; }

    [GeneratedRegex("(?<least>[1-9][0-9]?)%?[-~—至](?<most>[1-9][0-9]?)%")]
    private static partial Regex ReductionPattern { get; }

    [GeneratedRegex("(?:^|。)(?:[一二三四五六七八九十]+、|[0-9]+[.、])?(?<sentence>[^。]*不适用[^。]*)")]
    private static partial Regex ExclusionPattern { get; }

    private sealed record Columns(string Heading, int Number, int Act, int Duty, int Conditions)
    {
        public static Columns? Of(SheetLine line) =>
            (line.FindColumn("情节", "情形", "适用条件"), line.FindColumn("序号")) is (>= 0 and var conditions, >= 0 and var number)
            && line.Cells.ToList().FindIndex(cell => cell is "违法行为" or "事项" or "事项名称") is >= 0 and var act
                ? new(line.Cell(conditions), number, act, line.FindColumn("违反条款", "违反依据", "违法依据"), conditions)
                : null;
    }

    /// <summary>Whether a worksheet has the headings of a list.</summary>
    public static bool IsList(SheetTable sheet) => SheetLine.Of(sheet).Any(line => Columns.Of(line) is not null);

    public static List<ReadSheet> Read(IEnumerable<SheetTable> sheets)
    {
        var (rows, remark) = (new List<(Columns Columns, List<SheetLine> Lines)>(), new List<string>());
        foreach (var sheet in sheets)
        {
            var (columns, inRemark) = ((Columns?)null, false);
            foreach (var line in SheetLine.Of(sheet))
                if (Columns.Of(line) is { } headings)
                    (columns, inRemark) = (headings, false);
                else if (columns is null)
                    continue;
                else if (inRemark |= line.First.StartsWith("备注", StringComparison.Ordinal))
                    remark.AddRange(line.Cells.Where(cell => cell.TrimEnd('：', ':') is not ("" or "备注")));
                // A row continued after a page break or under a merged cell has no number of its own.
                else if (rows.Count > 0 && line.Cell(columns.Number) is var number && (number == "" || number == rows[^1].Lines[0].Cell(columns.Number)))
                    rows[^1].Lines.Add(line);
                else
                    rows.Add((columns, [line]));
        }
        return rows.ConvertAll(row => ReadItem(row.Columns, row.Lines, string.Concat(remark.Distinct())));
    }

    private static ReadSheet ReadItem(Columns columns, List<SheetLine> lines, string remark)
    {
        var (number, conditionsText, duty) = (JoinColumn(columns.Number), JoinColumn(columns.Conditions), JoinColumn(columns.Duty));
        var sheetItem = new ReadSheet(number.Length > 0 ? $"第{number}项" : "", JoinColumn(columns.Act))
        {
            IsItem = true,
            Duty = SheetFigures.ParseCitations(duty),
        };
        var parts = NumberingPattern.Split(conditionsText).Select(part => part.Trim('；', ';', '。', '，')).ToList();
        var conditions = parts.Skip(parts.Count > 1 ? 1 : 0).Where(part => part.Length > 0).ToList();
        var effects = ParseEffects(parts[0]) ?? ParseEffects(columns.Heading);
        var fault =
            number.Length is 0 or > 4 || sheetItem.Name.Length is 0 or > 200 ? "请填写序号和违法行为（200字以内）。"
            : conditions.Count is 0 or > MaxConditions || conditionsText.Length > LongestText ? $"请填写1至{MaxConditions}项条件，以（1）（2）编号。"
            : parts.Count > 1 && parts[0].Contains("之一", StringComparison.Ordinal) ? "如满足其中一个条件即可，请每种情形各写一行。"
            : effects is null ? "无法判断符合条件后的处理方式，请说明不予处罚、可以不予处罚、从轻、减轻或不予行政强制。"
            : sheetItem.Duty.Count == 0 && duty != "全部" ? "“违反条款”中未读取到条款，请填写为《法规名称》第×条；适用于各种违法行为的填“全部”。"
            : null;
        if (fault is not null)
            return sheetItem with { Faults = [$"{lines[0].Place}：{fault}"] };
        // What the remark below the list excludes is a further condition of every item.
        conditions.AddRange(ExclusionPattern.Matches(remark).Select(each => $"不属于“{each.Groups["sentence"].Value}”所指的情形"));
        var item = new JsonObject
        {
            ["name_zh"] = sheetItem.Name,
            ["effects"] = new JsonArray([.. effects!.Select(each => JsonValue.Create(each))]),
            ["conditions"] = new JsonArray([.. conditions.Select(BuildCondition)]),
            ["lowers_percent"] =
                effects is ["lighter"] && ReductionPattern.Match(SheetFigures.NormaliseCell(parts[0])) is { Success: true } cut
                    ? new JsonObject { ["least"] = ReadInteger(cut, "least"), ["most"] = ReadInteger(cut, "most") }
                    : null,
        };
        return sheetItem with
        {
            Body = new() { ["note"] = remark.Length > 0 ? $"原表备注：{remark}" : null, ["items"] = new JsonArray(item) },
        };

        string JoinColumn(int column) => string.Concat(lines.Select(line => line.Cell(column)).Distinct());
    }

    private static string[]? ParseEffects(string words)
    {
        if (Has("不予") || Has("免予") || Has("不罚"))
            return
            [
                Has("强制") ? "no_coercion"
                : Has("可以") || Has("可不予") ? "may"
                : "shall",
            ];
        return (Has("从轻") || Has("降低"), Has("减轻")) switch
        {
            (true, true) => ["lighter", "mitigated"],
            (true, false) => ["lighter"],
            (false, true) => ["mitigated"],
            _ => null,
        };

        bool Has(string word) => words.Contains(word, StringComparison.Ordinal);
    }

    // Only the duration is answered from the case file, because each province has its own definition of a first or a similar violation.
    private static JsonObject BuildCondition(string text, int at)
    {
        var condition = new JsonObject
        {
            ["id"] = $"c{at + 1}",
            ["text_zh"] = text,
            ["proof_zh"] = DefaultProof,
        };
        if (DurationPattern.Match(text) is { Success: true } lasting)
            (condition["known_fact"], condition["holds_up_to"]) = ("days", ReadInteger(lasting, "days"));
        return condition;
    }

    private static int ReadInteger(Match match, string group) => int.Parse(match.Groups[group].ValueSpan, CultureInfo.InvariantCulture);
}
