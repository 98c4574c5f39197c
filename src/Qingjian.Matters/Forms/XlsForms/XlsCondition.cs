using Qingjian.Judgement.Forms;
using Lists = System.Collections.Generic.List<System.Collections.Generic.List<Qingjian.Judgement.Forms.FormTest>>;

namespace Qingjian.Matters.Forms.XlsForms;

/// <summary>A question that a condition may refer to, with the names of its choices.</summary>
internal sealed record XlsKnownQuestion(FormQuestion Question, XlsChoices? Choices);

/// <summary>Parses an XLSForm expression: comparisons and <c>selected()</c>, joined by and, or, not and brackets. An expression is either parsed in full or
/// rejected.</summary>
internal sealed partial class XlsCondition
{
    private const int MaxTests = 200;
    private const int MaxTokens = 1500;
    private const int MaxDepth = 20;
    private const string UnknownSyntax = "无法识别该写法";
    private const string TooLong = "条件过于复杂";

    private readonly Queue<string> tokens;
    private readonly Func<string, XlsKnownQuestion?> findQuestion;

    private XlsCondition(string text, Func<string, XlsKnownQuestion?> findQuestion)
    {
        // Operators are converted to half width. Quoted text is kept unchanged and marked by one leading straight quote.
        tokens = new(
            QuotedPattern()
                .Split(text)
                .SelectMany((part, at) => at % 2 == 1 ? ["'" + part[1..^1]] : TokenPattern().Matches(UserInput.ToHalfWidth(part)).Select(word => word.Value))
        );
        this.findQuestion = findQuestion;
    }

    /// <summary>Parses a condition, or returns a refusal that says why it is not understood.</summary>
    /// <param name="text">As typed.</param>
    /// <param name="findQuestion">Finds the question for a name or for the dot; returns null if the condition may not refer to it.</param>
    public static Outcome<FormCondition> Read(string text, Func<string, XlsKnownQuestion?> findQuestion) =>
        TryParse(() =>
        {
            var reader = new XlsCondition(text, findQuestion);
            var lists = reader.tokens.Count > MaxTokens ? throw new FormatException(TooLong) : reader.ParseOr(0);
            return reader.tokens.Count == 0 ? lists : throw new FormatException(UnknownSyntax);
        });

    /// <summary>Builds the condition that is true when both conditions are true.</summary>
    public static Outcome<FormCondition> CombineWithAnd(FormCondition one, FormCondition other) =>
        TryParse(() => And([.. one.AnyOf.Select(tests => tests.ToList())], [.. other.AnyOf.Select(tests => tests.ToList())]));

    private static Outcome<FormCondition> TryParse(Func<Lists> read)
    {
        try
        {
            return new FormCondition(read());
        }
        catch (FormatException why)
        {
            return Refusal.Of("xlsform-condition", why.Message);
        }
    }

    private Lists ParseOr(int depth)
    {
        Lists any = [];
        do
        {
            var all = ParseTerm(depth);
            while (TryTake("and"))
                all = And(all, ParseTerm(depth));
            any.AddRange(all);
        } while (TryTake("or"));
        return EnforceLimit(any);
    }

    private Lists ParseTerm(int depth)
    {
        if (depth > MaxDepth)
            throw new FormatException(TooLong);
        if (TryTake("("))
            return ExpectClose(ParseOr(depth + 1));
        if (TryTakeCall("not"))
            return Not(ExpectClose(ParseOr(depth + 1)));
        if (TryTakeCall("true"))
            return ExpectClose<Lists>([
                [],
            ]);
        if (TryTakeCall("false"))
            return ExpectClose<Lists>([]);
        if (TryTakeCall("selected"))
        {
            var (subject, choice) = (ParseOperand(), TryTake(",") ? ParseOperand() : throw new FormatException(UnknownSyntax));
            return ExpectClose(
                subject is { Known: { } known, Counted: false } && choice.Known is null
                    ? BuildTest(known, FormComparison.Equal, choice.Text)
                    : throw new FormatException(UnknownSyntax)
            );
        }
        var left = ParseOperand();
        if (TryTake("!="))
            return Not(Compare(left, FormComparison.Equal, ParseOperand()));
        foreach (var (sign, comparison) in XlsWords.Signs)
            if (TryTake(sign))
                return Compare(left, comparison, ParseOperand());
        return left is { Known: { } bare, Counted: false } ? BuildTest(bare, FormComparison.Answered, "") : throw new FormatException(UnknownSyntax);
    }

    private Side ParseOperand()
    {
        if (TryTakeCall("count-selected") || TryTakeCall("string-length"))
            return ExpectClose(ParseValue() with { Counted = true });
        return TryTakeCall("date") || TryTakeCall("number") || TryTakeCall("string") ? ExpectClose(ParseValue()) : ParseValue();
    }

    private Side ParseValue()
    {
        var word = tokens.TryDequeue(out var next) ? next : throw new FormatException(UnknownSyntax);
        if (word is "." or ['$', .., '}'] or ['.', '.', '/', ..])
        {
            var name = word[0] == '.' ? word.Split('/')[^1] : word[(word.IndexOf('{', StringComparison.Ordinal) + 1)..^1].Trim();
            return new(findQuestion(name) ?? throw new FormatException($"“{name}”不是前面已导入且此处可引用的题目"), "");
        }
        if (word[0] == '\'' || FormQuestion.ParseNumber(word) is not null)
            return new(Known: null, word[0] == '\'' ? word[1..] : word);
        throw new FormatException(TryTake("(") ? $"不支持函数{word}()" : UnknownSyntax);
    }

    private static Lists Compare(Side left, FormComparison comparison, Side right)
    {
        if (left.Known is not { } known)
            return right.Known is null ? throw new FormatException(UnknownSyntax) : Compare(right, MirrorComparison(comparison), left);
        if (right.Known is { } other)
            return right.Counted || known.Choices is not null || other.Choices is not null
                ? throw new FormatException("不支持两道题之间的此类比较")
                : ValidateTest(known, new(known.Question.Id, comparison, "", Negated: false, left.Counted, other.Question.Id));
        var several = known.Question.AnswerType == AnswerType.Several;
        if (left.Counted)
            return known.Choices is not null && !several
                ? throw new FormatException(UnknownSyntax)
                : ValidateTest(known, new(known.Question.Id, comparison, right.Text, Negated: false, Counted: true, Other: null));
        if (comparison == FormComparison.Equal && right.Text.Length == 0)
            return Not(BuildTest(known, FormComparison.Answered, ""));
        // The answer to a multiple-choice question equals a name only if that choice is the only one selected.
        if (comparison == FormComparison.Equal && several)
            return And(
                BuildTest(known, comparison, right.Text),
                ValidateTest(known, new(known.Question.Id, comparison, "1", Negated: false, Counted: true, Other: null))
            );
        return BuildTest(known, comparison, right.Text);
    }

    private static Lists BuildTest(XlsKnownQuestion known, FormComparison comparison, string value)
    {
        if (known.Choices is { } choices && comparison == FormComparison.Equal)
            value = choices.FindAnswer(value) ?? throw new FormatException($"“{known.Question.Question}”没有名为“{value}”的选项");
        return ValidateTest(known, new(known.Question.Id, comparison, value, Negated: false, Counted: false, Other: null));
    }

    private static Lists ValidateTest(XlsKnownQuestion known, FormTest test) =>
        test.Validate(known.Question) is { } flaw
            ? throw new FormatException(flaw)
            :
            [
                [test],
            ];

    private static FormComparison MirrorComparison(FormComparison comparison) =>
        comparison switch
        {
            FormComparison.Less => FormComparison.Greater,
            FormComparison.AtMost => FormComparison.AtLeast,
            FormComparison.Greater => FormComparison.Less,
            FormComparison.AtLeast => FormComparison.AtMost,
            _ => comparison,
        };

    private static Lists And(Lists one, Lists other) => EnforceLimit([.. from first in one from second in other select first.Union(second).ToList()]);

    private static Lists Not(Lists any) =>
        any.Aggregate<List<FormTest>, Lists>(
            [
                [],
            ],
            (all, tests) => And(all, tests.ConvertAll<List<FormTest>>(test => [test with { Negated = !test.Negated }]))
        );

    private static Lists EnforceLimit(Lists lists) => lists.Sum(tests => Math.Max(tests.Count, 1)) > MaxTests ? throw new FormatException(TooLong) : lists;

    private bool TryTake(string word) => tokens.TryPeek(out var next) && next.Equals(word, StringComparison.OrdinalIgnoreCase) && tokens.TryDequeue(out _);

    private bool TryTakeCall(string function) => TryTake(function) && (TryTake("(") ? true : throw new FormatException(UnknownSyntax));

    private T ExpectClose<T>(T inside) => TryTake(")") ? inside : throw new FormatException(UnknownSyntax);

    [GeneratedRegex("""('[^']*'|"[^"]*"|[‘’＇][^‘’＇]*[‘’＇]|[“”＂][^“”＂]*[“”＂])""")]
    private static partial Regex QuotedPattern();

    [GeneratedRegex(@"\$\s*\{[^{}]*\}|\.\./[\w.-]+|-?[0-9]*\.?[0-9]+|[A-Za-z][A-Za-z:-]*|[<>!]=|\.\.|\S")]
    private static partial Regex TokenPattern();

    /// <summary>One side of a comparison: a question, or a text.</summary>
    private sealed record Side(XlsKnownQuestion? Known, string Text, bool Counted = false);
}
