using Qingjian.Platform.Messaging.Inbox;

namespace Qingjian.Matters.Recordings;

/// <summary>A sealed record stays in its two officers' inbox until it has a body camera film, or a reason why there is none.</summary>
internal sealed class RecordingInbox(MattersDb db, RecordingLaw law) : IInboxSource
{
    private const string Kind = "音像记录";

    public IReadOnlyList<string> Kinds { get; } = [Kind];

    public async Task<InboxSlice> Read(InboxBox box, int max, CancellationToken ct)
    {
        if (box != InboxBox.Todo || !db.Caller.May(Permission.Inspect))
            return InboxSlice.Empty;
        var (me, since) = (db.Caller.PersonId, law.Since);
        var waiting = db.SealedRecords()
            .Where(record => (record.LeadPersonId == me || record.SecondPersonId == me) && record.StartedAt >= since)
            .Where(db.HasFilmingState(FilmingState.Missing));
        var summaries = waiting.Select(record => new
        {
            record.Id,
            record.Number,
            record.Target,
            record.EnterpriseId,
            record.StartedAt,
            record.EndedAt,
            record.SealedAt,
        });
        var firstRecords = max > 0 ? await summaries.OrderBy(record => record.EndedAt).Take(max).ToListAsync(ct) : [];
        var lines = firstRecords.Select(record => new InboxItem(
            Kind,
            record.Id,
            $"{record.Number} {record.Target}",
            "上传录像或说明原因",
            "笔录封存",
            record.SealedAt!.Value,
            law.CalculateDue(record.StartedAt, record.EndedAt),
            FilmingState.Missing.InChinese(),
            $"/inspections/{record.Id}"
        )
        {
            Group = WorkGroup.Materials,
            EnterpriseId = record.EnterpriseId,
            Matter = "现场检查的录像尚未上传",
            IsIncidental = true,
        });
        return new([.. lines], firstRecords.Count < max ? firstRecords.Count : await waiting.CountAsync(ct));
    }
}
