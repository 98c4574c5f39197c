namespace Qingjian.Exchange.Changes;

/// <summary>Periods of the reader's outlets that were imported from files, or changed by one.</summary>
internal static class ListImportedChanges
{
    /// <param name="Time">Start of the period.</param>
    /// <param name="Flag">The data flag of its values; the first that is not N where they differ.</param>
    /// <param name="Values">Measured values by code of the factor, in its unit at the outlet.</param>
    [StableSchema("ImportedChange")]
    internal sealed record Change(
        string OutletId,
        PeriodKind Period,
        DateTimeOffset Time,
        char Flag,
        IReadOnlyDictionary<string, decimal> Values,
        DateTimeOffset ImportedAt,
        IReadOnlyDictionary<string, decimal> Converted,
        IReadOnlyDictionary<string, string> Flags
    );

    /// <param name="after">The cursor of the last response; without it the feed begins with the installation's first import.</param>
    public static async Task<Outcome<ChangePage<Change>>> Handle(IImportedReadings imported, CancellationToken ct, long after = 0) =>
        await Cursors.ReadNextPage<Change>(after, await imported.FindLastPosition(ct), async cursor =>
            [.. (await imported.ListChanged(after, cursor, ct)).Select(ToChange)]
        );

    private static Change ToChange(ImportedReading reading) =>
        new(reading.OutletId, reading.Period, reading.Time, reading.Flag, reading.Values, reading.ImportedAt, reading.Converted, reading.Flags);
}
