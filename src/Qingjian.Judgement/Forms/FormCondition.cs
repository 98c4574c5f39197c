using System.Globalization;

namespace Qingjian.Judgement.Forms;

/// <summary>A condition on answers. The pages evaluate it in <c>web/src/ui/answers.ts</c>; <c>answers.examples.json</c> beside that file tests both
/// implementations.</summary>
/// <param name="AnyOf">It holds when all tests of one of these lists hold. Without any list it never holds.</param>
public sealed record FormCondition(IReadOnlyList<IReadOnlyList<FormTest>> AnyOf)
{
    /// <summary>The tests of all its lists.</summary>
    public IEnumerable<FormTest> Tests() => AnyOf.SelectMany(tests => tests);

    /// <summary>Returns the condition with each test transformed.</summary>
    public FormCondition MapTests(Func<FormTest, FormTest> change) => new([.. AnyOf.Select(tests => tests.Select(change).ToList())]);

    internal bool Holds(Func<string, (FormQuestion? Question, string Answer)> findAnswer) => AnyOf.Any(tests => tests.All(test => test.Holds(findAnswer)));
}

/// <summary>One comparison of an answer. An answer that is missing or hidden is equal to nothing, and neither less nor greater than anything.</summary>
/// <param name="Item">The question whose answer is looked at.</param>
/// <param name="Comparison">How it is compared.</param>
/// <param name="Value">With what, written as an answer is.</param>
/// <param name="Negated">The test holds where the comparison does not.</param>
/// <param name="Counted">The number of choices or characters is compared instead of the answer.</param>
/// <param name="Other">A question whose answer takes the place of the value.</param>
public sealed record FormTest(string Item, FormComparison Comparison, string Value, bool Negated, bool Counted, string? Other)
{
    /// <summary>Why the test cannot be applied to the question, in Chinese; null if it can.</summary>
    public string? Validate(FormQuestion question)
    {
        ArgumentNullException.ThrowIfNull(question);
        if (question.AnswerType is AnswerType.Photo or AnswerType.Note)
            return $"“{question.Question}”没有可比较的答案";
        if (Comparison == FormComparison.Answered || Other is not null)
            return null;
        if (Value.Length == 0)
            return $"尚未填写“{question.Question}”与什么比较";
        var ordered = Comparison != FormComparison.Equal;
        if (Counted || question.AnswerType is AnswerType.Number or AnswerType.Repeat || (ordered && question.AnswerType == AnswerType.Text))
            return FormQuestion.ParseNumber(Value) is null ? $"“{Value}”不是数值" : null;
        if (ordered && !question.IsTime())
            return $"“{question.Question}”的答案不能比大小";
        return question.ValidateAnswer(Value) is null ? null : $"“{question.Question}”不会有答案“{Value}”";
    }

    internal bool Holds(Func<string, (FormQuestion? Question, string Answer)> findAnswer)
    {
        var (question, answer) = findAnswer(Item);
        return MatchesValue(question, answer, Other is null ? Value : findAnswer(Other).Answer) != Negated;
    }

    private bool MatchesValue(FormQuestion? question, string answer, string value)
    {
        if (Comparison == FormComparison.Answered)
            return answer.Length > 0;
        var several = question?.AnswerType == AnswerType.Several;
        if (Counted)
            answer = (several ? FormQuestion.SplitChoices(answer).Length : answer.Length).ToString(CultureInfo.InvariantCulture);
        else if (question is null || answer.Length == 0 || value.Length == 0)
            return false;
        else if (question.IsTime())
            return MatchesOrder(string.CompareOrdinal(answer, value));
        else if (Comparison == FormComparison.Equal && question.AnswerType is not (AnswerType.Number or AnswerType.Repeat))
            return several ? FormQuestion.SplitChoices(answer).Contains(value) : answer == value;
        else if (question.ParseUndetected(answer) is not null)
            return FormQuestion.ParseNumber(value) is { } limit && MatchesOrder(limit > 0 ? -1 : 1);
        return FormQuestion.ParseNumber(answer) is { } left && FormQuestion.ParseNumber(value) is { } right && MatchesOrder(left.CompareTo(right));
    }

    private bool MatchesOrder(int order) =>
        Comparison switch
        {
            FormComparison.Less => order < 0,
            FormComparison.AtMost => order <= 0,
            FormComparison.Greater => order > 0,
            FormComparison.AtLeast => order >= 0,
            _ => order == 0,
        };
}

/// <summary>How an answer is compared.</summary>
public enum FormComparison
{
    /// <summary>The answer equals the value; for several choices, one of them does.</summary>
    Equal,

    /// <summary>Less, or earlier.</summary>
    Less,

    /// <summary>Not greater, or not later.</summary>
    AtMost,

    /// <summary>Greater, or later.</summary>
    Greater,

    /// <summary>Not less, or not earlier.</summary>
    AtLeast,

    /// <summary>There is an answer.</summary>
    Answered,
}

/// <summary>The numbers that a question accepts.</summary>
/// <param name="Least">Smallest one; null for no bound.</param>
/// <param name="Most">Largest one; null for no bound.</param>
/// <param name="Whole">No fractions.</param>
public sealed record FormRange(decimal? Least, decimal? Most, bool Whole)
{
    internal bool Accepts(decimal number) => !(number < Least) && !(number > Most) && (!Whole || decimal.IsInteger(number));

    internal string InWords() =>
        (Least, Most) switch
        {
            (null, null) => "",
            (_, null) => FormattableString.Invariant($"不小于{Least}的"),
            (null, _) => FormattableString.Invariant($"不大于{Most}的"),
            _ => FormattableString.Invariant($"{Least}至{Most}的"),
        } + (Whole ? "整数" : "数值");
}
