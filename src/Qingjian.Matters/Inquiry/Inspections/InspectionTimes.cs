namespace Qingjian.Matters.Inquiry.Inspections;

/// <summary>Gives the data checks the times when officers were on site, and nothing else from the records.</summary>
internal sealed class InspectionTimes(MattersDb db) : IInspectionTimes
{
    public async Task<IReadOnlyList<(DateTimeOffset From, DateTimeOffset? To)>> ListPeriods(
        string enterpriseId,
        DateTimeOffset from,
        DateTimeOffset until,
        CancellationToken ct
    )
    {
        var times = await db
            .Inspections.Where(record =>
                record.EnterpriseId == enterpriseId && record.StartedAt >= from && record.StartedAt < until && record.State != InspectionState.Discarded
            )
            // The checks run as the system user, whom no seal restricts, and their findings are read by many.
            .Where(record => !db.CaseSeals.Any(seal => seal.ObjectId == record.Id))
            .OrderBy(record => record.StartedAt)
            .Select(record => new { record.StartedAt, record.EndedAt })
            .ToListAsync(ct);
        return times.ConvertAll(each => (each.StartedAt, each.EndedAt));
    }
}
