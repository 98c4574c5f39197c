using Qingjian.Matters.Contract;
using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Command.Board;

/// <summary>Two free officers of each unit that could go to a task or a source today, the nearest level first. Only an offer: the dispatch decides.</summary>
internal static class OfferPairs
{
    internal sealed record Member(string PersonId, string Name);

    /// <param name="Free">How many of the unit could go.</param>
    internal sealed record Pair(string Unit, Member Lead, Member Second, int Free);

    public static void Map(RouteGroupBuilder command) => command.MapGet("/pairs", Handle).Requires(Permission.DispatchTasks).WithSummary("可派出的两人组合");

    private static async Task<Outcome<List<Pair>>> Handle(
        MattersDb db,
        FreeOfficers free,
        ISources sources,
        IOfficers officers,
        IPostHolders holders,
        IDeviceSkills skills,
        CancellationToken ct,
        string? taskId = null,
        string? enterpriseId = null
    )
    {
        var task = await db.Tasks.AsNoTracking().InDivision(db.Caller.Division).FirstOrDefaultAsync(t => t.Id == taskId, ct);
        var source = taskId is null && enterpriseId is not null ? await sources.FindEnterprise(enterpriseId, ct) : null;
        if ((task?.Division ?? source?.Division) is not { } division)
            return Refusal.NotFound;
        var recused = await db.LoadRecusalReasons(task?.EnterpriseId ?? source?.Id, ct);
        var seals = await db.CaseSeals.Where(seal => seal.ObjectId == taskId).Select(seal => seal.Readers).ToListAsync(ct);
        var candidates = (await free.ListIn([division], ct)).FindAll(each =>
            !db.Caller.Is(each.PersonId)
            && !recused.ContainsKey(each.PersonId)
            && (task is not { DrawnCrew.Count: > 0 } || task.DrawnCrew.Contains(each.PersonId))
            && seals.TrueForAll(readers => readers.Contains($"|{each.PersonId}|", StringComparison.Ordinal))
        );
        var withInbox = await holders.ListHolders(Permission.HandleTasks, ct);
        var deviceSkills = await skills.LoadQualifications(db.Today, candidates.ConvertAll(each => each.PersonId), ct);
        var neededDevices = task?.Devices.Select(device => device.Code).ToList() ?? [];
        var offers = new List<(int Level, Pair Pair)>();
        // Officers from the same draw are paired together, whatever their units.
        foreach (
            var unit in candidates
                .Where(each => neededDevices.Count == 0 || neededDevices.Intersect(deviceSkills[each.PersonId]).Any())
                .GroupBy(each => task?.DrawId ?? each.OrganisationId)
        )
        {
            // The task reaches an inbox only if its lead has an inbox.
            var pairs =
                from lead in unit
                where withInbox.ContainsKey(lead.PersonId)
                from second in unit.OrderByDescending(each => withInbox.ContainsKey(each.PersonId))
                where second != lead && !neededDevices.Except(deviceSkills[lead.PersonId]).Except(deviceSkills[second.PersonId]).Any()
                select (Lead: lead, Second: second);
            if (pairs.Take(1).ToList() is [var (first, other)] && await officers.FindOrganisation(first.OrganisationId, ct) is { } organisation)
                offers.Add(
                    (
                        DivisionScope.Prefix(organisation.Division).Length,
                        new(organisation.ShortName, new(first.PersonId, first.Name), new(other.PersonId, other.Name), unit.Count())
                    )
                );
        }
        return offers.OrderByDescending(each => each.Level).Select(each => each.Pair).ToList();
    }
}
