using System.Globalization;
using NCalc;

namespace Qingjian.Judgement.Discretion;

/// <summary>Writes the formula of a table for a reader: first with names, then with the numbers of the case.</summary>
internal static class FormulaText
{
    private const int Sum = 1,
        Product = 2,
        Power = 3,
        Single = 4;

    /// <param name="formula">A formula that <see cref="FineFormula"/> has already computed.</param>
    /// <param name="factors">What each factor counts, by its id in capitals; null where it does not apply.</param>
    /// <param name="min">The statutory minimum.</param>
    /// <param name="max">The statutory maximum.</param>
    public static string Of(string formula, IReadOnlyDictionary<string, decimal?> factors, decimal min, decimal max)
    {
        var parsed = FineFormula.Parse(formula);
        var named = Write(
            parsed,
            name =>
                name switch
                {
                    FineFormula.Low => "法定下限",
                    FineFormula.High => "法定上限",
                    _ => name,
                },
            call => [.. call.Parameters]
        );
        var filled = Write(parsed, Filled, call => FineFormula.Counted(call, factors));
        return $"{named} = {filled}";

        string Filled(string name) =>
            name switch
            {
                FineFormula.Low => FineSteps.Yuan(min),
                FineFormula.High => FineSteps.Yuan(max),
                _ => factors[name] is < 0 and var negative ? $"({FineSteps.Number(negative)})" : FineSteps.Number(factors[name] ?? 0),
            };
    }

    private static string Write(LogicalExpression whole, Func<string, string> shown, Func<Function, List<LogicalExpression>> arguments)
    {
        return Within(whole, 0);

        string Within(LogicalExpression part, int needed) => Part(part) is var (text, binds) && binds < needed ? $"({text})" : text;

        (string Text, int Binds) Part(LogicalExpression part) =>
            part switch
            {
                Identifier name => (shown(name.Name.ToUpperInvariant()), Single),
                UnaryExpression minus => ($"-{Within(minus.Expression, Single)}", 0),
                BinaryExpression { Type: BinaryExpressionType.Plus } both => Joined(both, " + ", Sum),
                BinaryExpression { Type: BinaryExpressionType.Minus } both => Joined(both, " - ", Sum),
                BinaryExpression { Type: BinaryExpressionType.Times } both => Joined(both, " × ", Product),
                BinaryExpression { Type: BinaryExpressionType.Div } both => Joined(both, " ÷ ", Product),
                BinaryExpression both => Raised(both.LeftExpression, both.RightExpression),
                Function call => Called(FineFormula.NameOf(call), arguments(call)),
                _ => (Convert.ToString(((ValueExpression)part).Value, CultureInfo.InvariantCulture)!, Single),
            };

        (string, int) Joined(BinaryExpression both, string sign, int binds) =>
            (Within(both.LeftExpression, binds) + sign + Within(both.RightExpression, binds + 1), binds);

        (string, int) Raised(LogicalExpression number, LogicalExpression exponent) => ($"{Within(number, Single)}的{Within(exponent, Single)}次方", Power);

        (string, int) Called(string name, List<LogicalExpression> all)
        {
            var listed = string.Join('；', all.Select(each => Within(each, 0)));
            return name switch
            {
                "pow" => Raised(all[0], all[1]),
                "mean" => (all.Count == 0 ? "0" : $"平均值({listed})", Single),
                "min" => ($"最小值({listed})", Single),
                "max" => ($"最大值({listed})", Single),
                "floor" => ($"向下取整({listed})", Single),
                "ceil" => ($"向上取整({listed})", Single),
                _ => (all.Count == 1 ? $"四舍五入取整({listed})" : $"四舍五入({Within(all[0], 0)}，保留{Within(all[1], Single)}位小数)", Single),
            };
        }
    }
}
