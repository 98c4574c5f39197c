namespace Qingjian.Staff.Examining.Bank;

/// <summary>Validates and fills a question, whether typed or imported. Faults are named by the fields of the page's form.</summary>
internal static class QuestionForm
{
    public const int MaxOptions = 8;

    private static readonly FormFieldAttribute Option = new("选项") { MaxLength = 500, Optional = true };
    private static readonly FormFieldAttribute ModelAnswer = new("参考答案") { MaxLength = 4000 };

    public static void Fill(ExamQuestion question, string stem, IReadOnlyList<string> options, string solution, string? explanation, List<Refusal> faults)
    {
        question.Stem = FormFields.ReadText<ExamQuestion>(nameof(question.Stem), stem, faults);
        question.Explanation = FormFields.ReadText<ExamQuestion>(nameof(question.Explanation), explanation, faults);
        List<string> cleanOptions =
        [
            .. options.Select(
                (option, at) =>
                    FormFields.ReadText(Option, "options", UserInput.Line(WrittenAnswers.StripLetter(UserInput.Text(ReplaceTabs(option)), at)), faults)
            ),
        ];
        cleanOptions = cleanOptions[..(cleanOptions.FindLastIndex(option => option.Length > 0) + 1)];
        if (UserInput.Text(solution).Length == 0)
        {
            faults.Add("solution", question.Kind == ExamQuestionKind.CaseAnalysis ? "请填写参考答案，阅卷人据此给分。" : "请填写答案。");
            return;
        }
        (question.Options, question.Solution) = question.Kind switch
        {
            ExamQuestionKind.CaseAnalysis => ([], FormFields.ReadText(ModelAnswer, "solution", solution, faults)),
            ExamQuestionKind.Judgement => (WrittenAnswers.TrueOrFalse, ReadJudgementAnswer(cleanOptions, solution, faults)),
            _ => (cleanOptions, ReadChoiceAnswer(question.Kind, cleanOptions, solution, faults)),
        };
    }

    // A table may have 错误 as its option A, so a letter is read through the option that it names.
    private static string ReadJudgementAnswer(List<string> options, string solution, List<Refusal> faults)
    {
        var offered = options.Count == 0 ? WrittenAnswers.TrueOrFalse : options;
        var word = WrittenAnswers.ListMeanings(solution, offered) is [[var letter and ('A' or 'B')]] ? offered[letter - 'A'] : solution;
        if (WrittenAnswers.ReadTruth(word) is { } truth)
            return truth ? "A" : "B";
        faults.Add("solution", $"判断题的答案“{solution}”无法识别，请填写对或错。");
        return "";
    }

    private static string ReadChoiceAnswer(ExamQuestionKind kind, List<string> options, string solution, List<Refusal> faults)
    {
        var letters = WrittenAnswers.ListMeanings(solution, options) is [var onlyMeaning] ? onlyMeaning : WrittenAnswers.ReadLetters(solution);
        if (options.Count is < 2 or > MaxOptions)
            faults.Add("options", $"选择题应有2到{MaxOptions}个选项，现有{options.Count}个。");
        else if (options.IndexOf("") is >= 0 and var gap)
            faults.Add("options", $"选项{WrittenAnswers.LetterOf(gap)}为空，请补充，或将后面的选项前移。");
        else if (options.Distinct().Count() < options.Count)
            faults.Add("options", "有两个选项的内容相同，请改正。");
        else if (letters is null)
            faults.Add("solution", $"答案“{solution}”无法识别，请填写选项的字母，例如A或ABD。");
        else if (letters[^1] - 'A' >= options.Count)
            faults.Add("solution", $"答案中有{letters[^1]}，但该题只有{options.Count}个选项。");
        else if (kind == ExamQuestionKind.SingleChoice && letters.Length > 1)
            faults.Add("solution", $"单选题只能有一个答案，现为{letters}；请改正答案，或改为多选题。");
        return letters ?? "";
    }

    // Text pasted from a document brings its tabs along.
    private static string ReplaceTabs(string? text) => (text ?? "").Replace('\t', ' ');
}
