namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>The order in which officers are proposed for a visit, the same for a complaint and for a task.</summary>
internal sealed class FreestOfficers(MattersDb db, IOfficers officers, IPostHolders holders)
{
    /// <summary>Ranks first the officers who can write records; then those other than the caller, who is to review the work; then those of the county's own
    /// unit; then those with the least to do.</summary>
    /// <returns>Each with the number of visits that he still has to make on the day.</returns>
    public async Task<List<(Officer Officer, int Busy)>> Rank(IReadOnlyList<Officer> available, string division, DateOnly day, CancellationToken ct)
    {
        var inspectorIds = await holders.ListHoldersIn(Permission.Inspect, division, ct);
        var county = division.Length > 6 ? division[..6] : division;
        var isLocalUnit = new Dictionary<string, bool>();
        foreach (var unit in available.Select(each => each.OrganisationId).Distinct())
            isLocalUnit[unit] = (await officers.FindOrganisation(unit, ct))?.Division == county;
        var openTasks = await db
            .Tasks.Where(task => task.State == TaskState.Dispatched || task.State == TaskState.Accepted || task.State == TaskState.OnSite)
            .Select(task => new
            {
                task.LeadPersonId,
                task.SecondPersonId,
                task.VisitOn,
            })
            .ToListAsync(ct);
        return
        [
            .. from each in available
            let officerTasks = openTasks.FindAll(task => task.LeadPersonId == each.PersonId || task.SecondPersonId == each.PersonId)
            let busy = officerTasks.Count(task => task.VisitOn == day)
            orderby inspectorIds.Contains(each.PersonId) descending, db.Caller.Is(each.PersonId), isLocalUnit[
                each.OrganisationId
            ] descending, busy, officerTasks.Count
            select (each, busy),
        ];
    }

    /// <summary>Ids of the first two officers who can go together, preferring the unit that the task was transferred to. Empty if there is no such
    /// pair.</summary>
    public async Task<IReadOnlyList<string>> ProposePair(
        FieldTask task,
        IReadOnlyList<Officer> available,
        DateOnly day,
        Func<string, string, bool> fitTogether,
        CancellationToken ct
    )
    {
        var earlier = new List<string>();
        foreach (
            var (officer, _) in (await Rank(available, task.Division, day, ct)).OrderByDescending(each => each.Officer.OrganisationId == task.OrganisationId)
        )
        {
            if (await db.IsSealedFrom(task.Id, officer.PersonId, ct))
                continue;
            if (earlier.Find(other => fitTogether(other, officer.PersonId)) is { } lead)
                return [lead, officer.PersonId];
            earlier.Add(officer.PersonId);
        }
        return [];
    }
}
