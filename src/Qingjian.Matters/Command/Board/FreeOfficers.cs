using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Command.Board;

/// <summary>Whoever may be sent today and has no visit yet, without those who hold only other posts than that of an officer.</summary>
internal sealed class FreeOfficers(MattersDb db, IOfficers officers, IPostHolders holders)
{
    /// <summary>Those who may enforce in any of some divisions, each once.</summary>
    public async Task<List<Officer>> In(IEnumerable<string> divisions, CancellationToken ct)
    {
        // Also a visit in another county, or one under a seal, keeps him.
        var crews = await db.Tasks.IgnoreQueryFilters().Where(Crew.IsOutOn(db.Today)).Select(t => new { t.LeadPersonId, t.SecondPersonId }).ToListAsync(ct);
        var busy = crews.SelectMany(t => new[] { t.LeadPersonId, t.SecondPersonId }).ToHashSet();
        busy.UnionWith((await holders.Holding(Permission.ReadCases, ct)).Keys.Except((await holders.Holding(Permission.Inspect, ct)).Keys));
        var qualified = new List<Officer>();
        foreach (var division in divisions)
            qualified.AddRange(await officers.Qualified(division, db.Now, ct));
        return [.. qualified.DistinctBy(each => each.PersonId).Where(each => !busy.Contains(each.PersonId))];
    }
}
