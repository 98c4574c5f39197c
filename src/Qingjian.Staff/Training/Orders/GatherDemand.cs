namespace Qingjian.Staff.Training.Orders;

/// <summary>The orders that wait for the caller's centre, grouped by course, with the course wanted by most people first.</summary>
internal static class GatherDemand
{
    internal sealed record Wanted(string CourseId, string Title, int People, IReadOnlyList<ListTrainingOrders.Row> Orders);

    public static async Task<Ok<List<Wanted>>> Handle(StaffDb db, CancellationToken ct)
    {
        var area = db.Caller.Division;
        var pendingOrders = await db
            .TrainingOrders.Where(o => o.State == TrainingOrderState.Ordered && o.CentreDivision.StartsWith(area))
            .OrderBy(o => o.WishedBy)
            .ThenBy(o => o.Division)
            .Select(ListTrainingOrders.Definition.View)
            .ToListAsync(ct);
        return TypedResults.Ok(
            pendingOrders
                .GroupBy(o => o.CourseId)
                .Select(same => new Wanted(same.Key, same.MaxBy(o => o.OrderedAt)!.CourseTitle, same.Sum(o => o.People), [.. same]))
                .OrderByDescending(wanted => wanted.People)
                .ToList()
        );
    }
}
