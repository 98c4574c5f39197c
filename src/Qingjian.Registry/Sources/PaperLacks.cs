using Qingjian.Registry.Contract;
using Qingjian.Registry.Law;

namespace Qingjian.Registry.Sources;

/// <summary>A source, with a flag for each detail that a paper naming it as a party would lack.</summary>
internal sealed class Lacking
{
    public required string Id { get; init; }
    public required Enterprise Source { get; init; }
    public bool Address { get; init; }
    public bool Representative { get; init; }
    public bool Code { get; init; }

    /// <summary>Its name is that of a plant, or was cut short, and the name on the business licence is not known.</summary>
    public bool LegalName { get; init; }

    /// <summary>The missing details, named as in the form.</summary>
    public List<string> ListMissingFields() =>
        [
            .. new[] { (Code, "统一社会信用代码"), (LegalName, "营业执照名称"), (Address, "地址"), (Representative, "法定代表人") }
                .Where(each => each.Item1)
                .Select(each => each.Item2),
        ];
}

/// <summary>Finds the details that papers would lack for sources that can be a party: those of a kind that has a credit code, and not closed.</summary>
internal sealed class PaperLacks(RegistryDb db, EntryLaw law)
{
    /// <summary>Each such source that the caller may see, complete ones too.</summary>
    public async Task<IQueryable<Lacking>> QueryAll(CancellationToken ct)
    {
        var sharedCodes = await db
            .Enterprises.IgnoreQueryFilters()
            .Where(e => e.CreditCode != null)
            .GroupBy(e => e.CreditCode)
            .Where(same => same.Count() > 1)
            .Select(same => same.Key)
            .ToListAsync(ct);
        return SelectLacks(db.Enterprises, sharedCodes);
    }

    /// <summary>The names of the details that one source lacks.</summary>
    public async Task<List<string>> ListMissing(Enterprise source, CancellationToken ct) => (await Find(source, ct))?.ListMissingFields() ?? [];

    /// <summary>The missing details of one source as a row; null for a source that cannot be a party.</summary>
    public async Task<Lacking?> Find(Enterprise source, CancellationToken ct)
    {
        var (id, code) = (source.Id, source.CreditCode);
        var sharesCode = code is not null && await db.Enterprises.IgnoreQueryFilters().AnyAsync(e => e.CreditCode == code && e.Id != id, ct);
        return await SelectLacks(db.Enterprises.Where(e => e.Id == id), sharesCode ? [code] : []).SingleOrDefaultAsync(ct);
    }

    /// <summary>Keeps only the sources that lack a detail.</summary>
    public static IQueryable<Lacking> WhereIncomplete(IQueryable<Lacking> all) => all.Where(l => l.Address || l.Representative || l.Code || l.LegalName);

    private IQueryable<Lacking> SelectLacks(IQueryable<Enterprise> sources, List<string?> sharedCodes)
    {
        var kinds = law.Now.Sources.Where(kind => kind.HasCreditCode).Select(kind => kind.Code).ToList();
        return sources
            .AsNoTracking()
            .Where(e => e.MergedInto == null && e.State != EnterpriseState.Closed && kinds.Contains(e.Kind))
            .Select(e => new Lacking
            {
                Id = e.Id,
                Source = e,
                Address = e.Address == "",
                Representative = e.LegalRepresentative == "",
                Code = e.CreditCodeUnknown,
                // 某公司（望远） names a site, unless the brackets hold the legal form.
                LegalName =
                    e.LegalName == ""
                    && (
                        (e.CreditCode != null && sharedCodes.Contains(e.CreditCode))
                        || EF.Functions.Like(e.Name, "%..")
                        || (
                            (EF.Functions.Like(e.Name, "%）") || EF.Functions.Like(e.Name, "%)"))
                            && !EF.Functions.Like(e.Name, "%合伙_")
                            && !EF.Functions.Like(e.Name, "%工商户_")
                            && !EF.Functions.Like(e.Name, "%独资_")
                        )
                    ),
            });
    }
}
