using Qingjian.Matters.CrossChecks.Tables;

namespace Qingjian.Matters.CrossChecks.Comparing;

/// <summary>An SQL expression that both databases understand.</summary>
internal readonly record struct Term(string Sql, CrossKind Kind)
{
    public static Term Of(double number, CrossKind kind = CrossKind.Number) =>
        new(string.Create(CultureInfo.InvariantCulture, $"CAST({number:R} AS DOUBLE PRECISION)"), kind);

    public static Term Null(CrossKind kind) =>
        new($"CAST(NULL AS {(kind == CrossKind.Text ? "TEXT" : kind == CrossKind.Key ? "BIGINT" : "DOUBLE PRECISION")})", kind);

    public bool Fits(CrossKind kind) => Kind == kind || (Kind is CrossKind.Number or CrossKind.Day && kind is CrossKind.Number or CrossKind.Day);
}

/// <summary>Turns a formula of a check into SQL. Names are looked up and texts are restricted to plain characters, so typed input never becomes SQL. An
/// unreadable formula throws <see cref="FormatException"/> with a Chinese sentence.</summary>
internal sealed partial class Formula
{
    private readonly Queue<string> tokens;
    private readonly Func<string, Term?> findField;
    private readonly Coverage coverage;

    private Formula(string text, Func<string, Term?> findField, Coverage coverage) =>
        (tokens, this.findField, this.coverage) = (new(Token().Matches(text).Select(each => each.Value)), findField, coverage);

    public static Term Read(string text, Func<string, Term?> findField, Coverage coverage)
    {
        var formula = new Formula(text, findField, coverage);
        var term = formula.ParseOr();
        return formula.tokens.TryPeek(out var rest) ? throw new FormatException($"无法识别条件中的“{rest}”。") : term;
    }

    public static string Sql(Term term, CrossKind kind) =>
        term.Fits(kind) ? term.Sql : throw new FormatException("文字、数字和条件不能相互比较或计算，请核对所选的列。");

    /// <summary>A text as a formula writes it. It must hold neither a backslash nor a control character.</summary>
    public static string Quote(string text) => $"'{text.Replace("'", "''", StringComparison.Ordinal)}'";

    /// <summary>The conditions that all have to hold for the formula to hold.</summary>
    public static List<string> SplitAtAnd(string text)
    {
        var (parts, depth, start) = (new List<string>(), 0, 0);
        foreach (Match token in Token().Matches(text))
            switch (token.Value)
            {
                case "(" or ")":
                    depth += token.Value == "(" ? 1 : -1;
                    break;
                case "或" when depth == 0:
                    return [text];
                case "且" when depth == 0:
                    parts.Add(text[start..token.Index].Trim());
                    start = token.Index + 1;
                    break;
            }
        return [.. parts, text[start..].Trim()];
    }

    /// <summary>SQL for the kilometres between two places, accurate enough up to some hundreds.</summary>
    public static string DistanceSql(IReadOnlyList<string> degrees) =>
        $"sqrt(power(({degrees[0]} - {degrees[2]}) * 111.32 * cos(radians({degrees[1]})), 2) + power(({degrees[1]} - {degrees[3]}) * 110.9, 2))";

    private Term ParseOr() => ParseChain("或", "OR", () => ParseChain("且", "AND", ParseNot));

    private Term ParseChain(string word, string sql, Func<Term> next)
    {
        var left = next();
        while (TryTake(word) is not null)
            left = new($"({Sql(left, CrossKind.Truth)} {sql} {Sql(next(), CrossKind.Truth)})", CrossKind.Truth);
        return left;
    }

    private Term ParseNot() => TryTake("非") is null ? ParseComparison() : new($"(NOT {Sql(ParseNot(), CrossKind.Truth)})", CrossKind.Truth);

    private Term ParseComparison()
    {
        var left = ParseSum();
        if (TryTake("=", "<>", "<", "<=", ">", ">=") is not { } sign)
            return left;
        // Texts can be compared only for equality, because the databases sort them differently.
        var kind = sign is "=" or "<>" && left.Kind != CrossKind.Truth ? left.Kind : CrossKind.Number;
        return new($"({Sql(left, kind)} {sign} {Sql(ParseSum(), kind)})", CrossKind.Truth);
    }

    private Term ParseSum()
    {
        var left = ParseProduct();
        while (TryTake("+", "-") is { } sign && ParseProduct() is var right)
            left = new(
                $"({NumberSql(left)} {sign} {NumberSql(right)})",
                left.Kind == CrossKind.Day && right.Kind != CrossKind.Day ? CrossKind.Day : CrossKind.Number
            );
        return left;
    }

    private Term ParseProduct()
    {
        var left = ParsePrimary();
        while (TryTake("*", "/") is { } sign && NumberSql(ParsePrimary()) is var right)
            left = new($"(CAST({NumberSql(left)} AS DOUBLE PRECISION) {sign} {(sign == "/" ? $"NULLIF({right}, 0)" : right)})", CrossKind.Number);
        return left;
    }

    private Term ParsePrimary()
    {
        var token = tokens.TryDequeue(out var next) ? next : throw new FormatException("条件不完整。");
        if (token == "(")
            return ExpectClosingBracket(ParseOr());
        if (token == "-")
            return new($"(0 - {NumberSql(ParsePrimary())})", CrossKind.Number);
        if (token is ['\'', .., '\''])
            return new(token, CrossKind.Text);
        if (char.IsAsciiDigit(token[0]))
            return Term.Of(double.Parse(token, CultureInfo.InvariantCulture));
        if (TryTake("(") is null)
            return findField(token) ?? throw new FormatException($"没有“{token}”列。");
        List<Term> arguments = [ParseOr()];
        while (TryTake(",") is not null)
            arguments.Add(ParseOr());
        return ExpectClosingBracket(CompileCall(token, arguments));
    }

    private Term CompileCall(string name, List<Term> arguments) =>
        (name, arguments) switch
        {
            ("为空", [var one]) => new($"({one.Sql} IS NULL)", CrossKind.Truth),
            ("若空", [var one, _, ..]) => new($"COALESCE({string.Join(", ", arguments.Select(each => Sql(each, one.Kind)))})", one.Kind),
            ("当", [var test, var one]) => new($"(CASE WHEN {Sql(test, CrossKind.Truth)} THEN {one.Sql} END)", one.Kind),
            ("绝对值", [var one]) => new($"abs({NumberSql(one)})", CrossKind.Number),
            ("取整", [var one]) => new($"round(CAST({NumberSql(one)} AS DOUBLE PRECISION))", CrossKind.Number),
            ("当日", [var one]) => new($"floor({NumberSql(one)})", CrossKind.Day),
            ("数值", [var one]) => ReadNumber(TextSql(one)),
            ("较大" or "较小", [var one, var other]) when (name == "较大" ? (one, other) : (other, one)) is var (high, low) => new(
                $"(CASE WHEN {NumberSql(one)} >= {NumberSql(other)} THEN {high.Sql} WHEN {one.Sql} < {other.Sql} THEN {low.Sql} END)",
                one.Kind
            ),
            ("包含", [var one, _, ..]) => AnyOf(arguments, word => $"replace({TextSql(one)}, {word}, '') <> {one.Sql}"),
            ("开头", [var one, _, ..]) => AnyOf(arguments, word => $"substr({TextSql(one)}, 1, length({word})) = {word}"),
            ("前", [var one, var count]) => new($"substr({TextSql(one)}, 1, CAST({NumberSql(count)} AS INTEGER))", CrossKind.Text),
            ("连", [var one, var other]) => new($"({TextSql(one)} || ' ' || {TextSql(other)})", CrossKind.Text),
            ("距离", [_, _, _, _]) => new(DistanceSql(arguments.ConvertAll(NumberSql)), CrossKind.Number),
            ("截至", [var table]) => coverage.LastDay(TableOf(table)),
            ("覆盖", [var table, var from, var until]) => coverage.CoversCondition(
                TableOf(table),
                findField("区划")!.Value.Sql,
                NumberSql(from),
                NumberSql(until)
            ),
            _ => throw new FormatException($"没有“{name}”算法，或其参数不正确。"),
        };

    // Only digits with at most one point are a number, so that <0.01 or 未检出 stays empty.
    private static Term ReadNumber(string text)
    {
        var digits = $"length(replace({text}, '.', ''))";
        var isNumber = $"ltrim({text}, '0123456789.') = '' AND {digits} BETWEEN 1 AND 30 AND length({text}) - {digits} <= 1";
        return new($"(CASE WHEN {isNumber} THEN CAST({text} AS DOUBLE PRECISION) END)", CrossKind.Number);
    }

    private static Term AnyOf(List<Term> arguments, Func<string, string> test) =>
        new($"COALESCE({string.Join(" OR ", arguments.Skip(1).Select(word => test(TextSql(word))))}, FALSE)", CrossKind.Truth);

    private CrossTable TableOf(Term name) => coverage.Tables.FindByName(name.Sql.Trim('\'')) ?? throw new FormatException($"没有{name.Sql}表。");

    private static string NumberSql(Term term) => Sql(term, CrossKind.Number);

    private static string TextSql(Term term) => Sql(term, CrossKind.Text);

    private Term ExpectClosingBracket(Term inner) => TryTake(")") is null ? throw new FormatException("条件中缺少右括号。") : inner;

    private string? TryTake(params ReadOnlySpan<string> wanted) => tokens.TryPeek(out var next) && wanted.Contains(next) ? tokens.Dequeue() : null;

    [GeneratedRegex(@"'([^'\\\p{C}]|'')*'|[0-9]{1,12}(\.[0-9]{1,9})?|\p{L}[\p{L}0-9.]*|<>|<=|>=|\S")]
    private static partial Regex Token();
}
