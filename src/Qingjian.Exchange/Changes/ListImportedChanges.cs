namespace Qingjian.Exchange.Changes;

/// <summary>Periods of the reader's outlets that were imported from files, or changed by one.</summary>
internal static class ListImportedChanges
{
    /// <param name="after">The cursor of the last answer; without it the feed begins with the first import of the house.</param>
    public static async Task<Results<Ok<ChangePage<ImportedReading>>, ProblemHttpResult>> Handle(
        IImportedReadings imported,
        CancellationToken stop,
        long after = 0
    ) => await Cursors.Next(after, await imported.LastChange(stop), cursor => imported.Changed(after, cursor, stop));
}
