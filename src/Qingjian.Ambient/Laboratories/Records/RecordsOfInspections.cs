using Qingjian.Matters.Contract;

namespace Qingjian.Ambient.Laboratories.Records;

internal sealed class RecordsOfInspections(AmbientDb db) : ILaboratoryRecords
{
    public async Task<IReadOnlyList<string>> ListRecordIds(IReadOnlyCollection<string> inspectionIds, CancellationToken ct)
    {
        var samples = await db.Set<LabSample>().IgnoreQueryFilters().AsNoTracking().Where(each => inspectionIds.Contains(each.InspectionId)).ToListAsync(ct);
        return [.. samples.SelectMany(sample => sample.Files().Append(sample.Id))];
    }
}
