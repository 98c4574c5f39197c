using Qingjian.Judgement.Forms;

namespace Qingjian.Matters.Forms;

/// <summary>Decides which checklist applies where: a bureau's own checklist takes precedence over the shipped one.</summary>
internal sealed class ChecklistsInForce(MattersDb db, Rulebook book)
{
    /// <summary>Finds the checklist of an industry in a division on a Beijing day, with its digest; null if there is none. Among bureaus' own checklists the
    /// nearest bureau wins, then the narrower industry, then the later first day.</summary>
    public async Task<(FormDefinition Form, string Sha256)?> For(string industry, string division, DateOnly day, CancellationToken ct)
    {
        var around = Enumerable.Range(0, division.Length + 1).Select(length => division[..length].PadRight(6, '0')).Distinct().ToList();
        // The place of the visit decides which checklist applies, even when the officer is from another area.
        var held = await db.Set<OwnChecklist>()
            .AsNoTracking()
            .IgnoreQueryFilters()
            .Where(each => around.Contains(each.Division) && each.FirstDay <= day && (each.LastDay == null || each.LastDay >= day))
            .ToListAsync(ct);
        var own = (
            from editions in held.GroupBy(each => (each.Division, each.Code))
            let latest = editions.MaxBy(each => (each.FirstDay, each.ImportedAt))!
            let area = DivisionScope.Prefix(latest.Division)
            from code in latest.Form.Industries
            where division.StartsWith(area, StringComparison.Ordinal) && industry.StartsWith(code, StringComparison.Ordinal)
            orderby area.Length descending, code.Length descending, latest.FirstDay descending, latest.ImportedAt descending
            select latest
        ).FirstOrDefault();
        if (own is not null)
            return (own.Form, own.Sha256);
        return book.ChecklistFor(industry, day) is var (rule, form) ? (form, rule.Digest) : null;
    }
}
