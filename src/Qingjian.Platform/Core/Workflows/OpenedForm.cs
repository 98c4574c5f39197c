using Qingjian.Platform.Core.Access;

namespace Qingjian.Platform.Core.Workflows;

/// <summary>A form for which known values are looked up.</summary>
/// <param name="Entity">The entity that the form acts on; the caller may see it.</param>
/// <param name="Part">Names the part of the entity that the form is about, such as a paper, a violation or a person. It is input of the caller.</param>
/// <param name="Caller">Who opened the form.</param>
/// <param name="Now">The present instant.</param>
/// <param name="Cancellation">Cancels.</param>
public sealed record OpenedForm(IStateful Entity, string? Part, Caller Caller, DateTimeOffset Now, CancellationToken Cancellation)
{
    private readonly Dictionary<Type, object?> cache = [];

    /// <summary>The present Beijing day.</summary>
    public DateOnly Today => BeijingTime.DayOf(Now);

    /// <summary>The name of the request's property whose value is being looked up.</summary>
    public string Field { get; internal init; } = "";

    /// <summary>Loads a value once for all fields of the form. The cache key is the value's type.</summary>
    public async Task<T> LoadOnce<T>(Func<Task<T>> load)
    {
        ArgumentNullException.ThrowIfNull(load);
        if (!cache.TryGetValue(typeof(T), out var value))
            cache[typeof(T)] = value = await load();
        return (T)value!;
    }

    /// <summary>Reads the property of a record that has the name of the field, for a fact that fills several fields.</summary>
    /// <returns>Null if the record is null or has no such property.</returns>
    public object? ReadFieldOf(object? record) => record?.GetType().GetProperty(Field)?.GetValue(record);

    /// <summary>Proposes today, for the day of something that is usually entered as it happens.</summary>
    public KnownValue ProposeToday() => new(Today, "默认为今天，可按实际日期修改", Path: null);

    /// <summary>Returns today if no earlier day is possible, and otherwise null. It is for a day from which a deadline runs or that a paper prints, which
    /// must not be guessed.</summary>
    /// <param name="earliest">The Beijing day of the event that has to come first.</param>
    /// <param name="earlierEvent">That event in Chinese, e.g. 文书今天制作.</param>
    public KnownValue? FindOnlyPossibleDay(DateOnly? earliest, string earlierEvent) =>
        earliest == Today ? new(Today, $"{earlierEvent}，只能是今天", Path: null) : null;
}
