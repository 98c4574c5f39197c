using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Search;

/// <summary>People by name, pinyin initials or certificate number; organisations by their telephone.</summary>
internal sealed class FindPeople(RegistryDb db) : ISourceSearch
{
    public int Order => 30;

    public async Task<IReadOnlyList<SearchHit>> Find(string text, int max, CancellationToken ct)
    {
        if (!db.Caller.May(Permission.ReadPeople) || text.Length < 2)
            return [];
        var (pattern, number) = (Listing.Contains(text), SearchedText.Normalise(text));
        var initials = Listing.Contains(text.ToLowerInvariant());
        var found = await (
            from p in db.People.AsNoTracking()
            join o in db.Organisations on p.OrganisationId equals o.Id
            where
                EF.Functions.Like(p.Name, pattern, "\\")
                || EF.Functions.Like(p.Initials, initials, "\\")
                || db.Certificates.Any(c => c.PersonId == p.Id && c.Number == number)
            orderby p.Name
            select new
            {
                p.Id,
                p.Name,
                p.JobTitle,
                Organisation = o.ShortName,
            }
        )
            .Take(max)
            .ToListAsync(ct);
        var offices = FindSources.ReadPhoneDigits(text) is { } digits
            ? await db.Organisations.AsNoTracking().Where(o => o.Phone.Replace("-", "").EndsWith(digits)).OrderBy(o => o.Name).Take(max).ToListAsync(ct)
            : [];
        return
        [
            .. found.Select(p => new SearchHit("人员", p.Id, p.Name, $"{p.Organisation} {p.JobTitle}".Trim(), $"/people/{p.Id}")),
            .. offices.Select(o => new SearchHit("机构", o.Id, o.Name, o.Phone, "/organisations")),
        ];
    }
}
