using Qingjian.Cases.Ordinary;

namespace Qingjian.Cases.Quality.Statistics;

/// <summary>Earlier releases counted nought days until the filing where an import had no day of discovery.</summary>
internal sealed class ClearFilingDays(MattersDb db) : IDataMigration
{
    public async Task<bool> Run(CancellationToken ct)
    {
        await db.Set<CaseTally>()
            .IgnoreQueryFilters()
            .Where(tally => tally.FilingDays == 0 && db.Set<Case>().Any(caseFile => caseFile.Id == tally.Id && caseFile.ImportedOn != null))
            .ExecuteUpdateAsync(set => set.SetProperty(tally => tally.FilingDays, (int?)null), ct);
        return true;
    }
}
