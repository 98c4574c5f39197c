using Qingjian.Judgement.Forms;
using static Qingjian.Matters.Forms.XlsForms.XlsSheet;

namespace Qingjian.Matters.Forms.XlsForms;

/// <summary>A form read from an XLSForm, to the extent that <c>docs/rules/matters/checklists.md</c> describes.</summary>
/// <param name="Form">The form and its questions.</param>
/// <param name="Remarks">What was left out or read otherwise than another program would, each with its place.</param>
internal sealed record XlsForm(FormDefinition Form, IReadOnlyList<string> Remarks)
{
    /// <summary>The maximum number of rows in one sheet, not counting the headings.</summary>
    public const int MaxRows = 5000;

    private const int MaxRemarks = 500;

    /// <summary>Reads a workbook. It is refused only if it has no questions or too many. The stream must be seekable.</summary>
    public static Outcome<XlsForm> Read(Stream content, KnownCodes codes)
    {
        if (!SheetReader.ReadAll(content).Try(out var tables, out var why))
            return why;
        SheetTable? Table(string name) => tables.Find(table => NormaliseKeyword(table.Name) == name && table.Rows.Count > 0);
        var survey = Table("survey")
            ?? Table("问卷")
            ?? tables.Find(table => table.Rows.Take(5).Any(row => row.Cells.Any(cell => NormaliseKeyword(cell) == "type")));
        var (choices, settings) = (Table("choices") ?? Table("choices and columns") ?? Table("选项"), Table("settings"));
        if (survey is null)
            return Refusal.Of("xlsform-sheets", "文件中没有列出问题的survey工作表。请下载一份现有的清单，在其基础上修改，或直接在页面上新建清单。");
        SheetTable?[] usedSheets = [survey, choices, settings];
        var tooLarge = Refusal.Of("xlsform-too-large", $"一份清单最多{ChecklistFlaws.MaxQuestions}题，每个工作表最多{MaxRows}行。请按行业分成几份清单。");
        if (usedSheets.Any(table => table?.Rows.Count > MaxRows + 1))
            return tooLarge;

        List<string> remarks = [.. tables.Where(table => !usedSheets.Contains(table)).Select(other => $"工作表“{other.Name}”：不是清单的一部分，未读取。")];
        var lists = XlsChoices.Read(choices is null ? [] : new XlsSheet(choices, XlsWords.Choices, remarks).Rows);
        var sheet = new XlsSheet(survey, [.. XlsWords.Survey.Select(each => each.Name), "parameters"], remarks);
        var questions = new XlsSurvey(lists).Read(sheet.Rows);
        if (questions.Count > ChecklistFlaws.MaxQuestions)
            return tooLarge;
        if (questions.Count == 0)
            return Refusal.Of("xlsform-empty", "表格中没有可导入的问题。请核对type列的题型，或直接在页面上新建清单。");
        if (!sheet.Has("violation_codes") && !sheet.Has("finding") && questions.Any(each => each.AnswerType == AnswerType.YesNoNa))
            remarks.Insert(0, "是否题答为“否”算发现问题，现场须填写所见情况。如题意不同，请修改该题的“何时算发现问题”。");
        var form = BuildForm(settings is null ? [] : new XlsSheet(settings, XlsWords.Settings, remarks).Rows, questions, codes);
        remarks = [.. remarks.Distinct()];
        return new XlsForm(
            NormalForm.Normalise(form),
            remarks.Count > MaxRemarks ? [.. remarks.Take(MaxRemarks), $"另有{remarks.Count - MaxRemarks}条说明未列出，请逐题核对。"] : remarks
        );
    }

    private static FormDefinition BuildForm(IReadOnlyList<XlsRow> settings, IReadOnlyList<FormQuestion> questions, KnownCodes codes)
    {
        if (settings is not [var row, ..])
            return new("", "", "", [], questions);
        if (settings.Count > 1)
            settings[1].Remark("form_id", "该表仅读取第一行，从该行起未读取。");
        return new(
            row.ReadName("form_id"),
            row.Text("form_title"),
            row.Text("version"),
            [.. row.ReadList("industries").Select(typed => ReadIndustryCode(row, typed, codes)).OfType<string>()],
            questions
        );
    }

    // A cell stored as a number has lost its leading zero: 0810 reads 810, and 0313 (pigs) reads 313 (steel rolling).
    private static string? ReadIndustryCode(XlsRow row, string typed, KnownCodes codes)
    {
        var code = typed.Length > 2 && char.IsAsciiLetter(typed[0]) ? typed[1..] : typed;
        var (plain, padded) = (codes.FindIndustryName(code), codes.FindIndustryName("0" + code));
        if (plain is null && padded is null)
            row.Remark("industries", $"未找到行业“{typed}”，请在页面上选择。");
        else if (plain is not null && padded is not null)
            row.Remark("industries", $"{code}按“{plain}”导入。如应为0{code}（{padded}），请在页面上改选。");
        return plain is not null ? code
            : padded is not null ? "0" + code
            : null;
    }
}
