namespace Qingjian.Platform.Datasets;

/// <summary>How the values of rows become one number.</summary>
public enum Aggregate
{
    /// <summary>How many rows take part; nought for none.</summary>
    Count,

    /// <summary>Their sum; nought for none.</summary>
    Sum,

    /// <summary>Their mean; this and the following have no value without rows.</summary>
    Mean,

    /// <summary>The middle one, or the mean of the two in the middle.</summary>
    Median,

    /// <summary>The least value that nine tenths of the rows do not exceed.</summary>
    NinthDecile,

    /// <summary>Percent of the rows of which something holds.</summary>
    Rate,

    /// <summary>The sum of their parts in percent of the sum of their wholes.</summary>
    Ratio,
}

/// <summary>A number that is worked out of rows. The rows behind it are exactly those that have a value.</summary>
/// <param name="Key">Stable name.</param>
/// <param name="Title">Chinese heading.</param>
/// <param name="Unit">E.g. 件, 元, %.</param>
/// <param name="Definition">What is counted and what is not, in Chinese.</param>
/// <param name="How">How rows become one number.</param>
/// <param name="Of">The value of a row; null where it takes no part.</param>
public sealed record Measure(string Key, string Title, string Unit, string Definition, Aggregate How, Func<CountedRow, decimal?> Of)
{
    /// <summary>What the value of a row is a part of; one, but in a ratio.</summary>
    public Func<CountedRow, decimal> Whole { get; init; } = _ => 1;

    /// <summary>Counts the rows that meet a condition.</summary>
    public static Measure Count<TRow>(string key, string title, string unit, string definition, Func<TRow, bool> counts)
        where TRow : CountedRow => new(key, title, unit, definition, Aggregate.Count, row => counts((TRow)row) ? 1 : null);

    /// <summary>Adds up, or takes the mean, median or ninth decile of a value.</summary>
    public static Measure Over<TRow>(Aggregate how, string key, string title, string unit, string definition, Func<TRow, decimal?> value)
        where TRow : CountedRow => new(key, title, unit, definition, how, row => value((TRow)row));

    /// <summary>Percent of the rows of which something holds, among those of which it is known.</summary>
    public static Measure Rate<TRow>(string key, string title, string definition, Func<TRow, bool?> holds)
        where TRow : CountedRow => new(key, title, "%", definition, Aggregate.Rate, row => holds((TRow)row) is { } known ? (known ? 1 : 0) : null);

    /// <summary>Percent that one sum is of another, over the rows whose whole is above nought.</summary>
    public static Measure Ratio<TRow>(string key, string title, string definition, Func<TRow, decimal> part, Func<TRow, decimal> whole)
        where TRow : CountedRow =>
        new(key, title, "%", definition, Aggregate.Ratio, row => whole((TRow)row) > 0 ? part((TRow)row) : null) { Whole = row => whole((TRow)row) };
}
