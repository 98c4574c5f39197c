using Qingjian.Ambient.Contract;

namespace Qingjian.Ambient.Sites;

/// <summary>设定评价用途 of one site or many, and 撤回 of an entry made by mistake. Entries are never removed.</summary>
internal static class SetPurpose
{
    private const int MaxSites = 1000;

    internal sealed record Request(
        IReadOnlyList<string> SiteIds,
        [FormField("评价用途", Hint = "前两种计入排名和考核，其余的仅显示本站数据。")] SitePurpose Purpose,
        [FormField("依据", Example = "例如：省厅点位批复的文号")] string Basis,
        [FormField("起始日期", Optional = true, Hint = "不填表示始终适用，以往的排名随之重算。")] DateOnly? From = null
    );

    /// <param name="Entry">The entry's zero-based index among the site's entries.</param>
    internal sealed record Withdrawal(long Version, int Entry, [FormField("理由", MaxLength = 500)] string Reason) : IRequest;

    [Signals(Site.Topic)]
    public static async Task<Refusal?> Handle([Validated] Request request, AmbientDb db, CancellationToken ct)
    {
        var ids = request.SiteIds.Distinct().ToList();
        if (ids.Count is 0 or > MaxSites)
            return Refusal.OfField("site-purpose-sites", "siteIds", $"请勾选1至{MaxSites}个点位。");
        var sites = await db.Sites.AsNoTracking().Where(site => ids.Contains(site.Id)).OrderBy(site => site.Code).ToListAsync(ct);
        if (sites.Count < ids.Count)
            return Refusal.NotFound;
        var entry = new PurposeEntry(request.Purpose, request.From, UserInput.Line(request.Basis), db.Caller.Name, db.Now);
        var divisions = await ListSiteDivisions(db, ct);
        if (
            sites.Select(site => CheckMaySet(site, entry, db, divisions) ?? site.CheckStartDay(entry.From, db.Today)).FirstOrDefault(bar => bar is not null) is
            { } why
        )
            return why;
        // A request that is sent twice adds only one entry.
        foreach (var site in sites.Where(site => site.Purposes is not [.., var last] || last with { At = entry.At } != entry))
        {
            db.Attach(site);
            site.Purposes = [.. site.Purposes, entry];
            await db.Commit(
                new AuditRecord("site.purpose", "site", site.Id, $"设定{site.Name}的评价用途：{DescribeEntry(entry)}") { Reason = entry.Basis },
                ct
            );
            db.ChangeTracker.Clear();
        }
        return null;
    }

    [Signals(Site.Topic)]
    public static async Task<Refusal?> Withdraw(
        [ById<AmbientDb>(ChecksVersion = true)] Site site,
        [Validated] Withdrawal request,
        AmbientDb db,
        CancellationToken ct
    )
    {
        if (site.Purposes.ElementAtOrDefault(request.Entry) is not { Withdrawn: null } entry)
            return Refusal.Of("site-purpose-gone", "未找到该设定，或已被撤回，请刷新页面。");
        if (CheckMaySet(site, entry, db, await ListSiteDivisions(db, ct)) is { } why)
            return why;
        var reason = UserInput.Text(request.Reason);
        var withdrawn = entry with { Withdrawn = $"{db.Caller.Name}于{BeijingTime.InChinese(db.Today)}撤回：{reason}" };
        site.Purposes = [.. site.Purposes.Select((each, at) => at == request.Entry ? withdrawn : each)];
        await db.Commit(
            new AuditRecord("site.withdraw-purpose", "site", site.Id, $"撤回{site.Name}的评价用途：{DescribeEntry(entry)}") { Reason = reason },
            ct
        );
        return null;
    }

    public static Task<List<string>> ListSiteDivisions(AmbientDb db, CancellationToken ct) =>
        db.Sites.IgnoreQueryFilters().Select(site => site.Division).Distinct().ToListAsync(ct);

    private static Refusal? CheckMaySet(Site site, PurposeEntry entry, AmbientDb db, List<string> divisions) =>
        site.CheckMayManage(db.Caller) ?? site.CheckMayRepurpose(db.Caller, divisions) ?? site.ValidatePurpose(db.Caller, entry.Purpose, entry.From);

    private static string DescribeEntry(PurposeEntry entry) => entry.Purpose.InChinese() + (entry.From is { } day ? $"，自{BeijingTime.InChinese(day)}起" : "");
}
