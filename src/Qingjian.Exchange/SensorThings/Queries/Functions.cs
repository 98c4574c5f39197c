using NetTopologySuite.Geometries;
using Qingjian.Exchange.SensorThings.Model;

namespace Qingjian.Exchange.SensorThings.Queries;

/// <summary>The built-in query functions. Each returns null for a missing value or a value of the wrong type.</summary>
internal static class Functions
{
    private sealed record Function(string Name, Sort Gives, Sort[] Takes, Func<object[], object?> Work);

    private static readonly ILookup<string, Function> All = new[]
    {
        TextFunction("substringof", Sort.Truth, (part, text) => text.Contains(part, StringComparison.Ordinal)),
        TextFunction("contains", Sort.Truth, (text, part) => text.Contains(part, StringComparison.Ordinal)),
        TextFunction("startswith", Sort.Truth, (text, part) => text.StartsWith(part, StringComparison.Ordinal)),
        TextFunction("endswith", Sort.Truth, (text, part) => text.EndsWith(part, StringComparison.Ordinal)),
        // The standard's example counts from one here, but from zero in substring.
        TextFunction("indexof", Sort.Number, (text, part) => text.IndexOf(part, StringComparison.Ordinal) is >= 0 and var at ? at + 1m : -1m),
        TextFunction("concat", Sort.Text, (text, more) => text + more),
        UnaryFunction<string>("length", Sort.Text, Sort.Number, text => (decimal)text.Length),
        UnaryFunction<string>("tolower", Sort.Text, Sort.Text, text => text.ToLowerInvariant()),
        UnaryFunction<string>("toupper", Sort.Text, Sort.Text, text => text.ToUpperInvariant()),
        UnaryFunction<string>("trim", Sort.Text, Sort.Text, text => text.Trim()),
        new("substring", Sort.Text, [Sort.Text, Sort.Number], all => Substring((string)all[0], (decimal)all[1], int.MaxValue)),
        new("substring", Sort.Text, [Sort.Text, Sort.Number, Sort.Number], all => Substring((string)all[0], (decimal)all[1], (decimal)all[2])),
        TimeFunction("year", at => at.Year),
        TimeFunction("month", at => at.Month),
        TimeFunction("day", at => at.Day),
        TimeFunction("hour", at => at.Hour),
        TimeFunction("minute", at => at.Minute),
        TimeFunction("second", at => at.Second),
        TimeFunction("fractionalseconds", at => at.Millisecond / 1000m),
        TimeFunction("totaloffsetminutes", at => at.TotalOffsetMinutes),
        UnaryFunction<DateTimeOffset>("date", Sort.Time, Sort.Time, at => BeijingTime.InstantOf(at.Date)),
        UnaryFunction<DateTimeOffset>("time", Sort.Time, Sort.Span, at => at.TimeOfDay),
        new("mindatetime", Sort.Time, [], _ => DateTimeOffset.MinValue),
        new("maxdatetime", Sort.Time, [], _ => DateTimeOffset.MaxValue),
        UnaryFunction<decimal>("round", Sort.Number, Sort.Number, number => Math.Round(number, MidpointRounding.AwayFromZero)),
        UnaryFunction<decimal>("floor", Sort.Number, Sort.Number, number => Math.Floor(number)),
        UnaryFunction<decimal>("ceiling", Sort.Number, Sort.Number, number => Math.Ceiling(number)),
        UnaryFunction<Geometry>("geo.length", Sort.Shape, Sort.Number, shape => shape.Length.ToDecimal()),
        new("geo.distance", Sort.Number, [Sort.Shape, Sort.Shape], all => ((Geometry)all[0]).Distance((Geometry)all[1]).ToDecimal()),
        ShapeFunction("geo.intersects", (a, b) => a.Intersects(b)),
        ShapeFunction("st_equals", (a, b) => a.EqualsTopologically(b)),
        ShapeFunction("st_disjoint", (a, b) => a.Disjoint(b)),
        ShapeFunction("st_touches", (a, b) => a.Touches(b)),
        ShapeFunction("st_within", (a, b) => a.Within(b)),
        ShapeFunction("st_overlaps", (a, b) => a.Overlaps(b)),
        ShapeFunction("st_crosses", (a, b) => a.Crosses(b)),
        ShapeFunction("st_intersects", (a, b) => a.Intersects(b)),
        ShapeFunction("st_contains", (a, b) => a.Contains(b)),
        new("st_relate", Sort.Truth, [Sort.Shape, Sort.Shape, Sort.Text], all => ((Geometry)all[0]).Relate((Geometry)all[1], (string)all[2])),
    }.ToLookup(function => function.Name);

    public static Call BindCall(string name, IReadOnlyList<Term> arguments)
    {
        if (!All.Contains(name))
            throw UnansweredException.Unsupported($"函数 {name}");
        var function = All[name]
            .FirstOrDefault(each => each.Takes.Length == arguments.Count && each.Takes.Zip(arguments).All(pair => Fits(pair.First, pair.Second)))
            ?? throw UnansweredException.BadRequest($"函数 {name} 的参数个数或类型不正确");
        return new(
            name,
            function.Gives,
            values =>
                values.Select(Values.SortOf).SequenceEqual(function.Takes) ? function.Work([.. values.Select(value => Values.ToComparable(value)!)]) : null,
            arguments
        );
    }

    private static bool Fits(Sort expected, Term given) => given.Sort == expected || given.Sort is Sort.Any;

    private static string Substring(string text, decimal start, decimal length) =>
        string.Concat(text.Skip((int)Math.Clamp(start, 0, text.Length)).Take((int)Math.Clamp(length, 0, text.Length)));

    private static Function UnaryFunction<T>(string name, Sort takes, Sort gives, Func<T, object> work) => new(name, gives, [takes], all => work((T)all[0]));

    private static Function TimeFunction(string name, Func<DateTimeOffset, decimal> work) =>
        UnaryFunction<DateTimeOffset>(name, Sort.Time, Sort.Number, at => work(at));

    private static Function TextFunction(string name, Sort gives, Func<string, string, object> work) =>
        new(name, gives, [Sort.Text, Sort.Text], all => work((string)all[0], (string)all[1]));

    private static Function ShapeFunction(string name, Func<Geometry, Geometry, bool> work) =>
        new(name, Sort.Truth, [Sort.Shape, Sort.Shape], all => work((Geometry)all[0], (Geometry)all[1]));
}
