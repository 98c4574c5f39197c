namespace Qingjian.Matters.Inquiry.Inspections;

/// <summary>An officer cannot be in two places at once: records of the same officer may not overlap.</summary>
internal static class OnePlaceAtATime
{
    /// <summary>Returns a refusal if either officer has begun a record elsewhere and not ended it.</summary>
    public static async Task<Refusal?> CheckNoOpenRecord(MattersDb db, string lead, string second, CancellationToken ct)
    {
        var open = await QueryOfficerRecords(db, lead, second).Where(r => r.State == InspectionState.Draft && r.EndedAt == null).FirstOrDefaultAsync(ct);
        return open is null
            ? null
            : Refusal.Of(
                "officer-still-elsewhere",
                $"{JoinOfficerNames(open, lead, second)}仍在另一处现场（{open.Target}，笔录 {open.Number} 尚未结束），请先结束该次检查。"
            );
    }

    /// <summary>Returns a refusal if either officer has another record that overlaps [from, to).</summary>
    public static async Task<Refusal?> CheckNoOverlap(
        MattersDb db,
        string recordId,
        string lead,
        string second,
        DateTimeOffset from,
        DateTimeOffset to,
        CancellationToken ct
    )
    {
        var other = await QueryOfficerRecords(db, lead, second)
            .Where(r => r.Id != recordId && r.State != InspectionState.Discarded)
            .Where(r => r.StartedAt < to && (r.EndedAt == null ? r.StartedAt >= from : r.EndedAt > from))
            .OrderBy(r => r.StartedAt)
            .FirstOrDefaultAsync(ct);
        if (other is null)
            return null;
        var otherRecordText = $"{other.Number}，{BeijingTime.ClockOf(other.StartedAt):MM-dd HH:mm} 起，{other.Target}";
        return Refusal.Of(
            "officer-in-two-places",
            $"{JoinOfficerNames(other, lead, second)}在该时段还出现在另一份笔录中（{otherRecordText}）。同一人不能同时在两处，请核对起止时间。"
        );
    }

    // Includes records outside the caller's area, because an officer cannot be in two areas at once either.
    private static IQueryable<Inspection> QueryOfficerRecords(MattersDb db, string lead, string second) =>
        db
            .Inspections.IgnoreQueryFilters()
            .AsNoTracking()
            .Where(r => r.LeadPersonId == lead || r.SecondPersonId == lead || r.LeadPersonId == second || r.SecondPersonId == second);

    private static string JoinOfficerNames(Inspection other, string lead, string second) =>
        string.Join("、", other.Crew.Where(c => c.PersonId == lead || c.PersonId == second).Select(c => c.Name));
}
