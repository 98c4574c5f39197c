using System.Globalization;
using NCalc;
using NCalc.Exceptions;

namespace Qingjian.Judgement.Discretion;

/// <summary>
/// The formula of a table: numbers, <c>+ - * / ^</c>, brackets, <c>min max mean pow floor ceil round</c>, the ids of its factors, and <c>LOW</c> and
/// <c>HIGH</c> for the ends of the statutory range. It is parsed, never run: whatever else the parser knows is refused, and all arithmetic is decimal.
/// </summary>
internal static class FineFormula
{
    public const string Low = "LOW",
        High = "HIGH";

    private const int MaxLength = 500,
        MaxExponent = 10,
        MaxPlaces = 8;

    private static readonly LogicalExpressionParserOptions ParserOptions = new() { FloatingPointNumberType = FloatingPointNumberType.Decimal };

    /// <param name="formula">As the table writes it.</param>
    /// <param name="factors">The value of each factor, by its id in capitals. A factor that does not apply is null, which counts as zero outside a
    /// mean.</param>
    /// <param name="min">The statutory minimum.</param>
    /// <param name="max">The statutory maximum.</param>
    public static Outcome<decimal> Compute(string formula, IReadOnlyDictionary<string, decimal?> factors, decimal min, decimal max)
    {
        if (formula.Length > MaxLength)
            return RefuseFormula($"不能超过{MaxLength}个字符");
        try
        {
            return Evaluate(Parse(formula));
        }
        catch (NCalcException)
        {
            return RefuseFormula("无法识别，请核对括号和运算符");
        }
        catch (NotSupportedException unsupported)
        {
            return RefuseFormula(unsupported.Message);
        }
        catch (ArithmeticException)
        {
            return RefuseFormula("除以了零，或数值过大");
        }

        decimal Evaluate(LogicalExpression part) =>
            part switch
            {
                ValueExpression { Value: int number } => number,
                ValueExpression { Value: long number } => number,
                ValueExpression { Value: decimal number } => number,
                ValueExpression { Value: double number } => number.ToDecimal(),
                Identifier name => name.Name.ToUpperInvariant() switch
                {
                    Low => min,
                    High => max,
                    var id when factors.TryGetValue(id, out var value) => value ?? 0,
                    _ => throw new NotSupportedException($"中的“{name.Name}”不是因素编号，也不是LOW、HIGH"),
                },
                UnaryExpression { Type: UnaryExpressionType.Negate } minus => -Evaluate(minus.Expression),
                BinaryExpression { Type: BinaryExpressionType.Plus } sum => Evaluate(sum.LeftExpression) + Evaluate(sum.RightExpression),
                BinaryExpression { Type: BinaryExpressionType.Minus } difference => Evaluate(difference.LeftExpression) - Evaluate(difference.RightExpression),
                BinaryExpression { Type: BinaryExpressionType.Times } product => Evaluate(product.LeftExpression) * Evaluate(product.RightExpression),
                BinaryExpression { Type: BinaryExpressionType.Div } quotient => Evaluate(quotient.LeftExpression) / Evaluate(quotient.RightExpression),
                BinaryExpression { Type: BinaryExpressionType.Exponentiation } power => RaiseToPower(
                    Evaluate(power.LeftExpression),
                    Evaluate(power.RightExpression)
                ),
                Function { Parameters.Count: > 0 } call => CallFunction(NameOf(call), [.. SelectArguments(call, factors).Select(Evaluate)]),
                _ => throw UnsupportedSyntax(),
            };
    }

    /// <summary>The parser treats <c>^</c> as exclusive or, which binds less tightly than a sum; its power operator is <c>**</c>.</summary>
    public static LogicalExpression Parse(string formula) =>
        LogicalExpressionParser.Parse(
            formula.Replace("^", "**", StringComparison.Ordinal),
            ParserOptions,
            CultureInfo.InvariantCulture,
            CancellationToken.None
        );

    /// <summary>The name of a function, also where it is written as in a spreadsheet.</summary>
    public static string NameOf(Function call) =>
        call.Identifier.Name.ToLowerInvariant() switch
        {
            "average" or "avg" => "mean",
            "power" => "pow",
            "ceiling" => "ceil",
            var name => name,
        };

    /// <summary>The arguments that count. A mean leaves out those whose factors do not apply; min and max do so while another factor is left.</summary>
    public static List<LogicalExpression> SelectArguments(Function call, IReadOnlyDictionary<string, decimal?> factors)
    {
        var remaining = call.Parameters.Where(each => !ListGrades(each).Any() || Applies(each)).ToList();
        return NameOf(call) == "mean" || (NameOf(call) is "min" or "max" && remaining.Exists(Applies)) ? remaining : [.. call.Parameters];

        bool Applies(LogicalExpression part) => ListGrades(part).Any(grade => grade is not null);

        IEnumerable<decimal?> ListGrades(LogicalExpression part) =>
            part switch
            {
                Identifier name when factors.TryGetValue(name.Name.ToUpperInvariant(), out var grade) => [grade],
                UnaryExpression one => ListGrades(one.Expression),
                BinaryExpression both => ListGrades(both.LeftExpression).Concat(ListGrades(both.RightExpression)),
                Function inner => inner.Parameters.SelectMany(ListGrades),
                _ => [],
            };
    }

    private static decimal CallFunction(string name, List<decimal> values) =>
        (name, values) switch
        {
            ("min", _) => values.Min(),
            ("max", _) => values.Max(),
            ("mean", _) => values.DefaultIfEmpty().Average(),
            ("pow", [var number, var exponent]) => RaiseToPower(number, exponent),
            ("floor", [var number]) => Math.Floor(RoundOffError(number)),
            ("ceil", [var number]) => Math.Ceiling(RoundOffError(number)),
            ("round", [var number]) => Math.Round(RoundOffError(number), MidpointRounding.AwayFromZero),
            ("round", [var number, var places]) => Math.Round(
                RoundOffError(number),
                RequireInteger(places, MaxPlaces, "保留的小数位数"),
                MidpointRounding.AwayFromZero
            ),
            ("pow" or "floor" or "ceil" or "round", _) => throw new NotSupportedException(
                "中函数的写法应为pow(数,次数)、floor(数)、ceil(数)、round(数)或者round(数,位数)"
            ),
            _ => throw UnsupportedSyntax(),
        };

    // A third times three is slightly less than one, and must not be rounded down to zero.
    private static decimal RoundOffError(decimal number) => Math.Round(number, 12);

    private static decimal RaiseToPower(decimal number, decimal exponent) =>
        Enumerable.Repeat(number, RequireInteger(exponent, MaxExponent, "乘方的次数")).Aggregate(1m, (product, each) => product * each);

    private static int RequireInteger(decimal number, int max, string what) =>
        decimal.IsInteger(number) && number >= 0 && number <= max ? (int)number : throw new NotSupportedException($"中{what}应为0至{max}的整数");

    private static NotSupportedException UnsupportedSyntax() =>
        new("只能用数字、因素编号、LOW、HIGH、加减乘除、乘方（^）、括号和min、max、mean、pow、floor、ceil、round");

    private static Refusal RefuseFormula(string why) => Refusal.Of("discretion-formula", $"公式{why}。");
}
