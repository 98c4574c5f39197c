using NetTopologySuite.Geometries;
using Qingjian.Exchange.SensorThings.Model;

namespace Qingjian.Exchange.SensorThings.Queries;

/// <summary>The built-in query functions. Each returns null for a missing value or a value of the wrong type.</summary>
internal static class Functions
{
    private sealed record Function(string Name, Sort Gives, Sort[] Takes, Func<object[], object?> Work);

    private static readonly ILookup<string, Function> All = new[]
    {
        OfTexts("substringof", Sort.Truth, (part, text) => text.Contains(part, StringComparison.Ordinal)),
        OfTexts("contains", Sort.Truth, (text, part) => text.Contains(part, StringComparison.Ordinal)),
        OfTexts("startswith", Sort.Truth, (text, part) => text.StartsWith(part, StringComparison.Ordinal)),
        OfTexts("endswith", Sort.Truth, (text, part) => text.EndsWith(part, StringComparison.Ordinal)),
        // The standard's example counts from one here, but from zero in substring.
        OfTexts("indexof", Sort.Number, (text, part) => text.IndexOf(part, StringComparison.Ordinal) is >= 0 and var at ? at + 1m : -1m),
        OfTexts("concat", Sort.Text, (text, more) => text + more),
        Of<string>("length", Sort.Text, Sort.Number, text => (decimal)text.Length),
        Of<string>("tolower", Sort.Text, Sort.Text, text => text.ToLowerInvariant()),
        Of<string>("toupper", Sort.Text, Sort.Text, text => text.ToUpperInvariant()),
        Of<string>("trim", Sort.Text, Sort.Text, text => text.Trim()),
        new("substring", Sort.Text, [Sort.Text, Sort.Number], all => Part((string)all[0], (decimal)all[1], int.MaxValue)),
        new("substring", Sort.Text, [Sort.Text, Sort.Number, Sort.Number], all => Part((string)all[0], (decimal)all[1], (decimal)all[2])),
        OfTime("year", at => at.Year),
        OfTime("month", at => at.Month),
        OfTime("day", at => at.Day),
        OfTime("hour", at => at.Hour),
        OfTime("minute", at => at.Minute),
        OfTime("second", at => at.Second),
        OfTime("fractionalseconds", at => at.Millisecond / 1000m),
        OfTime("totaloffsetminutes", at => at.TotalOffsetMinutes),
        Of<DateTimeOffset>("date", Sort.Time, Sort.Time, at => BeijingTime.InstantOf(at.Date)),
        Of<DateTimeOffset>("time", Sort.Time, Sort.Span, at => at.TimeOfDay),
        new("mindatetime", Sort.Time, [], _ => DateTimeOffset.MinValue),
        new("maxdatetime", Sort.Time, [], _ => DateTimeOffset.MaxValue),
        Of<decimal>("round", Sort.Number, Sort.Number, number => Math.Round(number, MidpointRounding.AwayFromZero)),
        Of<decimal>("floor", Sort.Number, Sort.Number, number => Math.Floor(number)),
        Of<decimal>("ceiling", Sort.Number, Sort.Number, number => Math.Ceiling(number)),
        Of<Geometry>("geo.length", Sort.Shape, Sort.Number, shape => shape.Length.ToDecimal()),
        new("geo.distance", Sort.Number, [Sort.Shape, Sort.Shape], all => ((Geometry)all[0]).Distance((Geometry)all[1]).ToDecimal()),
        OfShapes("geo.intersects", (a, b) => a.Intersects(b)),
        OfShapes("st_equals", (a, b) => a.EqualsTopologically(b)),
        OfShapes("st_disjoint", (a, b) => a.Disjoint(b)),
        OfShapes("st_touches", (a, b) => a.Touches(b)),
        OfShapes("st_within", (a, b) => a.Within(b)),
        OfShapes("st_overlaps", (a, b) => a.Overlaps(b)),
        OfShapes("st_crosses", (a, b) => a.Crosses(b)),
        OfShapes("st_intersects", (a, b) => a.Intersects(b)),
        OfShapes("st_contains", (a, b) => a.Contains(b)),
        new("st_relate", Sort.Truth, [Sort.Shape, Sort.Shape, Sort.Text], all => ((Geometry)all[0]).Relate((Geometry)all[1], (string)all[2])),
    }.ToLookup(function => function.Name);

    public static Call Called(string name, IReadOnlyList<Term> arguments)
    {
        if (!All.Contains(name))
            throw UnansweredException.Unsupported($"函数 {name}");
        var function = All[name]
            .FirstOrDefault(each => each.Takes.Length == arguments.Count && each.Takes.Zip(arguments).All(pair => Fits(pair.First, pair.Second)))
            ?? throw UnansweredException.Wrong($"函数 {name} 的参数个数或者类型不对");
        return new(
            name,
            function.Gives,
            values => values.Select(Values.SortOf).SequenceEqual(function.Takes) ? function.Work([.. values.Select(value => Values.Plain(value)!)]) : null,
            arguments
        );
    }

    private static bool Fits(Sort taken, Term given) => given.Sort == taken || given.Sort is Sort.Any;

    private static string Part(string text, decimal start, decimal length) =>
        string.Concat(text.Skip((int)Math.Clamp(start, 0, text.Length)).Take((int)Math.Clamp(length, 0, text.Length)));

    private static Function Of<T>(string name, Sort takes, Sort gives, Func<T, object> work) => new(name, gives, [takes], all => work((T)all[0]));

    private static Function OfTime(string name, Func<DateTimeOffset, decimal> work) => Of<DateTimeOffset>(name, Sort.Time, Sort.Number, at => work(at));

    private static Function OfTexts(string name, Sort gives, Func<string, string, object> work) =>
        new(name, gives, [Sort.Text, Sort.Text], all => work((string)all[0], (string)all[1]));

    private static Function OfShapes(string name, Func<Geometry, Geometry, bool> work) =>
        new(name, Sort.Truth, [Sort.Shape, Sort.Shape], all => work((Geometry)all[0], (Geometry)all[1]));
}
