using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Platform.Files.EvidenceLog;

namespace Qingjian.Matters.Samples;

/// <summary>What samples add to the bundle of their record: each step of custody, the reports and the proofs of their notice.</summary>
internal sealed class SamplesOfRecord(MattersDb db) : IRecordAnnexSource
{
    public async Task<RecordAnnex> LoadAnnex(Inspection record, CancellationToken ct)
    {
        var samples = await db.Set<FieldSample>().AsNoTracking().Where(sample => sample.InspectionId == record.Id).ToListAsync(ct);
        return new(
            [.. samples.Select(sample => new EvidenceObject(FieldSampleStateMachine.Table.Type, sample.Id))],
            [.. samples.SelectMany(sample => sample.Files()).Select(file => file.Id).Distinct()],
            []
        );
    }
}
