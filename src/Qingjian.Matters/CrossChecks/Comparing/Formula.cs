using Qingjian.Matters.CrossChecks.Tables;

namespace Qingjian.Matters.CrossChecks.Comparing;

/// <summary>An SQL expression that both databases understand.</summary>
internal readonly record struct Term(string Sql, CrossKind Kind)
{
    public static Term Of(double number, CrossKind kind = CrossKind.Number) =>
        new(string.Create(CultureInfo.InvariantCulture, $"CAST({number:R} AS DOUBLE PRECISION)"), kind);

    public static Term Nothing(CrossKind kind) =>
        new($"CAST(NULL AS {(kind == CrossKind.Text ? "TEXT" : kind == CrossKind.Key ? "BIGINT" : "DOUBLE PRECISION")})", kind);

    public bool Fits(CrossKind kind) => Kind == kind || (Kind is CrossKind.Number or CrossKind.Day && kind is CrossKind.Number or CrossKind.Day);
}

/// <summary>Turns a formula of a check into SQL. Names are looked up and texts are restricted to plain characters, so typed input never becomes SQL. An
/// unreadable formula throws <see cref="FormatException"/> with a Chinese sentence.</summary>
internal sealed partial class Formula
{
    private readonly Queue<string> tokens;
    private readonly Func<string, Term?> named;
    private readonly Coverage coverage;

    private Formula(string text, Func<string, Term?> named, Coverage coverage) =>
        (tokens, this.named, this.coverage) = (new(Token().Matches(text).Select(each => each.Value)), named, coverage);

    public static Term Read(string text, Func<string, Term?> named, Coverage coverage)
    {
        var formula = new Formula(text, named, coverage);
        var term = formula.Either();
        return formula.tokens.TryPeek(out var rest) ? throw new FormatException($"读不懂条件里的“{rest}”。") : term;
    }

    public static string Sql(Term term, CrossKind kind) =>
        term.Fits(kind) ? term.Sql : throw new FormatException("文字、数字和条件不能相互比较或者计算，请核对所选的列。");

    /// <summary>SQL for the kilometres between two places, accurate enough up to some hundreds.</summary>
    public static string Distance(IReadOnlyList<string> degrees) =>
        $"sqrt(power(({degrees[0]} - {degrees[2]}) * 111.32 * cos(radians({degrees[1]})), 2) + power(({degrees[1]} - {degrees[3]}) * 110.9, 2))";

    private Term Either() => Joined("或", "OR", () => Joined("且", "AND", Negated));

    private Term Joined(string word, string sql, Func<Term> next)
    {
        var left = next();
        while (Took(word) is not null)
            left = new($"({Sql(left, CrossKind.Truth)} {sql} {Sql(next(), CrossKind.Truth)})", CrossKind.Truth);
        return left;
    }

    private Term Negated() => Took("非") is null ? Compared() : new($"(NOT {Sql(Negated(), CrossKind.Truth)})", CrossKind.Truth);

    private Term Compared()
    {
        var left = Sum();
        if (Took("=", "<>", "<", "<=", ">", ">=") is not { } sign)
            return left;
        // Texts can be compared only for equality, because the databases sort them differently.
        var kind = sign is "=" or "<>" && left.Kind != CrossKind.Truth ? left.Kind : CrossKind.Number;
        return new($"({Sql(left, kind)} {sign} {Sql(Sum(), kind)})", CrossKind.Truth);
    }

    private Term Sum()
    {
        var left = Product();
        while (Took("+", "-") is { } sign && Product() is var right)
            left = new(
                $"({Figure(left)} {sign} {Figure(right)})",
                left.Kind == CrossKind.Day && right.Kind != CrossKind.Day ? CrossKind.Day : CrossKind.Number
            );
        return left;
    }

    private Term Product()
    {
        var left = Single();
        while (Took("*", "/") is { } sign && Figure(Single()) is var right)
            left = new($"(CAST({Figure(left)} AS DOUBLE PRECISION) {sign} {(sign == "/" ? $"NULLIF({right}, 0)" : right)})", CrossKind.Number);
        return left;
    }

    private Term Single()
    {
        var token = tokens.TryDequeue(out var next) ? next : throw new FormatException("条件没有写完。");
        if (token == "(")
            return Closed(Either());
        if (token == "-")
            return new($"(0 - {Figure(Single())})", CrossKind.Number);
        if (token is ['\'', .., '\''])
            return new(token, CrossKind.Text);
        if (char.IsAsciiDigit(token[0]))
            return Term.Of(double.Parse(token, CultureInfo.InvariantCulture));
        if (Took("(") is null)
            return named(token) ?? throw new FormatException($"没有“{token}”这一列。");
        List<Term> given = [Either()];
        while (Took(",") is not null)
            given.Add(Either());
        return Closed(Call(token, given));
    }

    private Term Call(string name, List<Term> given) =>
        (name, given) switch
        {
            ("为空", [var one]) => new($"({one.Sql} IS NULL)", CrossKind.Truth),
            ("若空", [var one, _, ..]) => new($"COALESCE({string.Join(", ", given.Select(each => Sql(each, one.Kind)))})", one.Kind),
            ("当", [var test, var one]) => new($"(CASE WHEN {Sql(test, CrossKind.Truth)} THEN {one.Sql} END)", one.Kind),
            ("绝对值", [var one]) => new($"abs({Figure(one)})", CrossKind.Number),
            ("较大" or "较小", [var one, var other]) when (name == "较大" ? (one, other) : (other, one)) is var (high, low) => new(
                $"(CASE WHEN {Figure(one)} >= {Figure(other)} THEN {high.Sql} WHEN {one.Sql} < {other.Sql} THEN {low.Sql} END)",
                one.Kind
            ),
            ("包含", [var one, _, ..]) => AnyOf(given, word => $"replace({Words(one)}, {word}, '') <> {one.Sql}"),
            ("开头", [var one, _, ..]) => AnyOf(given, word => $"substr({Words(one)}, 1, length({word})) = {word}"),
            ("前", [var one, var count]) => new($"substr({Words(one)}, 1, CAST({Figure(count)} AS INTEGER))", CrossKind.Text),
            ("连", [var one, var other]) => new($"({Words(one)} || ' ' || {Words(other)})", CrossKind.Text),
            ("距离", [_, _, _, _]) => new(Distance(given.ConvertAll(Figure)), CrossKind.Number),
            ("截至", [var table]) => coverage.LastDay(TableOf(table)),
            ("覆盖", [var table, var from, var until]) => coverage.Holds(TableOf(table), named("区划")!.Value.Sql, Figure(from), Figure(until)),
            _ => throw new FormatException($"没有“{name}”这种算法，或者它的参数不对。"),
        };

    private static Term AnyOf(List<Term> given, Func<string, string> test) =>
        new($"COALESCE({string.Join(" OR ", given.Skip(1).Select(word => test(Words(word))))}, FALSE)", CrossKind.Truth);

    private static CrossTable TableOf(Term name) => CrossTables.Named(name.Sql.Trim('\'')) ?? throw new FormatException($"没有{name.Sql}这张表。");

    private static string Figure(Term term) => Sql(term, CrossKind.Number);

    private static string Words(Term term) => Sql(term, CrossKind.Text);

    private Term Closed(Term inner) => Took(")") is null ? throw new FormatException("条件里少了右括号。") : inner;

    private string? Took(params ReadOnlySpan<string> wanted) => tokens.TryPeek(out var next) && wanted.Contains(next) ? tokens.Dequeue() : null;

    [GeneratedRegex(@"'[^'\\\p{C}]*'|[0-9]{1,12}(\.[0-9]{1,9})?|\p{L}[\p{L}0-9.]*|<>|<=|>=|\S")]
    private static partial Regex Token();
}
