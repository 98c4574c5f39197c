namespace Qingjian.Matters.Inquiry.Inspections;

/// <summary>What everything done to a record asks first: is it still open, and is the caller one of its two officers.</summary>
internal static class DraftRecord
{
    /// <summary>Pure: why nothing can be written into it any more; null while it is open.</summary>
    public static Refusal? Closed(this Inspection record) =>
        record.State switch
        {
            InspectionState.Sealed => Refusal.Of("record-sealed", $"笔录 {record.Number} 已封存，不能再改。需要更正的，请另作补正。"),
            InspectionState.Discarded => Refusal.Of("record-discarded", $"笔录 {record.Number} 已作废。"),
            _ when record.OnPhone => Refusal.Of(
                "record-on-phone",
                $"笔录 {record.Number} 正在手机上制作。手机丢失或者打不开的，请在它的现场记录里“转到电脑续写”。"
            ),
            _ => null,
        };

    /// <summary>Pure: a refusal when the caller is not one of the two.</summary>
    public static Refusal? NotOfCrew(this Inspection record, Caller caller) =>
        record.Crew.Exists(member => caller.Is(member.PersonId))
            ? null
            : Refusal.OfCaller("not-of-crew", $"这份笔录由{string.Join("、", record.Crew.Select(c => c.Name))}制作，只能由他们填写、封存和补正。");

    /// <summary>In the order of the catalogue, with those that the next commit adds.</summary>
    public static async Task<List<InspectionPhoto>> Photos(this MattersDb db, string recordId, CancellationToken ct)
    {
        await db.Set<InspectionPhoto>().Where(p => p.InspectionId == recordId).LoadAsync(ct);
        return [.. db.Set<InspectionPhoto>().Local.Where(p => p.InspectionId == recordId).OrderBy(p => p.AddedAt).ThenBy(p => p.Id, StringComparer.Ordinal)];
    }

    /// <summary>Signatures on another content than the present one are no signatures any more.</summary>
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
