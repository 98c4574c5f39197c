using NetTopologySuite.Geometries;
using Qingjian.Exchange.SensorThings.Model;
using Qingjian.Exchange.Series;

namespace Qingjian.Exchange.SensorThings.Queries;

/// <summary>The built-in filter operations.</summary>
internal static class Operators
{
    /// <summary>The operators by precedence, lowest first.</summary>
    public static readonly string[][] PrecedenceLevels =
    [
        ["or"],
        ["and"],
        ["eq", "ne"],
        ["gt", "ge", "lt", "le"],
        ["add", "sub"],
        ["mul", "div", "mod"],
    ];

    public static Call BuildNot(Term term) =>
        term.Sort is Sort.Truth or Sort.Any
            ? new("not", Sort.Truth, values => !(values[0] as bool?), [term])
            : throw UnansweredException.BadRequest("not 后面要跟一个条件，比较式请加括号");

    public static Call BuildBinary(string name, Term left, Term right)
    {
        var eitherUntyped = left.Sort is Sort.Any || right.Sort is Sort.Any;
        Func<object?[], object?> calculate = values => Calculate(name, values[0], values[1]);
        (Sort Gives, Func<object?[], object?> Work) operation = (name, left.Sort, right.Sort) switch
        {
            ("and", Sort.Truth or Sort.Any, Sort.Truth or Sort.Any) => (Sort.Truth, values => (values[0] as bool?) & (values[1] as bool?)),
            ("or", Sort.Truth or Sort.Any, Sort.Truth or Sort.Any) => (Sort.Truth, values => (values[0] as bool?) | (values[1] as bool?)),
            ("eq" or "ne" or "gt" or "ge" or "lt" or "le", _, _) when eitherUntyped || left.Sort == right.Sort => (Sort.Truth, values =>
                Compare(name, values[0], values[1])
            ),
            ("add" or "sub" or "mul" or "div" or "mod", Sort.Number or Sort.Any, Sort.Number or Sort.Any) => (Sort.Number, calculate),
            ("add" or "sub", Sort.Time, Sort.Span) => (Sort.Time, calculate),
            ("sub", Sort.Time, Sort.Time) => (Sort.Span, calculate),
            _ => throw UnansweredException.BadRequest($"{name} 两边的类型不相配（文字加单引号，数字和时间不加）"),
        };
        return new(name, operation.Gives, operation.Work, [left, right]);
    }

    // A period is later than an instant by its beginning, earlier by its end, and equal to each instant within it.
    private static bool Compare(string name, object? left, object? right) =>
        (name, left, right) switch
        {
            ("ne", _, _) => !Compare("eq", left, right),
            ("gt", _, _) => Compare("lt", right, left),
            ("ge", _, _) => Compare("le", right, left),
            ("eq", Stretch period, DateTimeOffset at) => period.Contains(at),
            ("eq", DateTimeOffset at, Stretch period) => period.Contains(at),
            ("eq", Geometry a, Geometry b) => a.EqualsTopologically(b),
            ("eq", _, _) => Equals(left, right),
            (_, Stretch period, _) => Values.Compare(period.Until, right) <= 0,
            ("lt", _, _) => Values.Compare(left, right) < 0,
            _ => Values.Compare(left, right) <= 0,
        };

    private static object? Calculate(string name, object? left, object? right) =>
        (name, left, right) switch
        {
            ("add", decimal a, decimal b) => a + b,
            ("sub", decimal a, decimal b) => a - b,
            ("mul", decimal a, decimal b) => a * b,
            ("div", decimal a, decimal b) => a / b,
            ("mod", decimal a, decimal b) => a % b,
            ("sub", _, TimeSpan span) => Calculate("add", left, -span),
            ("add", Stretch period, TimeSpan span) => new Stretch(period.From + span, period.Until + span),
            ("add", DateTimeOffset at, TimeSpan span) => at + span,
            ("sub", _, _) => (Values.ToComparable(left) as DateTimeOffset?) - (Values.ToComparable(right) as DateTimeOffset?),
            _ => null,
        };
}
