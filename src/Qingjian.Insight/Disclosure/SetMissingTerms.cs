using Qingjian.Matters.Contract;

namespace Qingjian.Insight.Disclosure;

/// <summary>Gives a term to the publications that were stored without one, 500 in each run.</summary>
internal sealed class SetMissingTerms(InsightDb db, IDecisions decisions, ShowingTerms terms) : IDataMigration
{
    public async Task<bool> Run(CancellationToken ct)
    {
        var without = await db.Publications.Where(p => p.ShownUntil == null).OrderBy(p => p.DecidedOn).Take(500).ToListAsync(ct);
        if (without.Count == 0)
            return true;
        foreach (var publication in without)
        {
            terms.AssignTerm(publication, await decisions.Find(publication.CaseId, ct));
            if (await db.Decisions.SingleOrDefaultAsync(d => d.Id == publication.Id, ct) is { } shown)
                shown.ShownUntil = publication.ShownUntil;
        }
        await db.Commit(new AuditRecord("publication.term", "publication", "list", $"确定{without.Count}份决定的公示期"), ct);
        return false;
    }
}
