using Qingjian.Matters.Inquiry.Inspections;

namespace Qingjian.Matters.Recordings;

/// <summary>Recorder files go into the bundle of their record, including withdrawn files. The notes on them are among the record's own entries.</summary>
internal sealed class RecordingAnnex(MattersDb db) : IRecordAnnexSource
{
    public async Task<RecordAnnex> LoadAnnex(Inspection record, CancellationToken ct) =>
        new([], await db.Set<Recording>().Where(file => file.InspectionId == record.Id).Select(file => file.FileId).ToListAsync(ct), []);
}
