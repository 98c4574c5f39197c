using System.Linq.Expressions;

namespace Qingjian.Platform.Core.Datasets;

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

/// <summary>A number that is calculated from rows. The rows behind it are exactly those that have a value.</summary>
/// <param name="Key">Stable name.</param>
/// <param name="Title">Chinese heading.</param>
/// <param name="Unit">E.g. 件, 元, %.</param>
/// <param name="Definition">What is counted and what is not, in Chinese.</param>
/// <param name="How">How rows become one number.</param>
/// <param name="Of">The value of a row; null where it takes no part.</param>
/// <param name="Reads">The fields that it looks at.</param>
public sealed record Measure(string Key, string Title, string Unit, string Definition, Aggregate How, Func<CountedRow, decimal?> Of, RowFields Reads)
{
    /// <summary>The whole that a row's value is a part of; 1, except in a ratio.</summary>
    public Func<CountedRow, decimal> Whole { get; init; } = _ => 1;

    /// <summary>Imported tables do not hold what it counts, so it is known only since the installation was opened.</summary>
    public bool NotImported { get; init; }

    /// <summary>Counts the rows that meet a condition.</summary>
    public static Measure Count<TRow>(string key, string title, string unit, string definition, Expression<Func<TRow, bool>> counts)
        where TRow : CountedRow
    {
        var condition = new RowExpression<TRow, bool>(counts);
        return new(key, title, unit, definition, Aggregate.Count, row => condition.Evaluate(row) ? 1 : null, condition.Reads);
    }

    /// <summary>Adds up, or takes the mean, median or ninth decile of a value.</summary>
    public static Measure Over<TRow>(Aggregate how, string key, string title, string unit, string definition, Expression<Func<TRow, decimal?>> value)
        where TRow : CountedRow
    {
        var number = new RowExpression<TRow, decimal?>(value);
        return new(key, title, unit, definition, how, number.Evaluate, number.Reads);
    }

    /// <summary>Percent of the rows of which something holds, among those of which it is known.</summary>
    public static Measure Rate<TRow>(string key, string title, string definition, Expression<Func<TRow, bool?>> holds)
        where TRow : CountedRow
    {
        var condition = new RowExpression<TRow, bool?>(holds);
        return new(key, title, "%", definition, Aggregate.Rate, row => condition.Evaluate(row) is { } known ? (known ? 1 : 0) : null, condition.Reads);
    }

    /// <summary>Percent that one sum is of another, over the rows whose whole is above nought.</summary>
    public static Measure Ratio<TRow>(string key, string title, string definition, Expression<Func<TRow, decimal>> part, Expression<Func<TRow, decimal>> whole)
        where TRow : CountedRow
    {
        var (partValue, wholeValue) = (new RowExpression<TRow, decimal>(part), new RowExpression<TRow, decimal>(whole));
        return new(
            key,
            title,
            "%",
            definition,
            Aggregate.Ratio,
            row => wholeValue.Evaluate(row) > 0 ? partValue.Evaluate(row) : null,
            partValue.Reads.Union(wholeValue.Reads)
        )
        {
            Whole = wholeValue.Evaluate,
        };
    }
}
