using Qingjian.Platform.Files.EvidenceLog;

namespace Qingjian.Matters.Inquiry.Inspections;

/// <summary>Data that a higher-level feature folder stores with an inspection record; they are handed out with the record.</summary>
internal interface IRecordAnnexSource
{
    Task<RecordAnnex> LoadAnnex(Inspection record, CancellationToken ct);
}

/// <param name="Objects">The objects whose evidence entries belong to the annex.</param>
/// <param name="Files">Ids of stored files.</param>
internal sealed record RecordAnnex(IReadOnlyList<EvidenceObject> Objects, IReadOnlyList<string> Files, IReadOnlyList<BundlePaper> Papers)
{
    /// <summary>What the bundle is to say of these files and papers.</summary>
    public IReadOnlyList<BundleNote> Notes { get; init; } = [];
}

/// <summary>What belongs to an inspection record when its evidence is handed out: the sealed text, its corrections, the approval of the visit, photos and
/// signatures.</summary>
internal sealed class InspectionBundle(MattersDb db, FileStore files, IEnumerable<IRecordAnnexSource> annexSources) : IBundleSource
{
    public string ObjectType => "inspection";

    public async Task<BundleRequest?> Gather(string id, CancellationToken ct)
    {
        if (await db.Inspections.AsNoTracking().SingleOrDefaultAsync(i => i.Id == id, ct) is not { } record)
            return null;
        var photos = await db.Set<InspectionPhoto>().AsNoTracking().Where(p => p.InspectionId == id).ToListAsync(ct);
        List<string> recordFileIds = [.. photos.Select(p => p.FileId), .. record.Signatures.Select(s => s.FileId).OfType<string>()];
        var annexes = new List<RecordAnnex>();
        foreach (var annexSource in annexSources)
            annexes.Add(await annexSource.LoadAnnex(record, ct));
        var papers = (await db.LoadForBundle([id, record.TaskId], ct)).Concat(annexes.SelectMany(annex => annex.Papers));
        return new BundleRequest(
            new EvidenceObject(ObjectType, id),
            [new EvidenceObject("task", record.TaskId), .. annexes.SelectMany(annex => annex.Objects)],
            [.. recordFileIds.Concat(annexes.SelectMany(annex => annex.Files)).Distinct()],
            record.SealedText is { } text ? [new BundlePaper($"现场检查笔录-{record.Number}.json", Encoding.UTF8.GetBytes(text)), .. papers] : [.. papers]
        )
        {
            Title = $"现场检查 {record.Number} {record.Target}",
            Notes =
            [
                .. RecordNotes.BuildNotes(record, photos, (await files.FindNamed(recordFileIds, ct)).ToDictionary(file => file.Id)),
                .. annexes.SelectMany(annex => annex.Notes),
            ],
        };
    }
}
