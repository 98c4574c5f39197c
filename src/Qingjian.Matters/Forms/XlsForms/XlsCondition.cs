using Qingjian.Judgement.Forms;
using Lists = System.Collections.Generic.List<System.Collections.Generic.List<Qingjian.Judgement.Forms.FormTest>>;

namespace Qingjian.Matters.Forms.XlsForms;

/// <summary>A question that a condition may refer to, with the names of its choices.</summary>
internal sealed record XlsKnown(FormQuestion Question, XlsChoices? Choices);

/// <summary>Parses an XLSForm expression: comparisons and <c>selected()</c>, joined by and, or, not and brackets. An expression is either parsed in full or
/// rejected.</summary>
internal sealed partial class XlsCondition
{
    private const int MaxTests = 200;
    private const int MaxWords = 1500;
    private const int Deepest = 20;
    private const string Unknown = "不认识这种写法";
    private const string TooLong = "条件太复杂";

    private readonly Queue<string> words;
    private readonly Func<string, XlsKnown?> find;

    private XlsCondition(string text, Func<string, XlsKnown?> find)
    {
        // Operators are converted to half width. Quoted text is kept unchanged and marked by one leading straight quote.
        words = new(
            Quoted().Split(text).SelectMany((part, at) => at % 2 == 1 ? ["'" + part[1..^1]] : Word().Matches(UserInput.Narrow(part)).Select(word => word.Value))
        );
        this.find = find;
    }

    /// <summary>Parses a condition, or returns a refusal that says why it is not understood.</summary>
    /// <param name="text">As typed.</param>
    /// <param name="find">Finds the question for a name or for the dot; returns null if the condition may not refer to it.</param>
    public static Outcome<FormCondition> Read(string text, Func<string, XlsKnown?> find) =>
        Tried(() =>
        {
            var reader = new XlsCondition(text, find);
            var lists = reader.words.Count > MaxWords ? throw new FormatException(TooLong) : reader.Or(0);
            return reader.words.Count == 0 ? lists : throw new FormatException(Unknown);
        });

    /// <summary>Builds the condition that is true when both conditions are true.</summary>
    public static Outcome<FormCondition> Both(FormCondition one, FormCondition other) =>
        Tried(() => And([.. one.AnyOf.Select(tests => tests.ToList())], [.. other.AnyOf.Select(tests => tests.ToList())]));

    private static Outcome<FormCondition> Tried(Func<Lists> read)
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

    private Lists Or(int depth)
    {
        Lists any = [];
        do
        {
            var all = Term(depth);
            while (Took("and"))
                all = And(all, Term(depth));
            any.AddRange(all);
        } while (Took("or"));
        return Bounded(any);
    }

    private Lists Term(int depth)
    {
        if (depth > Deepest)
            throw new FormatException(TooLong);
        if (Took("("))
            return Closed(Or(depth + 1));
        if (Called("not"))
            return Not(Closed(Or(depth + 1)));
        if (Called("true"))
            return Closed<Lists>([
                [],
            ]);
        if (Called("false"))
            return Closed<Lists>([]);
        if (Called("selected"))
        {
            var (of, choice) = (Operand(), Took(",") ? Operand() : throw new FormatException(Unknown));
            return Closed(
                of is { Known: { } known, Counted: false } && choice.Known is null
                    ? Test(known, FormComparison.Equal, choice.Text)
                    : throw new FormatException(Unknown)
            );
        }
        var left = Operand();
        if (Took("!="))
            return Not(Compare(left, FormComparison.Equal, Operand()));
        foreach (var (sign, comparison) in XlsWords.Signs)
            if (Took(sign))
                return Compare(left, comparison, Operand());
        return left is { Known: { } bare, Counted: false } ? Test(bare, FormComparison.Answered, "") : throw new FormatException(Unknown);
    }

    private Side Operand()
    {
        if (Called("count-selected") || Called("string-length"))
            return Closed(Single() with { Counted = true });
        return Called("date") || Called("number") || Called("string") ? Closed(Single()) : Single();
    }

    private Side Single()
    {
        var word = words.TryDequeue(out var next) ? next : throw new FormatException(Unknown);
        if (word is "." or ['$', .., '}'] or ['.', '.', '/', ..])
        {
            var name = word[0] == '.' ? word.Split('/')[^1] : word[(word.IndexOf('{', StringComparison.Ordinal) + 1)..^1].Trim();
            return new(find(name) ?? throw new FormatException($"“{name}”不是前面导入了的、这里看得到的题"), "");
        }
        if (word[0] == '\'' || FormQuestion.NumberOf(word) is not null)
            return new(null, word[0] == '\'' ? word[1..] : word);
        throw new FormatException(Took("(") ? $"不支持函数{word}()" : Unknown);
    }

    private static Lists Compare(Side left, FormComparison comparison, Side right)
    {
        if (left.Known is not { } known)
            return right.Known is null ? throw new FormatException(Unknown) : Compare(right, Turned(comparison), left);
        if (right.Known is { } other)
            return right.Counted || known.Choices is not null || other.Choices is not null
                ? throw new FormatException("不能这样比较两道题")
                : Checked(known, new(known.Question.Id, comparison, "", false, left.Counted, other.Question.Id));
        var several = known.Question.AnswerType == AnswerType.Several;
        if (left.Counted)
            return known.Choices is not null && !several
                ? throw new FormatException(Unknown)
                : Checked(known, new(known.Question.Id, comparison, right.Text, false, true, null));
        if (comparison == FormComparison.Equal && right.Text.Length == 0)
            return Not(Test(known, FormComparison.Answered, ""));
        // The answer to a multiple-choice question equals a name only if that choice is the only one selected.
        if (comparison == FormComparison.Equal && several)
            return And(Test(known, comparison, right.Text), Checked(known, new(known.Question.Id, comparison, "1", false, true, null)));
        return Test(known, comparison, right.Text);
    }

    private static Lists Test(XlsKnown known, FormComparison comparison, string value)
    {
        if (known.Choices is { } choices && comparison == FormComparison.Equal)
            value = choices.AnswerOf(value) ?? throw new FormatException($"“{known.Question.Question}”没有名为“{value}”的选项");
        return Checked(known, new(known.Question.Id, comparison, value, false, false, null));
    }

    private static Lists Checked(XlsKnown known, FormTest test) =>
        test.Flaw(known.Question) is { } flaw
            ? throw new FormatException(flaw)
            :
            [
                [test],
            ];

    private static FormComparison Turned(FormComparison comparison) =>
        comparison switch
        {
            FormComparison.Less => FormComparison.Greater,
            FormComparison.AtMost => FormComparison.AtLeast,
            FormComparison.Greater => FormComparison.Less,
            FormComparison.AtLeast => FormComparison.AtMost,
            _ => comparison,
        };

    private static Lists And(Lists one, Lists other) => Bounded([.. from first in one from second in other select first.Union(second).ToList()]);

    private static Lists Not(Lists any) =>
        any.Aggregate<List<FormTest>, Lists>(
            [
                [],
            ],
            (all, tests) => And(all, tests.ConvertAll<List<FormTest>>(test => [test with { Negated = !test.Negated }]))
        );

    private static Lists Bounded(Lists lists) => lists.Sum(tests => Math.Max(tests.Count, 1)) > MaxTests ? throw new FormatException(TooLong) : lists;

    private bool Took(string word) => words.TryPeek(out var next) && next.Equals(word, StringComparison.OrdinalIgnoreCase) && words.TryDequeue(out _);

    private bool Called(string function) => Took(function) && (Took("(") ? true : throw new FormatException(Unknown));

    private T Closed<T>(T inside) => Took(")") ? inside : throw new FormatException(Unknown);

    [GeneratedRegex("""('[^']*'|"[^"]*"|[‘’＇][^‘’＇]*[‘’＇]|[“”＂][^“”＂]*[“”＂])""")]
    private static partial Regex Quoted();

    [GeneratedRegex(@"\$\s*\{[^{}]*\}|\.\./[\w.-]+|-?[0-9]*\.?[0-9]+|[A-Za-z][A-Za-z:-]*|[<>!]=|\.\.|\S")]
    private static partial Regex Word();

    /// <summary>One side of a comparison: a question, or a text.</summary>
    private sealed record Side(XlsKnown? Known, string Text, bool Counted = false);
}
