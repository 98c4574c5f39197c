namespace Qingjian.Monitoring.Contract;

/// <summary>Values of outlets that came from lists of other systems. Scoped to the caller of the present scope.</summary>
public interface IImportedReadings
{
    /// <summary>The oldest or the newest few periods of an outlet from one instant until before another, in that order.</summary>
    Task<IReadOnlyList<ImportedReading>> Take(
        string outletId,
        PeriodKind kind,
        DateTimeOffset from,
        DateTimeOffset until,
        int max,
        bool newestFirst,
        CancellationToken ct
    );

    /// <summary>Position of the installation's newest change; no lower position is added after it.</summary>
    Task<long> FindLastPosition(CancellationToken ct);

    /// <summary>The periods that were imported or changed after one position and up to another, each with its current values.</summary>
    Task<IReadOnlyList<ImportedReading>> ListChanged(long after, long last, CancellationToken ct);

    /// <summary>The files whose values are judged for an outlet on some days.</summary>
    Task<IReadOnlyList<string>> ListJudgedFiles(string outletId, DateOnly first, DateOnly last, CancellationToken ct);
}

/// <summary>The file and row that an imported value came from.</summary>
/// <param name="FileId">The kept file; empty for rows that were typed.</param>
/// <param name="FileName">As it was sent.</param>
/// <param name="Place">第12行.</param>
/// <param name="Judged">The bureau has asked for the value to be judged.</param>
public sealed record ImportedFrom(string FileId, string FileName, string Place, bool Judged);

/// <summary>What was imported for one outlet and period.</summary>
/// <param name="OutletId">The outlet.</param>
/// <param name="Period">Which period.</param>
/// <param name="Time">Its start, Beijing time.</param>
/// <param name="Flag">数据标记 of its values; the first that is not N where they differ.</param>
/// <param name="Values">Measured values by code of the factor, in its unit at the outlet.</param>
/// <param name="ImportedAt">When it was last imported.</param>
public sealed record ImportedReading(
    string OutletId,
    PeriodKind Period,
    DateTimeOffset Time,
    char Flag,
    IReadOnlyDictionary<string, decimal> Values,
    DateTimeOffset ImportedAt
)
{
    /// <summary>Each factor with its own flag and its converted value.</summary>
    public IReadOnlyList<FactorReading> Factors { get; init; } = [];

    /// <summary>Converted values by code of the factor.</summary>
    public IReadOnlyDictionary<string, decimal> Converted =>
        Factors.Where(each => each.Converted is not null).ToDictionary(each => each.Code, each => each.Converted!.Value);

    /// <summary>数据标记 by code of the factor.</summary>
    public IReadOnlyDictionary<string, string> Flags => Factors.ToDictionary(each => each.Code, each => each.FlagText);
}
