using Qingjian.Judgement.Forms;
using static Qingjian.Matters.Forms.XlsForms.XlsSheet;

namespace Qingjian.Matters.Forms.XlsForms;

/// <summary>Reads a question from one row of the survey sheet, except for its position and its conditions.</summary>
internal static partial class XlsQuestion
{
    public static FormQuestion Read(XlsRow row, string type, AnswerType kind, XlsChoices? choices)
    {
        var isNumber = kind == AnswerType.Number;
        if (!isNumber && row.TextOrNull("unit") is not null)
            row.Remark("unit", "只有数值题才有单位，该单元格未读取。");
        if (type != "range" && row.TextOrNull("parameters") is not null)
            row.Remark("parameters", "该单元格未读取。");
        var question = new FormQuestion(
            row.ReadName("name"),
            "",
            row.Text("label"),
            row.Text("hint"),
            ReadEvidence(row),
            kind,
            [.. row.ReadList("violation_codes").Select(code => code.ToUpperInvariant())],
            row.Flag("evidence_on_no"),
            kind != AnswerType.Note && row.Flag("required")
        )
        {
            Unit = isNumber ? row.TextOrNull("unit") : null,
            Choices = choices is not null && kind != AnswerType.YesNoNa ? [.. choices.Options.Select(option => option.Answer)] : [],
            Article = row.TextOrNull("article"),
            Says = ReadSentences(row),
            Facts = ReadFacts(row),
            Factor = row.TextOrNull("factor") is { } factor ? NormaliseKeyword(factor) : null,
            SameAs = row.ReadList("same_as") is { Count: > 0 } same ? same : null,
            Range = type switch
            {
                "integer" or "int" => new(Least: null, Most: null, Whole: true),
                "range" => ReadSliderRange(row),
                _ => null,
            },
            ConstraintMessage = row.TextOrNull("constraint_message"),
        };
        return question with { Default = ReadDefault(row, question, choices) };
    }

    // A range runs from 1 to 10 in steps of 1 unless its parameters say otherwise.
    private static FormRange ReadSliderRange(XlsRow row)
    {
        var given = ParameterPattern().Matches(NormaliseKeyword(row.Text("parameters")));
        decimal GetParameter(string name, decimal fallback) =>
            given.Where(each => each.Groups[1].Value == name).Select(each => FormQuestion.ParseNumber(each.Groups[2].Value)).FirstOrDefault() ?? fallback;
        var (start, end, step) = (GetParameter("start", 1), GetParameter("end", 10), GetParameter("step", 1));
        if (Math.Abs(step) != 1)
            row.Remark("parameters", "不检查步长，范围内的数值均可填写。");
        return new(Math.Min(start, end), Math.Max(start, end), decimal.IsInteger(start) && decimal.IsInteger(step));
    }

    private static string? ReadDefault(XlsRow row, FormQuestion question, XlsChoices? choices)
    {
        if (row.TextOrNull("default") is not { } typed)
            return null;
        var narrow = UserInput.ToHalfWidth(typed);
        var answer = question.AnswerType switch
        {
            _ when FormulaPattern().IsMatch(narrow) => null,
            AnswerType.Several => string.Join('\n', row.ReadList("default").Select(name => choices!.FindAnswer(name) ?? name)),
            AnswerType.YesNoNa or AnswerType.Choice => choices!.FindAnswer(narrow) ?? typed,
            AnswerType.Text => typed,
            AnswerType.Number or AnswerType.Day => narrow,
            AnswerType.Time or AnswerType.Moment => ZeroSecondsPattern().Replace(narrow.Replace(' ', 'T'), ""),
            _ => null,
        };
        if (answer is not null && question.ValidateAnswer(answer) is null)
            return answer;
        row.Remark("default", $"“{typed}”需要计算，或不是该题的有效答案，未导入。");
        return null;
    }

    private static List<string> ReadEvidence(XlsRow row)
    {
        var kinds = new List<string>();
        foreach (var typed in row.ReadList("evidence"))
            if (Array.Find(XlsWords.Evidence, each => each.Word == typed || each.Name == NormaliseKeyword(typed)).Name is { } kind)
                kinds.Add(kind);
            else
                row.Remark("evidence", $"没有证据“{typed}”，未导入。可用的是{string.Join("、", XlsWords.Evidence.Select(each => each.Word))}。");
        return kinds;
    }

    // Reads one fact per line, written as 简称：语句. A line without a colon serves as both label and sentence.
    private static List<FormFact> ReadFacts(XlsRow row) =>
        [
            .. from line in row.Text("facts").Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            let parts = line.Split([':', '：'], 2)
            select parts is [var label, var sentence] ? new FormFact(label, sentence) : new FormFact(line.TrimEnd('。'), line),
        ];

    private static FormSentences? ReadSentences(XlsRow row)
    {
        var (part, yes, no) = (row.TextOrNull("says_part"), row.TextOrNull("says_yes"), row.TextOrNull("says_no"));
        var value = row.TextOrNull("says_value")?.Replace('｛', '{').Replace('｝', '}').Replace("{ }", "{}", StringComparison.Ordinal);
        if ((yes ?? no ?? value) is null)
            return null;
        var at = Array.FindIndex(XlsWords.Parts, each =>
            each.Word == part || NormaliseKeyword(each.Part.ToString()) == NormaliseKeyword(part ?? nameof(RecordPart.Other))
        );
        if (at < 0)
            row.Remark("says_part", $"笔录没有“{part}”这一部分，语句写入“其他”。");
        return new(at < 0 ? RecordPart.Other : XlsWords.Parts[at].Part, yes, no, value);
    }

    [GeneratedRegex(@"([a-z]+)\s*=\s*([-0-9.]+)")]
    private static partial Regex ParameterPattern();

    [GeneratedRegex(@"\$\{|^[a-z:-]+\(.*\)")]
    private static partial Regex FormulaPattern();

    [GeneratedRegex(@"(?<=[0-9]{2}:[0-9]{2}):00$")]
    private static partial Regex ZeroSecondsPattern();
}
