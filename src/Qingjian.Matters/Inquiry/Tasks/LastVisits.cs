namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>Reports the last inspection of each enterprise, however old it is. It counts the same visits as 涉企检查频次.</summary>
internal sealed class LastVisits(MattersDb db) : IComplianceHistory
{
    public async Task<IReadOnlyList<Deed>> ListComplianceRecords(
        string kind,
        IReadOnlyCollection<string>? enterpriseIds,
        DateOnly from,
        DateOnly to,
        CancellationToken ct
    )
    {
        if (kind != "last-visit")
            return [];
        var lastVisits = await VisitBudget
            .WhereCompleted(db.QueryUnsealedInAllAreas<FieldTask>())
            .Where(task => task.EnterpriseId != null && (enterpriseIds == null || enterpriseIds.Contains(task.EnterpriseId)))
            .GroupBy(task => task.EnterpriseId)
            .Select(visits => new { EnterpriseId = visits.Key, At = visits.Max(task => task.ArrivedAt ?? task.FeedbackAt) })
            .ToListAsync(ct);
        return lastVisits.ConvertAll(last => new Deed(last.EnterpriseId!, BeijingTime.DayOf(last.At!.Value), "最近检查", $"/sources/{last.EnterpriseId}"));
    }
}
