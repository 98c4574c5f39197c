using Qingjian.Registry.Contract.Imports;
using Qingjian.Staff.Training.Courses;

namespace Qingjian.Staff.Examining.Bank;

/// <summary>Imports a question bank from a table as people write it: options in columns or in one cell, and the kind in a column, in the name of the sheet or
/// nowhere.</summary>
internal sealed class ImportQuestions(StaffDb db, Banks banks, LiveSignals live) : IImportKind
{
    private const string Subject = "课程",
        Kind = "题型",
        Stem = "题干",
        AllOptions = "全部选项",
        Solution = "答案",
        Explanation = "解析";

    private static readonly string[] Letters = [.. Enumerable.Range(0, QuestionForm.MaxOptions).Select(WrittenAnswers.LetterOf)];

    private static readonly Dictionary<string, string> Titles = new()
    {
        ["stem"] = Stem,
        ["options"] = "选项A",
        ["solution"] = Solution,
        ["explanation"] = Explanation,
    };

    private static readonly (string[] Words, ExamQuestionKind Kind)[] Kinds =
    [
        (["单选", "单项"], ExamQuestionKind.SingleChoice),
        (["多选", "多项", "不定项"], ExamQuestionKind.MultipleChoice),
        (["判断", "是非", "对错"], ExamQuestionKind.Judgement),
        (["案例", "分析", "简答", "问答", "论述"], ExamQuestionKind.CaseAnalysis),
    ];

    private static readonly (string, ExamQuestionKind?)[] KindWords =
    [
        .. Enum.GetValues<ExamQuestionKind>().Select(kind => (kind.InChinese(), (ExamQuestionKind?)kind)),
        .. from each in Kinds from word in each.Words from written in new[] { word, $"{word}选择" } select (written, (ExamQuestionKind?)each.Kind),
    ];

    public string Key => "exam-questions";
    public string Name => "试题";
    public Permission Duty => Permission.RunTraining;
    public int Order => 95;
    public ModuleDb Db => db;

    public async Task<IReadOnlyList<TemplateColumn>> Columns(CancellationToken ct) =>
        [
            new(
                Subject,
                "已开设课程的名称。不填时与上一行相同，可仅在第一行填写。",
                Example: (await ListOfferedCourses(ct)).FirstOrDefault()?.Title ?? "",
                Width: 24
            )
            {
                Also = ["课程名称", "所属课程", "科目", "题库"],
            },
            new(Kind, "不填时按工作表的名称或答案判断。", Choices: [.. Enum.GetValues<ExamQuestionKind>().Select(each => each.InChinese())], Width: 12)
            {
                Also = ["题目类型", "试题类型", "类型"],
            },
            new(Stem, "题目；案例分析题连同案情和问题。", Required: true, Width: 60) { Also = ["题目", "试题", "题目内容", "试题内容", "问题"] },
            .. Letters.Select(
                (letter, at) =>
                    new TemplateColumn($"选项{letter}", "判断题和案例分析题不填。") { Also = [letter, $"{letter}选项", $"选项{at + 1}", $"答案{letter}"] }
            ),
            new(AllOptions, "选项在同一单元格中时填写该列，例如：A.三日 B.五日 C.七日。", Width: 24) { Also = ["选项", "备选项", "备选答案", "选项内容"] },
            new(Solution, "选择题写字母（如A、ABD）、序号或选项的文字；判断题写对或错；案例分析题写参考答案。", Required: true, Example: "A")
            {
                Also = ["正确答案", "参考答案", "标准答案"],
            },
            new(Explanation, "考试结束后向考生显示。", Width: 40) { Also = ["答案解析", "试题解析", "依据"] },
        ];

    public async Task<CheckRow> Begin(IReadOnlyList<TemplateColumn> columns, bool changes, CancellationToken ct)
    {
        var courses = await ListOfferedCourses(ct);
        var storedKeys = (await (await banks.QueryQuestions(ct)).AsNoTracking().ToListAsync(ct)).Select(question => question.GetDuplicateKey()).ToHashSet();
        var keysInSheet = new HashSet<string>();
        var course = courses is [var only] ? only : null;
        return row =>
        {
            var cells = new Cells(columns, row);
            course = cells.Optional(Subject) is { } named ? FindCourse(courses, named) : FindCourse(courses, row.Sheet) ?? course;
            if (course is null)
                cells.AddFault(Subject, "请在“课程”一列填写本单位已开设课程的全名；如以下各行属于同一门课程，无需重复填写。");
            var (options, solution) = (ReadOptions(cells), ReadCell(cells, Solution));
            if (WrittenAnswers.ListMeanings(solution, options) is { Count: > 1 } meanings)
                solution = ResolveAmbiguous(cells, solution, meanings, options);
            var question = ReadKind(cells, row, options, solution) is { } kind && course is not null ? ExamQuestion.Of(course, kind, db.Now) : null;
            if (question is not null)
            {
                QuestionForm.Fill(question, cells.Text(Stem), options, solution, cells.Text(Explanation), cells.Faults);
                if (cells.IsGood && question.Kind != ExamQuestionKind.CaseAnalysis)
                    cells.ReportStored(
                        Solution,
                        question.Kind == ExamQuestionKind.Judgement ? question.Options[question.Solution[0] - 'A'] : question.Solution
                    );
                if (storedKeys.Contains(question.GetDuplicateKey()))
                    cells.MarkKnown(Stem, "题库中已经有该题。");
                else if (cells.IsGood && !keysInSheet.Add(question.GetDuplicateKey()))
                    cells.AddFault(Stem, "本表前面已经有该题。");
            }
            return ValueTask.FromResult(cells.ToCheckedRow(Titles, () =>
                {
                    db.Add(question!);
                    return Task.FromResult<AuditRecord?>(null);
                }));
        };
    }

    public Task OnCompleted(CancellationToken ct)
    {
        live.Raise(KeepQuestions.Topic);
        return Task.CompletedTask;
    }

    private async Task<List<Course>> ListOfferedCourses(CancellationToken ct) =>
        await (await banks.QueryCourses(ct)).Where(course => course.State == CourseState.Offered).OrderBy(course => course.Division).ToListAsync(ct);

    private static Course? FindCourse(List<Course> courses, string? title) =>
        title is null ? null : courses.Find(course => UserInput.NameKey(course.Title) == UserInput.NameKey(title));

    // 无 may be an option or an answer, but a picture or a failed formula is neither.
    private static string ReadCell(Cells cells, string title) => cells.Optional(title) ?? cells.AsTyped(title);

    // Asks the user which option an ambiguous answer means. The choices contain the options' texts, so the same answer 2 in another question is asked about
    // again.
    private static string ResolveAmbiguous(Cells cells, string solution, List<string> meanings, IReadOnlyList<string> options)
    {
        var choices = meanings.ConvertAll(letters =>
            string.Join('、', letters.Select(letter => $"{letter}.{WrittenAnswers.StripLetter(options[letter - 'A'], letter - 'A')}"))
        );
        var chosen = cells.AskMeaning(Solution, solution, choices, "既是一个选项的内容，又是另一个选项的序号。");
        return meanings[Math.Max(0, choices.IndexOf(chosen ?? ""))];
    }

    // 无 and / after the last option are only fillers, unless the answer refers to them.
    private static IReadOnlyList<string> ReadOptions(Cells cells)
    {
        var options = Letters.Select(letter => ReadCell(cells, $"选项{letter}")).ToList();
        var last = options.FindLastIndex(option => UserInput.TextOrEmpty(option).Length > 0);
        if (last < 0)
            return WrittenAnswers.SplitOptions(cells.Text(AllOptions));
        var answerIndex = WrittenAnswers.ReadLetters(cells.AsTyped(Solution)) is [.., var letter] && letter - 'A' < options.Count ? letter - 'A' : 0;
        return options[..(Math.Max(last, answerIndex) + 1)];
    }

    private static ExamQuestionKind? ReadKind(Cells cells, ImportRow row, IReadOnlyList<string> options, string solution)
    {
        var typed = cells.Text(Kind);
        if (typed is not ("" or "选择题" or "选择"))
            return cells.Choice(Kind, KindWords, null);
        var sheet = typed.Length == 0 ? row.Sheet ?? "" : "";
        ExamQuestionKind? kind =
            Kinds.Where(each => each.Words.Any(word => UserInput.FindMention(sheet, word) >= 0)).ToList() is [var named] ? named.Kind
            : options.Count > 0 && (WrittenAnswers.ListMeanings(solution, options).FirstOrDefault() ?? WrittenAnswers.ReadLetters(solution)) is { } letters
                ? (letters.Length > 1 ? ExamQuestionKind.MultipleChoice : ExamQuestionKind.SingleChoice)
            : WrittenAnswers.ReadTruth(solution) is not null ? ExamQuestionKind.Judgement
            : null;
        if (kind is { } found)
            cells.ReportStored(Kind, found.InChinese(), "按工作表的名称或答案判断。");
        else
            cells.AddFault(Kind, "请填写题型：单选题、多选题、判断题或案例分析题。");
        return kind;
    }
}
