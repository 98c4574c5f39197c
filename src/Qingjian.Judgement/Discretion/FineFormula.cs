using System.Globalization;
using NCalc;
using NCalc.Exceptions;

namespace Qingjian.Judgement;

/// <summary>
/// The formula of a table: numbers, <c>+ - * /</c>, brackets, <c>min(…)</c>, <c>max(…)</c>, the ids of its factors, and <c>LOW</c> and <c>HIGH</c> for the
/// ends of the statutory range. It is parsed, never run: whatever else the parser knows is refused, and all arithmetic is decimal.
/// </summary>
internal static class FineFormula
{
    private const int Longest = 500;

    private static readonly LogicalExpressionParserOptions Reading = new() { FloatingPointNumberType = FloatingPointNumberType.Decimal };

    /// <param name="formula">As the table writes it.</param>
    /// <param name="values">By name, in capitals.</param>
    public static Outcome<decimal> Compute(string formula, IReadOnlyDictionary<string, decimal> values)
    {
        if (formula.Length > Longest)
            return Wrong($"不能超过{Longest}个字符");
        try
        {
            return Value(LogicalExpressionParser.Parse(formula, Reading, CultureInfo.InvariantCulture, CancellationToken.None), values);
        }
        catch (NCalcException)
        {
            return Wrong("读不懂，请核对括号和运算符");
        }
        catch (NotSupportedException strange)
        {
            return Wrong(strange.Message);
        }
        catch (ArithmeticException)
        {
            return Wrong("除以了零，或者数值过大");
        }
    }

    private static Refusal Wrong(string why) => Refusal.Of("discretion-formula", $"公式{why}。");

    private static decimal Value(LogicalExpression part, IReadOnlyDictionary<string, decimal> values)
    {
        return part switch
        {
            ValueExpression { Value: int or long or decimal or double } number => Convert.ToDecimal(number.Value, CultureInfo.InvariantCulture),
            Identifier name => values.TryGetValue(name.Name.ToUpperInvariant(), out var value)
                ? value
                : throw new NotSupportedException($"中的“{name.Name}”不是因素编号，也不是LOW、HIGH"),
            UnaryExpression { Type: UnaryExpressionType.Negate } minus => -Of(minus.Expression),
            BinaryExpression { Type: BinaryExpressionType.Plus } sum => Of(sum.LeftExpression) + Of(sum.RightExpression),
            BinaryExpression { Type: BinaryExpressionType.Minus } rest => Of(rest.LeftExpression) - Of(rest.RightExpression),
            BinaryExpression { Type: BinaryExpressionType.Times } product => Of(product.LeftExpression) * Of(product.RightExpression),
            BinaryExpression { Type: BinaryExpressionType.Div } share => Of(share.LeftExpression) / Of(share.RightExpression),
            Function { Parameters.Count: > 0 } call when Named(call, "min") => call.Parameters.Select(Of).Min(),
            Function { Parameters.Count: > 0 } call when Named(call, "max") => call.Parameters.Select(Of).Max(),
            _ => throw new NotSupportedException("只能用数字、因素编号、LOW、HIGH、加减乘除、括号和min、max"),
        };

        decimal Of(LogicalExpression inner) => Value(inner, values);
    }

    private static bool Named(Function call, string name) => call.Identifier.Name.Equals(name, StringComparison.OrdinalIgnoreCase);
}
