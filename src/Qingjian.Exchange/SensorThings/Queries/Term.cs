using Qingjian.Exchange.SensorThings.Model;
using Qingjian.Exchange.Series;

namespace Qingjian.Exchange.SensorThings.Queries;

/// <summary>A piece of <c>$filter</c> or <c>$orderby</c>.</summary>
internal abstract record Term(Sort Sort)
{
    /// <param name="bound">The entity itself, then one for each <see cref="Join"/>: null where there is none, unknown while none is chosen.</param>
    public abstract object? Evaluate(object?[] bound, Network network);

    /// <summary>The stretch in which the observation in the given slot must begin for the term to hold.</summary>
    public virtual Stretch AllowedStretch(int slot) => Stretch.Always;
}

internal sealed record Literal(object? Value) : Term(Values.SortOf(Value))
{
    public override object? Evaluate(object?[] bound, Network network) => Value;
}

/// <summary>A path from the entity in a slot along to-one links.</summary>
internal sealed record Way(int Slot, IReadOnlyList<Link> Links)
{
    public object? FindTarget(object?[] bound, Network network)
    {
        var at = bound[Slot];
        for (var step = 0; step < Links.Count && at is not null && at != Values.Unknown; step++)
            at = Links[step].Follow(at, network).First();
        return at;
    }
}

/// <summary>A to-many link within a filter. The filter holds if it holds for any one linked entity, which is the same entity wherever the path
/// occurs.</summary>
internal sealed record Join(string Path, Way From, Link Link);

/// <param name="Keys">The path into the nested parts of the value.</param>
internal sealed record Field(Way Way, Property Property, IReadOnlyList<string> Keys) : Term(Keys.Count > 0 ? Sort.Any : Property.Sort)
{
    public override object? Evaluate(object?[] bound, Network network) =>
        Way.FindTarget(bound, network) switch
        {
            null => null,
            var entity when entity == Values.Unknown || entity is Observation { Measured: null } => Values.Unknown,
            var entity => Keys.Aggregate(Property.Of(entity), (value, key) => Values.PartsOf(value)?.GetValueOrDefault(key)),
        };

    public bool IsTimeOf(int slot) => Way.Slot == slot && Property.Name == SensingEntities.PhenomenonTime && Keys.Count == 0;
}

/// <summary>An operator or a function.</summary>
internal sealed record Call(string Name, Sort Gives, Func<object?[], object?> Work, IReadOnlyList<Term> Arguments) : Term(Gives)
{
    // No period is longer than a day.
    private static readonly TimeSpan LongestPeriod = TimeSpan.FromDays(1);

    public override object? Evaluate(object?[] bound, Network network)
    {
        var (values, hasUnknown) = (new object?[Arguments.Count], false);
        for (var at = 0; at < values.Length; at++)
        {
            values[at] = Arguments[at].Evaluate(bound, network);
            hasUnknown |= values[at] == Values.Unknown;
        }
        // One operand of and/or may decide the result, whatever the other evaluates to.
        if (Name is "and" or "or" && values.Contains(Name == "or"))
            return Name == "or";
        return hasUnknown ? Values.Unknown : Apply(values);
    }

    public object? Apply(object?[] values)
    {
        try
        {
            return Work(values);
        }
        catch (Exception fault) when (fault is ArithmeticException or ArgumentException or ApplicationException)
        {
            throw UnansweredException.BadRequest($"{Name} 无法计算结果，请看是否除以零、数值或时间超出范围、图形无效");
        }
    }

    public override Stretch AllowedStretch(int slot) =>
        (Name, Arguments) switch
        {
            ("and", [var left, var right]) => left.AllowedStretch(slot).Intersect(right.AllowedStretch(slot)),
            ("or", [var left, var right]) => left.AllowedStretch(slot).SpanWith(right.AllowedStretch(slot)),
            (_, [Field field, Literal { Value: DateTimeOffset at }]) when field.IsTimeOf(slot) => AllowedStretch(
                at,
                Name is "gt" or "ge",
                Name is "lt" or "le"
            ),
            (_, [Literal { Value: DateTimeOffset at }, Field field]) when field.IsTimeOf(slot) => AllowedStretch(
                at,
                Name is "lt" or "le",
                Name is "gt" or "ge"
            ),
            _ => Stretch.Always,
        };

    private Stretch AllowedStretch(DateTimeOffset at, bool later, bool earlier) =>
        later ? Stretch.Since(at)
        : earlier ? Stretch.UpTo(at)
        : Name == "eq" ? Stretch.UpTo(at) with { From = Stretch.Since(at).From - LongestPeriod }
        : Stretch.Always;
}
