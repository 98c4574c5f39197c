using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Sources;

/// <summary>按报文登记因子.</summary>
internal sealed class OutletFactors(RegistryDb db, ISourceRules rules, LiveSignals live) : IOutletFactors
{
    public async Task<int> Take(IReadOnlyCollection<SentFactor> sent, bool confirmed, CancellationToken ct)
    {
        var byOutlet = sent.ToLookup(factor => factor.OutletId);
        var ids = byOutlet.Select(each => each.Key).ToList();
        db.ChangeTracker.Clear();
        var registered = (await db.Factors.Where(f => ids.Contains(f.OutletId)).ToListAsync(ct)).ToLookup(f => f.OutletId);
        List<AuditRecord> audits = [];
        foreach (var outlet in await db.Outlets.Where(o => ids.Contains(o.Id)).OrderBy(o => o.Id).ToListAsync(ct))
        {
            var taken = Put(byOutlet[outlet.Id], [.. registered[outlet.Id]], confirmed);
            if (taken.Count == 0)
                continue;
            // Updates the outlet's version, so that a user with its factors form open learns that they changed.
            db.Entry(outlet).State = EntityState.Modified;
            var names = string.Join('、', taken.Select(factor => rules.Factor(factor.Code)?.Name ?? factor.Code));
            audits.Add(
                new AuditRecord("outlet.factors-sent", "outlet", outlet.Id, $"按报文登记{outlet.Code}的因子：{names}")
                    .AddEvidence("config", taken)
                    .Publish(new SourceChanged(outlet.EnterpriseId!, outlet.Id, null))
            );
        }
        if (audits.Count == 0)
            return 0;
        await db.CommitAll(audits, ct);
        live.Raise("sources");
        return audits.Count;
    }

    private List<SentFactor> Put(IEnumerable<SentFactor> sent, List<Factor> registered, bool confirmed)
    {
        var mayAdd = confirmed || registered.TrueForAll(factor => factor.Automatic);
        List<SentFactor> taken = [];
        foreach (var one in sent)
        {
            var known = registered.Find(factor => factor.Code == one.Code);
            if (known?.From > one.From)
                known.From = one.From;
            else if (known is null && mayAdd && rules.Factor(one.Code) is { } listed)
            {
                var made = OutletActions.Make(listed, one.OutletId, registered.Count);
                (made.From, made.Automatic) = (one.From, !confirmed);
                registered.Add(made);
                db.Factors.Add(made);
            }
            else
                continue;
            taken.Add(one);
        }
        return taken;
    }
}
