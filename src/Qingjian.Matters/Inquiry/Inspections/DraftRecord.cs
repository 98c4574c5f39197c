namespace Qingjian.Matters.Inquiry.Inspections;

/// <summary>The first checks of every action on a record: whether it is still open, and whether the caller is one of its two officers.</summary>
internal static class DraftRecord
{
    /// <summary>Pure: returns why the record can no longer be edited; null while it is open.</summary>
    public static Refusal? CheckOpen(this Inspection record) =>
        record.State switch
        {
            InspectionState.Sealed => Refusal.Of("record-sealed", $"笔录 {record.Number} 已封存，不能再改。如需更正，请另作补正。"),
            InspectionState.Discarded => Refusal.Of("record-discarded", $"笔录 {record.Number} 已作废。"),
            _ when record.OnPhone => Refusal.Of(
                "record-on-phone",
                $"笔录 {record.Number} 正在手机上制作。如手机丢失或无法打开，请在其现场记录中“转到电脑续写”。"
            ),
            _ => null,
        };

    /// <summary>Pure: returns a refusal if the caller is not one of the record's two officers.</summary>
    public static Refusal? CheckCrewMember(this Inspection record, Caller caller) =>
        record.Crew.Exists(member => caller.Is(member.PersonId))
            ? null
            : Refusal.OfCaller("not-of-crew", $"该笔录由{string.Join("、", record.Crew.Select(c => c.Name))}制作，只能由其填写、封存和补正。");

    /// <summary>Loads the photos in catalogue order, including those that the next commit adds.</summary>
    public static async Task<List<InspectionPhoto>> LoadPhotos(this MattersDb db, string recordId, CancellationToken ct)
    {
        await db.Set<InspectionPhoto>().Where(p => p.InspectionId == recordId).LoadAsync(ct);
        return [.. db.Set<InspectionPhoto>().Local.Where(p => p.InspectionId == recordId).OrderBy(p => p.AddedAt).ThenBy(p => p.Id, StringComparer.Ordinal)];
    }

    /// <summary>Removes the signatures made on content other than the present content, and returns how many were removed.</summary>
    public static int DropStaleSignatures(Inspection record, IEnumerable<InspectionPhoto> photos)
    {
        var digest = RecordText.ContentDigest(record, photos);
        var kept = record.Signatures.Where(s => s.ContentSha256 == digest).ToList();
        var dropped = record.Signatures.Count - kept.Count;
        if (dropped > 0)
            record.Signatures = kept;
        return dropped;
    }
}
