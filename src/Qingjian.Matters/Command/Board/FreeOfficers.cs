using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Command.Board;

/// <summary>The officers who may be sent today and have no visit yet. People who hold only non-officer posts are excluded.</summary>
internal sealed class FreeOfficers(MattersDb db, IOfficers officers, IPostHolders holders)
{
    /// <summary>Those who may enforce in any of some divisions, each once.</summary>
    public async Task<List<Officer>> ListIn(IEnumerable<string> divisions, CancellationToken ct)
    {
        // A visit in another county, or a sealed visit, also makes an officer busy.
        var crews = await db.Tasks.IgnoreQueryFilters().Where(Crew.IsOutOn(db.Today)).Select(t => new { t.LeadPersonId, t.SecondPersonId }).ToListAsync(ct);
        var busy = crews.SelectMany(t => new[] { t.LeadPersonId, t.SecondPersonId }).ToHashSet();
        busy.UnionWith((await holders.ListHolders(Permission.ReadCases, ct)).Keys.Except((await holders.ListHolders(Permission.Inspect, ct)).Keys));
        var qualified = new List<Officer>();
        foreach (var division in divisions)
            qualified.AddRange(await officers.ListQualified(division, db.Now, ct));
        return [.. qualified.DistinctBy(each => each.PersonId).Where(each => !busy.Contains(each.PersonId))];
    }
}
