using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Search;

/// <summary>Finds enterprises by part of a name, pinyin initials, credit code, permit or telephone number; loggers by MN; outlets by name.</summary>
internal sealed class FindSources(RegistryDb db, IDivisions divisions) : ISourceSearch
{
    public int Order => 10;

    /// <summary>An MN has only letters and digits: other texts need not be looked for among the loggers.</summary>
    internal static bool MayBeMn(string text) => text.Length >= 3 && SearchedText.Normalise(text).All(char.IsAsciiLetterOrDigit);

    /// <summary>The digits of a text that may be a telephone number, or its end.</summary>
    internal static string? ReadPhoneDigits(string text) =>
        string.Concat(UserInput.ToHalfWidth(text).Split(['-', ' ', '(', ')', '（', '）'])) is { Length: >= 7 and <= 12 } digits && digits.All(char.IsAsciiDigit)
            ? digits
            : null;

    public async Task<IReadOnlyList<SearchHit>> Find(string text, int max, CancellationToken ct)
    {
        if (!db.Caller.May(Permission.ReadSources))
            return [];
        var lowerText = text.ToLowerInvariant();
        var enterprises = await SearchEnterprises(lowerText, max, ct);
        // Retries with the name split into parts, so that 山阳水泥 and 山阳县水泥厂 find 山阳同济水泥有限公司.
        var name = lowerText.TrimEnd('厂');
        if (enterprises.Count == 0 && name.Length is >= 4 and <= 12 && name.All(sign => sign is >= '\u3400' and <= '\u9fff'))
            enterprises = await SearchEnterprises($"{name[..2]} {name[2..^2].TrimStart('县', '区', '市')} {name[^2..]}", max, ct);
        if (enterprises.Count == 0 && ReadPhoneDigits(text) is { } digits)
            enterprises = await LoadFirms(
                db.Enterprises.Where(e => e.MergedInto == null && e.ContactPhone.Replace("-", "").EndsWith(digits)).OrderBy(e => e.Name),
                max,
                ct
            );
        var hits = enterprises.Select(e => new SearchHit("企业", e.Id, e.Name, $"{divisions.NameOf(e.Division)} {e.Code}", $"/sources/{e.Id}")).ToList();
        if (text.Length < 3)
            return hits;

        var mn = Listing.Contains(text.ToUpperInvariant());
        var monitors = !MayBeMn(text)
            ? []
            : await (
                from m in db.Monitors.AsNoTracking()
                join e in db.Enterprises on m.EnterpriseId equals e.Id
                where EF.Functions.Like(m.Mn, mn, "\\")
                orderby m.Mn
                select new
                {
                    m.Id,
                    m.Mn,
                    m.Name,
                    Enterprise = e.Name,
                    EnterpriseId = e.Id,
                }
            )
                .Take(max)
                .ToListAsync(ct);
        hits.AddRange(monitors.Select(m => new SearchHit("设备", m.Id, m.Mn, $"{m.Enterprise} {m.Name}", $"/sources/{m.EnterpriseId}")));

        var namePattern = Listing.Contains(text);
        var code = SearchedText.Normalise(text).ToUpperInvariant();
        var outlets = await (
            from o in db.Outlets.AsNoTracking().BySearchIndex(text)
            join e in db.Enterprises on o.EnterpriseId equals e.Id
            where EF.Functions.Like(o.Name, namePattern, "\\") || o.Code == code
            orderby e.Name, o.Code
            select new
            {
                o.Id,
                o.Code,
                o.Name,
                Enterprise = e.Name,
                EnterpriseId = e.Id,
            }
        )
            .Take(max)
            .ToListAsync(ct);
        hits.AddRange(outlets.Select(o => new SearchHit("排放口", o.Id, $"{o.Code} {o.Name}", o.Enterprise, $"/sources/{o.EnterpriseId}")));
        return hits;
    }

    private sealed record Firm(string Id, string Name, string Code, string Division);

    // Names that begin with the text come first; an enterprise's search text begins with its name.
    private Task<List<Firm>> SearchEnterprises(string lowerText, int max, CancellationToken ct)
    {
        var (pattern, patternAsTyped) = (Listing.Contains(lowerText), Listing.ContainsAsTyped(lowerText));
        var prefixPattern = pattern[1..];
        var found = db
            .Enterprises.BySearchIndex(lowerText)
            .Where(e =>
                e.MergedInto == null
                && (EF.Functions.Like(e.SearchText, pattern, "\\") || (patternAsTyped != pattern && EF.Functions.Like(e.SearchText, patternAsTyped, "\\")))
            );
        return LoadFirms(found.OrderByDescending(e => EF.Functions.Like(e.SearchText, prefixPattern, "\\")).ThenBy(e => e.Name), max, ct);
    }

    private static Task<List<Firm>> LoadFirms(IQueryable<Sources.Enterprise> found, int max, CancellationToken ct) =>
        found.Take(max).Select(e => new Firm(e.Id, e.Name, e.CreditCode ?? (e.CreditCodeUnknown ? "代码未登记" : "无代码"), e.Division)).ToListAsync(ct);
}
