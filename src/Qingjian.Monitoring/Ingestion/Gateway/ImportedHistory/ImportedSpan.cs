using System.Text.Json.Serialization;
using Qingjian.Monitoring.Contract;

namespace Qingjian.Monitoring.Ingestion.Gateway.ImportedHistory;

/// <summary>The data of one imported file for one outlet. The row also serves as the task of judging those days, and records its progress.</summary>
internal sealed class ImportedSpan : IDivisionScoped, IOfEnterprise, IVersioned
{
    public required string OutletId { get; init; }

    /// <summary>Numbers the spans of the outlet from 1. Where two spans give the same value, the higher rank wins.</summary>
    public int Rank { get; init; }
    public required string Division { get; init; }
    public required string? EnterpriseId { get; init; }
    public required string ImportId { get; init; }

    /// <summary>In the store of files; empty for rows that were typed.</summary>
    public required string FileId { get; init; }
    public required string FileName { get; init; }
    public DateOnly FirstDay { get; set; }
    public DateOnly LastDay { get; set; }
    public int Rows { get; set; }
    public DateTimeOffset MadeAt { get; init; }

    /// <summary>The bureau has asked for its values to be judged. A value that corrects a judged one is judged without that.</summary>
    public bool Judged { get; set; }

    /// <summary>Its import was undone. Its rows are deleted once their verdicts are withdrawn.</summary>
    public bool Undone { get; set; }

    /// <summary>The first day that still has to be processed; null when none remains.</summary>
    public DateOnly? NextDay { get; set; }

    /// <summary>When that day is looked at; null when nothing is due.</summary>
    public DateTimeOffset? DueAt { get; set; }

    /// <summary>When judging of its days last finished. Means and models use this time to find what to recalculate.</summary>
    public DateTimeOffset? JudgedAt { get; set; }
    public long Version { get; set; }
}

/// <summary>One row of an imported file. Its span says who may see it.</summary>
internal sealed class ImportedRow
{
    public required string OutletId { get; init; }
    public PeriodKind Kind { get; init; }

    /// <summary>Start of the period.</summary>
    public DateTimeOffset Time { get; init; }

    /// <summary>The rank of its span.</summary>
    public int Rank { get; init; }

    /// <summary>Counts the rows of its span from 1; a table may have a row for each factor of a period.</summary>
    public int Line { get; init; }

    /// <summary>第12行.</summary>
    public required string Place { get; init; }

    /// <summary>By code of the factor.</summary>
    public required IReadOnlyDictionary<string, ImportedValue> Figures { get; init; }
}

/// <summary>What a file says of one factor and period; what it does not say is null.</summary>
/// <param name="Value">Measured, in the unit of the factor at the outlet.</param>
/// <param name="Converted">折算, in the same unit.</param>
/// <param name="Total">Emitted in the period: kg, or m3 of a flow.</param>
/// <param name="Flag">A letter of HJ 212-2017, or a longer flag of 2025.</param>
/// <param name="Hours">The valid hours behind a day mean.</param>
internal sealed record ImportedValue(
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] decimal? Value = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] decimal? Converted = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] decimal? Total = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Flag = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] int? Hours = null
)
{
    /// <summary>Merges this value with the fields of an earlier file, such as a converted value to go with a measured one. Nothing is kept of an earlier value
    /// that this one contradicts, because its converted value would be as wrong as its measured one.</summary>
    public ImportedValue MergeOver(ImportedValue? earlier) =>
        earlier is null || (Value ?? Converted ?? Total) is null || Differ(Value, earlier.Value) || Differ(Converted, earlier.Converted)
            ? this
            : new(Value ?? earlier.Value, Converted ?? earlier.Converted, Total ?? earlier.Total, Flag ?? earlier.Flag, Hours ?? earlier.Hours);

    private static bool Differ(decimal? one, decimal? other) => one is not null && other is not null && one != other;
}
