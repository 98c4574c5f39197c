using Qingjian.Matters.Contract;

namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>Lists the officers who may be sent on a day, and those excluded despite a valid certificate because of an interest, a bar or a device.</summary>
internal static class OfferOfficers
{
    /// <summary>An officer who may be sent.</summary>
    /// <param name="Busy">Tasks he already has that day.</param>
    /// <param name="Devices">Codes of the kinds of device that he is qualified for.</param>
    internal sealed record Offer(
        string PersonId,
        string Name,
        string Unit,
        string JobTitle,
        string Certificate,
        DateOnly CertificateTo,
        int Busy,
        IReadOnlyList<string> Devices
    );

    /// <param name="Officers">How many of those who may go are qualified for it.</param>
    internal sealed record Device(string Code, string Name, int Officers);

    internal sealed record Exclusion(string Name, string Reason);

    /// <param name="Drawn">Ids of the inspectors that a draw chose.</param>
    /// <param name="Visits">Visits of the enterprise in the year of the day; null where they do not count.</param>
    /// <param name="Devices">The devices that the task may need, starting with those that somebody can operate.</param>
    /// <param name="Proposed">Ids of the two who have least to do, the leading one first. Empty where a draw chose the inspectors, or no two can go.</param>
    internal sealed record Offers(
        DateOnly On,
        IReadOnlyList<Offer> Officers,
        IReadOnlyList<Exclusion> Excluded,
        IReadOnlyList<string> Drawn,
        VisitBudget.Visits? Visits,
        IReadOnlyList<Device> Devices,
        IReadOnlyList<string> Proposed
    );

    public static void Map(RouteGroupBuilder tasks) =>
        tasks.MapGet("/{id}/officers", Handle).Requires(Permission.DispatchTasks).WithSummary("可以派给任务的执法人员");

    // Devices are comma-separated codes, or "none" for no device. If they are omitted, the task's devices are used.
    private static async Task<Outcome<Offers>> Handle(
        [ById<MattersDb>] FieldTask task,
        MattersDb db,
        IOfficers officers,
        VisitBudget budget,
        IDeviceSkills skills,
        FreestOfficers freest,
        CancellationToken ct,
        DateOnly? on = null,
        string? devices = null
    )
    {
        var day = on ?? db.Today;
        var at = DispatchTask.CertificateCheckTime(day, db.Now);
        var qualified = await officers.ListQualified(task.Division, at, ct);
        var recused = await db.LoadRecusalReasons(task.EnterpriseId, ct);
        var notRecused = qualified.Where(o => !recused.ContainsKey(o.PersonId)).ToList();
        var skillsByPerson = await skills.LoadQualifications(day, notRecused.ConvertAll(o => o.PersonId), ct);
        var neededDevices = devices is null ? task.Devices : [.. skills.Kinds.IntersectBy(devices.Split(','), kind => kind.Code)];
        var byAbility = notRecused.ToLookup(o => neededDevices.Count == 0 || neededDevices.Any(device => skillsByPerson[o.PersonId].Contains(device.Code)));
        var planned = await db
            .Tasks.AsNoTracking()
            .Where(t => t.VisitOn == day && t.Id != task.Id && !TaskStateMachine.Ended.Contains(t.State))
            .Select(t => new { t.LeadPersonId, t.SecondPersonId })
            .ToListAsync(ct);
        bool CanWorkAllDevices(string lead, string second) =>
            neededDevices.All(device => skillsByPerson[lead].Contains(device.Code) || skillsByPerson[second].Contains(device.Code));
        return new Offers(
            day,
            [
                .. byAbility[true]
                    .Select(o => new Offer(
                        o.PersonId,
                        o.Name,
                        o.OrganisationName,
                        o.JobTitle,
                        o.CertificateNumber,
                        o.CertificateTo,
                        planned.Count(t => t.LeadPersonId == o.PersonId || t.SecondPersonId == o.PersonId),
                        [.. skillsByPerson[o.PersonId]]
                    )),
            ],
            [
                .. qualified.Where(o => recused.ContainsKey(o.PersonId)).Select(o => new Exclusion(o.Name, $"已申报回避：{recused[o.PersonId]}")),
                .. (await officers.ListUnqualified(task.Division, at, ct)).Where(one => one.Barred).Select(one => new Exclusion(one.Name, one.Reason)),
                .. byAbility[false].Select(o => new Exclusion(o.Name, CrewFitness.DescribeMissingSkills(neededDevices))),
            ],
            task.DrawnCrew,
            await budget.CountVisits(task, day, ct),
            [
                .. skills
                    .Kinds.Select(kind => new Device(kind.Code, kind.Name, skillsByPerson.Count(deviceCodes => deviceCodes.Contains(kind.Code))))
                    .OrderBy(kind => kind.Officers == 0),
            ],
            task.DrawnCrew.Count > 0 ? [] : await freest.ProposePair(task, [.. byAbility[true]], day, CanWorkAllDevices, ct)
        );
    }
}
