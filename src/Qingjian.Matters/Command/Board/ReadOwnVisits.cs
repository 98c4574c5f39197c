using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Command.Board;

/// <summary>For an officer's workbench: the visits that he still has to make, and until when his certificate holds.</summary>
internal static class ReadOwnVisits
{
    /// <param name="Partner">The other officer.</param>
    internal sealed record Trip(string Id, string Target, string Place, string Tag, TaskState State, DateOnly On, string? Partner, Whereabouts? Site);

    /// <param name="CertificateTo">Last day of his certificate; null where he may not enforce today.</param>
    /// <param name="Unfit">Why the officer may not enforce today.</param>
    internal sealed record Trips(IReadOnlyList<Trip> Items, DateOnly? CertificateTo, string? Unfit);

    public static void Map(RouteGroupBuilder workbench) => workbench.MapGet("/visits", Handle).Requires(Permission.HandleTasks).WithSummary("本人还要去的现场");

    private static async Task<Ok<Trips>> Handle(MattersDb db, Sites sites, IOfficers officers, CancellationToken ct)
    {
        var me = db.Caller.PersonId;
        var tasks = await db
            .Tasks.AsNoTracking()
            .Where(task => (task.LeadPersonId == me || task.SecondPersonId == me) && task.VisitOn != null)
            .Where(task => task.State == TaskState.Dispatched || task.State == TaskState.Accepted || task.State == TaskState.OnSite)
            .OrderBy(task => task.VisitOn)
            .ThenBy(task => task.Id)
            .ToListAsync(ct);
        var siteOf = await sites.LoadLookup(tasks.Select(task => (task.EnterpriseId, task.ClueId)), ct);
        var mayEnforce = (await officers.MayEnforceAt(me, db.Now, db.Caller.DivisionCode, ct)).Try(out var officer, out var why);
        return TypedResults.Ok(
            new Trips(
                tasks.ConvertAll(task => new Trip(
                    task.Id,
                    task.Target,
                    task.Place,
                    TaskHeadline.GetTag(task),
                    task.State,
                    task.VisitOn!.Value,
                    task.Crew.Find(member => member.PersonId != me)?.Name,
                    siteOf(task.EnterpriseId, task.ClueId)
                )),
                mayEnforce ? officer.CertificateTo : null,
                mayEnforce ? null : why.Message
            )
        );
    }
}
