using Qingjian.Cases.Collection.Ledger;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Cases.Ordinary.SiteOrders;
using Qingjian.Cases.Ordinary.SubProcedures;
using Qingjian.Cases.SpotPenalties;
using Qingjian.Matters.Mobile.Sightings;

namespace Qingjian.Cases.Mobile;

/// <summary>Moves the orders, cases and penalties of a sighting into the source file to which the sighting was later linked. A firm's accounts can read the
/// cases in its file, so a case moves only if the source is its party.</summary>
[StoredName("FollowSighting", Title = "现场发现的责令改正和案件归入污染源档案")]
internal sealed class FollowSighting(MattersDb db, ISources sources, SubProcedureStore procedures, LiveSignals live) : IHandle<SightingLinked>, ICasesOfClue
{
    public async Task<bool> AnyInFile(string clueId, CancellationToken ct) =>
        await db.Set<Case>().IgnoreQueryFilters().AnyAsync(each => each.ClueId == clueId && each.EnterpriseId != null, ct)
        || await db.Set<SpotPenalty>().IgnoreQueryFilters().AnyAsync(each => each.ClueId == clueId && each.EnterpriseId != null, ct);

    public async Task HandleEvent(SightingLinked message, CancellationToken ct)
    {
        var seen = await db.Set<Sighting>().IgnoreQueryFilters().AsNoTracking().SingleAsync(each => each.Id == message.SightingId, ct);
        var visits = db.Inspections.Where(record => record.ClueId != null && record.ClueId == seen.ClueId).Select(record => record.NotebookId);
        var orders = await db.Set<SiteOrder>().Where(each => each.NotebookId == seen.NotebookId || visits.Contains(each.NotebookId)).ToListAsync(ct);
        List<object> rows = [.. orders.Where(each => each.EnterpriseId != seen.EnterpriseId), .. await ListPenaltyRows(seen, message.Registered, ct)];
        if (rows.Count == 0)
            return;
        foreach (var row in rows)
            db.Entry(row).Property(nameof(seen.EnterpriseId)).CurrentValue = seen.EnterpriseId;
        await db.Commit(new AuditRecord("sighting.follow", "sighting", seen.Id, $"{seen.Target} 责令改正和案件随现场发现改变所属档案"), ct);
        live.Raise("sources");
    }

    private async Task<List<object>> ListPenaltyRows(Sighting sighting, bool registered, CancellationToken ct)
    {
        if (sighting is not { ClueId: { } clueId, EnterpriseId: { } sourceId })
            return [];
        // The source register may receive a new source only after this code has run.
        var source = await sources.FindEnterprise(sourceId, ct);
        var code = source is null ? sighting.CreditCode : source.CreditCode;
        string?[] names = [sighting.Target, source?.PartyName, registered ? sighting.PartyName : null, code is null or "" ? source?.LegalRepresentative : null];
        return await ListPenaltyRows(clueId, code, names, ct);
    }

    /// <summary>Lists the cases and penalties of a clue that belong to no source file and whose party has this code, or else one of these names, together with
    /// their dependent rows.</summary>
    public async Task<List<object>> ListPenaltyRows(string clueId, string? code, string?[] names, CancellationToken ct)
    {
        var cases = (await db.Set<Case>().Where(each => each.ClueId == clueId && each.EnterpriseId == null).ToListAsync(ct)).FindAll(each =>
            IsSameParty(each.Party)
        );
        var spots = (await db.Set<SpotPenalty>().Where(each => each.ClueId == clueId && each.EnterpriseId == null).ToListAsync(ct)).FindAll(each =>
            IsSameParty(each.Party)
        );
        List<string> ids = [.. cases.Select(each => each.Id), .. spots.Select(each => each.Id)];
        List<object> rows = [.. cases, .. spots, .. await db.Set<FineStretch>().Where(row => ids.Contains(row.AccountId)).ToListAsync(ct)];
        foreach (var caseFile in cases)
            rows.AddRange(await procedures.ListForCase(caseFile, ct));
        return rows;

        bool IsSameParty(Party party) =>
            party.Post is null
            && (
                code is { Length: > 0 } && party.CreditCode is not null
                    ? party.CreditCode == code
                    : names.Any(name => UserInput.NameKey(name ?? "") == UserInput.NameKey(party.Name))
            );
    }
}
