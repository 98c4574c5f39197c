using System.Text.Json.Nodes;
using Qingjian.Judgement.Causes;
using Qingjian.Judgement.Discretion;
using static Qingjian.Cases.Discretion.Tables.TableWords;

namespace Qingjian.Cases.Discretion.Tables;

/// <summary>
/// Reads the workbook of a discretion table into the text of a law file. Its three parts are found by their headings, on one sheet or on several.
/// Every fault is named with its row.
/// </summary>
internal sealed partial class TableReader
{
    private const int MaxFactors = 20,
        MaxGrades = 12,
        FewestVectors = 2,
        MaxVectors = 200,
        LongestText = 300,
        MaxFaults = 50;

    private const decimal MaxYuan = 10_000_000_000;

    private readonly Dictionary<string, Line> heads = [];
    private readonly List<Line> grades = [],
        vectors = [];
    private readonly List<(string Place, string What)> faults = [];

    /// <summary>One row with its cells by heading.</summary>
    private sealed record Line(string Place, IReadOnlyDictionary<string, string> Cells);

    [GeneratedRegex("^[A-Z][0-9]{1,2}$")]
    private static partial Regex IdPattern { get; }

    [GeneratedRegex("(?<id>[A-Z][0-9]{1,2})[=:](?:第?(?<grade>[0-9]{1,2})档?|不涉及)[;,、]?")]
    private static partial Regex ChoicePattern { get; }

    [GeneratedRegex("[VL][0-9]{3}")]
    private static partial Regex CausePattern { get; }

    /// <param name="content">xlsx, xls or csv.</param>
    /// <param name="id">The id to give the table.</param>
    /// <param name="catalogue">The catalogue against which cause codes are checked.</param>
    public static Outcome<string> Read(Stream content, string id, CauseCatalogue catalogue)
    {
        if (!SheetReader.ReadAll(content).Try(out var sheets, out var why))
            return why;
        var reader = new TableReader();
        foreach (var sheet in sheets)
            reader.ClassifyRows(sheet);
        if (reader.heads.Count == 0)
            return Refusal.Of("table-unreadable", "文件中没有“名称”“发布机关”“模型”等项目，不是裁量表。请下载模板填写后再上传。");
        var text = reader.BuildLawJson(id, catalogue).ToJsonString(StoredJson.Options);
        if (reader.faults.Count > 0)
            return reader.Refuse("table-faults", $"裁量表有{reader.faults.Count}处需改正，未导入。");
        if (!OwnTable.Read(text).Try(out var table, out why))
            return why;
        if (TableTrial.FindFlaw(table) is { } flaw)
            return Refusal.Of("table-flaw", flaw);
        // A factor that may not apply needs its own test vector, because its position in a formula matters: as a multiplier it would turn the other factors to
        // zero.
        var skippedFactors = table
            .Vectors.SelectMany(vector => vector.Choices)
            .Where(each => each.Value == DiscretionFactor.NotApplicable)
            .Select(each => each.Key);
        if (
            table.Formula is not null
            && table.Factors.FirstOrDefault(factor => factor.MayNotApply && !skippedFactors.Contains(factor.Id)) is { } untestedFactor
        )
            return Refusal.Of(
                "table-vectors",
                $"因素“{untestedFactor.Name}”可以不涉及，但缺少该情形的测试向量，未导入。请补充一行，写“{untestedFactor.Id}={NotApplicable}”。"
            );
        foreach (var (vector, line) in table.Vectors.Zip(reader.vectors))
            if (!TableTrial.Run(table, vector).Try(out var result, out why))
                reader.faults.Add((line.Place, why.Message));
            else if (result.Final != vector.Expected)
                reader.faults.Add((line.Place, $"应得 {vector.Expected} 元，按此表算得 {result.Final} 元：{string.Join('；', result.Working)}。"));
        return reader.faults.Count > 0 ? reader.Refuse("table-vectors", $"{reader.faults.Count}个测试向量未通过，未导入。请对照原文核对数值。") : text;
    }

    private Refusal Refuse(string code, string message) =>
        new(code, message, faults.Take(MaxFaults).GroupBy(each => each.Place).ToDictionary(same => same.Key, same => same.Select(each => each.What).ToArray()));

    // A heading matches with or without its unit, and in full-width or half-width characters.
    private static string? MatchTitle(string cell, string[] titles) =>
        UserInput.NameKey(cell).Trim('*', ':') is var typed
            ? titles.FirstOrDefault(title => UserInput.NameKey(title) == typed || title.Split('（')[0] == typed)
            : null;

    private void ClassifyRows(SheetTable sheet)
    {
        var (part, columns) = ((List<Line>?)null, new List<string?>());
        (int Name, int Value)? headColumns = null;
        foreach (var row in sheet.Rows.Where(row => !row.IsEmpty))
        {
            var place = sheet.Name.Length > 0 ? $"工作表“{sheet.Name}”第{row.Number}行" : $"第{row.Number}行";
            var cells = row.Cells.ToList();
            var first = cells.FindIndex(cell => cell.Length > 0);
            var (name, value) = headColumns ?? (first, first + 1);
            if (part is null && cells.Contains("项目") && cells.Contains("内容"))
                headColumns = (cells.IndexOf("项目"), cells.IndexOf("内容"));
            else if (row.Cells.Count(cell => MatchTitle(cell, FactorColumns) is not null) > 2)
                (part, columns) = (grades, [.. row.Cells.Select(cell => MatchTitle(cell, FactorColumns))]);
            else if (row.Cells.Count(cell => MatchTitle(cell, VectorColumns) is not null) > 2)
                (part, columns) = (vectors, [.. row.Cells.Select(cell => MatchTitle(cell, VectorColumns))]);
            else if (part is not null)
                part.Add(
                    new(
                        place,
                        columns
                            .Index()
                            .Where(each => each.Item is not null)
                            .DistinctBy(each => each.Item)
                            .ToDictionary(each => each.Item!, each => row.Cell(each.Index))
                    )
                );
            else if (
                MatchTitle(row.Cell(name), Heads) is { } head
                && !heads.TryAdd(head, new(place, new Dictionary<string, string> { [head] = row.Cell(value) }))
            )
                faults.Add((place, $"“{head}”重复，请仅保留一行。"));
        }
    }

    private Line FindHeadLine(string title) => heads.GetValueOrDefault(title) ?? new($"项目“{title}”", new Dictionary<string, string>());

    private JsonObject BuildLawJson(string id, CauseCatalogue catalogue)
    {
        var (title, issuer, document) = (
            ReadText(FindHeadLine(Title), Title, required: true),
            ReadText(FindHeadLine(Issuer), Issuer, required: true),
            ReadText(FindHeadLine(Document), Document, required: true)
        );
        var model = ReadText(FindHeadLine(Model), Model, required: true).Length == 0 ? null : ReadChoice(FindHeadLine(Model), Model, Models);
        var (causes, all) = (ReadCauses(catalogue), ReadText(FindHeadLine(Causes), Causes) == AllCauses);
        if (!UserInput.ReadDay(ReadText(FindHeadLine(FirstDay), FirstDay)).Try(out var day, out var noDay))
            faults.Add((FindHeadLine(FirstDay).Place, $"{FirstDay}：{noDay.Message}"));
        var factors = ReadFactors(model == "expression");
        if (model is not null && (factors.Count == 0) != (model == "interval"))
            faults.Add(
                (
                    "因素",
                    model == "interval" ? "幅度模型无需因素，请删除因素表的各行，或改用其他模型。" : $"请填写因素表，表头为{string.Join('、', FactorColumns)}。"
                )
            );
        if (vectors.Count is < FewestVectors or > MaxVectors)
            faults.Add(("测试向量", $"请填写{FewestVectors}至{MaxVectors}个测试向量，表头为{string.Join('、', VectorColumns)}。"));
        return new()
        {
            ["kind"] = "discretion",
            ["id"] = id,
            ["title"] = title,
            ["issuer"] = issuer,
            ["document"] = document,
            ["clause"] = ReadText(FindHeadLine(Clause), Clause),
            ["in_force_from"] = day.ToString("O", CultureInfo.InvariantCulture),
            ["trust"] = "text",
            ["origin"] = "本单位导入",
            ["example_only"] = $"{title}{issuer}{document}".Contains("示例", StringComparison.Ordinal),
            ["model"] = model,
            ["all_causes"] = all,
            ["violation_codes"] = new JsonArray([.. causes.Select(code => JsonValue.Create(code))]),
            ["start_percent"] = ReadNumber(FindHeadLine(Start), Start, 0, 100),
            ["cap_percent"] = ReadNumber(FindHeadLine(Cap), Cap, 2, 100),
            ["formula"] = model == "expression" ? NormaliseOperators(ReadText(FindHeadLine(Formula), Formula, required: true)) : null,
            ["rounding"] =
                ReadText(FindHeadLine(Rounding), Rounding) != "不取整" && ReadChoice(FindHeadLine(Rounding), Rounding, Roundings) is { } rule
                    ? ToRoundingJson(rule)
                    : null,
            ["looks_back_from_act"] = ReadChoice(FindHeadLine(LookBack), LookBack, LookBacks),
            ["factors"] = factors,
            ["adjustments"] = new JsonObject
            {
                ["heavier"] = new JsonObject { ["max_percent_of_statutory_max"] = ReadBound(HeavierMost) },
                ["lighter"] = new JsonObject { ["max_percent_of_statutory_max"] = ReadBound(LighterMost) },
                ["mitigated"] = new JsonObject { ["max_percent_of_statutory_min"] = ReadBound(MitigatedMost) },
            },
            ["examples"] = new JsonArray([.. vectors.Take(MaxVectors).Select(ReadVector)]),
        };
    }

    // No test vector has to reach a bound, so a percentage that lost its percent sign would otherwise go unnoticed.
    private decimal ReadBound(string title)
    {
        var percent = ReadNumber(FindHeadLine(title), title, 0, 100) ?? 0;
        if (percent is > 0 and < 1)
            faults.Add((FindHeadLine(title).Place, $"{title}不到1，可能是表格软件去掉了百分号，请填写为{UserInput.TrimZeros(percent * 100)}。"));
        return percent;
    }

    private List<string> ReadCauses(CauseCatalogue catalogue)
    {
        var (line, typed) = (FindHeadLine(Causes), UserInput.NameKey(ReadText(FindHeadLine(Causes), Causes, required: true)));
        var codes = CausePattern.Matches(typed).Select(each => each.Value).Distinct().ToList();
        if (typed is not ("" or AllCauses) && CausePattern.Replace(typed, "").Trim('、', ',', ';', '/') is { Length: > 0 } rest)
            faults.Add((line.Place, $"适用案由中的“{rest}”不是案由编号。请逐个填写，如V003、V004，或填“{AllCauses}”。"));
        foreach (var code in codes.Where(code => catalogue.All.All(each => each.Code != code)))
            faults.Add((line.Place, $"没有案由{code}，请核对。"));
        return codes;
    }

    private JsonArray ReadFactors(bool graded)
    {
        var factors = new List<(string Id, List<Line> Lines)>();
        foreach (var line in grades)
        {
            // Users write the values that a factor's rows share into the first row only.
            var id = UserInput.NameKey(ReadText(line, FactorId, factors.Count == 0));
            if (factors is [.., var last] && (id.Length == 0 || id == last.Id))
                last.Lines.Add(line);
            else if (!IdPattern.IsMatch(id) || factors.Exists(each => each.Id == id))
                faults.Add((line.Place, $"因素编号“{id}”应为一个字母加数字，如F1；同一因素的各行须连续排列。"));
            else
                factors.Add((id, [line]));
        }
        if (factors.Count > MaxFactors || factors.Exists(each => each.Lines.Count > MaxGrades))
        {
            faults.Add(("因素", $"一张表最多{MaxFactors}个因素，每个因素最多{MaxGrades}个档次，请分成几张表。"));
            factors = [(factors[0].Id, [factors[0].Lines[0]])];
        }
        return new([.. factors.Select(each => ReadFactor(each.Id, each.Lines, graded))]);
    }

    private JsonObject ReadFactor(string id, List<Line> lines, bool graded)
    {
        var (first, name) = (lines[0], ReadText(lines[0], FactorName, required: true));
        var facts = SplitParts(ReadText(first, Fact)).Select(word => ParseChoice(first, Fact, word, Facts)).ToList();
        var (options, previousStarts) = (new JsonArray(), new List<decimal>());
        foreach (var line in lines)
        {
            if (ReadText(line, FactorName) is { Length: > 0 } other && other != name)
                faults.Add((line.Place, $"因素{id}在上方名为“{name}”，此处名为“{other}”。如为另一因素，请填写其编号。"));
            var from = SplitParts(ReadText(line, From)).Select(part => ReadNumber(line, From, part, 0, MaxYuan) ?? 0).ToList();
            if (from.Count > 0 && (from.Count != facts.Count || from.Zip(previousStarts).Any(headColumns => headColumns.First <= headColumns.Second)))
                faults.Add((line.Place, "每一项自动取值须有一个起点，并且大于上一档的起点。"));
            previousStarts = from.Count > 0 ? from : previousStarts;
            options.Add(
                new JsonObject
                {
                    ["id"] = (options.Count + 1).ToString(CultureInfo.InvariantCulture),
                    ["text_zh"] = ReadText(line, Grade, required: true),
                    [graded ? "grade" : "percent"] = ReadNumber(line, Weight, -100, 100, required: true),
                    ["begins_at"] = new JsonArray([.. from.Select(each => JsonValue.Create(each))]),
                }
            );
        }
        return new()
        {
            ["id"] = id,
            ["name_zh"] = name,
            ["statutory_circumstance"] = ReadText(first, Circumstance),
            ["multi"] = ReadChoice(first, Several, CombineModes) ?? "max",
            ["required"] = true,
            ["may_not_apply"] = ReadChoice(first, MayNotApply, Answers),
            ["known_facts"] = new JsonArray([.. facts.Select(fact => JsonValue.Create(fact.ToLawWord()))]),
            ["options"] = options,
        };
    }

    private JsonObject ReadVector(Line line)
    {
        var (typed, choices) = (UserInput.NameKey(ReadText(line, Chosen)), new JsonObject());
        foreach (Match choice in ChoicePattern.Matches(typed))
            choices[choice.Groups["id"].Value] = choice.Groups["grade"].Success ? choice.Groups["grade"].Value : DiscretionFactor.NotApplicable;
        if (ChoicePattern.Replace(typed, "").Length > 0)
            faults.Add((line.Place, $"{Chosen}应填写为“F1=2；F2=1；F3={NotApplicable}”的格式。"));
        var (min, max) = (ReadNumber(line, Least, 0, MaxYuan, required: true), ReadNumber(line, Most, 1, MaxYuan, required: true));
        if (min > max)
            faults.Add((line.Place, "法定最低额不能大于最高额。"));
        return new()
        {
            ["statutory"] = new JsonObject { ["min"] = min, ["max"] = max },
            ["choices"] = choices,
            ["adjust"] = ReadChoice(line, Adjusted, Adjustments) is { } kind
                ? new JsonObject { ["kind"] = kind, ["percent"] = ReadNumber(line, Percent, 0, 100, required: true) }
                : null,
            ["final_fine"] = ReadNumber(line, Expected, 0, MaxYuan, required: true),
        };
    }

    private static string[] SplitParts(string text) => text.Split(['、', '；', ';'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);

    private string ReadText(Line line, string title, bool required = false)
    {
        var cellText = UserInput.Line(line.Cells.GetValueOrDefault(title));
        // 无 is a valid grade; in other columns it means an empty cell.
        var text = title == Grade ? cellText : UserInput.TextOrEmpty(cellText);
        var fault =
            SheetText.IsError(text) ? $"{title}是没有结果或出错的公式，请直接填写内容。"
            : text.Length > LongestText ? $"{title}不能超过{LongestText}个字。"
            : required && text.Length == 0 ? $"请填写{title}。"
            : null;
        if (fault is not null && !faults.Contains((line.Place, fault)))
            faults.Add((line.Place, fault));
        return fault is null ? text : "";
    }

    private decimal? ReadNumber(Line line, string title, decimal min, decimal max, bool required = false) =>
        ReadText(line, title, required) is { Length: > 0 } text ? ReadNumber(line, title, text, min, max) : null;

    private decimal? ReadNumber(Line line, string title, string text, decimal min, decimal max)
    {
        if (!UserInput.ReadNumber(text).Try(out var number, out var why))
            faults.Add((line.Place, $"{title}：{why.Message}"));
        else if (number < min || number > max || (title == From && UserInput.ToHalfWidth(text).EndsWith('%')))
            faults.Add((line.Place, $"{title}应为{min}至{max}之间的数，当前为“{text}”。"));
        else
            return UserInput.TrimZeros(number);
        return null;
    }

    private T? ReadChoice<T>(Line line, string title, (string Word, T Value)[] words) =>
        ReadText(line, title) is { Length: > 0 } text ? ParseChoice(line, title, text, words) : default;

    private T? ParseChoice<T>(Line line, string title, string text, (string Word, T Value)[] words)
    {
        if (UserInput.MatchChoice(text, [.. words.Select(each => each.Word)]) is >= 0 and var at)
            return words[at].Value;
        faults.Add((line.Place, $"{title}“{text}”不在选项中，应为{string.Join('、', words.Select(each => each.Word))}之一。"));
        return default;
    }
}
