namespace Qingjian.Matters.Inquiry.Inspections;

/// <summary>Sets a record as a paper, with what lies beside its row: photos, signatures, corrections.</summary>
internal sealed class PrintedRecord(MattersDb db, IOfficers officers, FileStore files, PublicSite site, Rulebook book)
{
    // A photo sheet is for reading; the original stays with the evidence.
    private const long LargestPicture = 4 << 20;

    /// <summary>The text as it stands now, without the bytes of its pictures.</summary>
    public Task<PaperContent> Read(Inspection record, CancellationToken stop) => Content(record, new Dictionary<string, byte[]>(), stop);

    /// <summary>The DOCX of a sealed record: the same bytes for the same record.</summary>
    public async Task<byte[]> Docx(Inspection record, CancellationToken stop) =>
        PaperWriter.Write(
            await Content(record, await Pictures(record, stop), stop),
            PaperLook.Official,
            record.SealedAt!.Value,
            site.CheckAddress(record.Number, record.Sha256!)
        );

    private async Task<PaperContent> Content(Inspection record, IReadOnlyDictionary<string, byte[]> pictures, CancellationToken stop)
    {
        var bureau = await officers.OrganisationFor(record.Division, OrganisationKind.Bureau, stop);
        var amendments = await db.Set<InspectionAmendment>().AsNoTracking().Where(a => a.InspectionId == record.Id).OrderBy(a => a.Ordinal).ToListAsync(stop);
        var title = book.PaperOn("DOC04", BeijingTime.DayOf(record.SealedAt ?? db.Now)).Name;
        return RecordPaper.Of(record, title, bureau?.Name ?? "生态环境局", await db.Photos(record.Id, stop), amendments, pictures);
    }

    // Signatures and photos, by file. A signature that was refused has none, and a film has no sheet.
    private async Task<Dictionary<string, byte[]>> Pictures(Inspection record, CancellationToken stop)
    {
        var photos = await db.Photos(record.Id, stop);
        var wanted = record.Signatures.Select(s => s.FileId).OfType<string>().Concat(photos.Select(photo => photo.ShownFileId ?? photo.FileId)).Distinct();
        var found = new Dictionary<string, byte[]>();
        foreach (var stored in await files.FindNamed([.. wanted], stop))
        {
            if (stored.Type is not ("image/png" or "image/jpeg") || stored.Size > LargestPicture)
                continue;
            await using var content = files.Open(stored);
            using var bytes = new MemoryStream();
            await content.CopyToAsync(bytes, stop);
            found[stored.Id] = bytes.ToArray();
        }
        return found;
    }
}
