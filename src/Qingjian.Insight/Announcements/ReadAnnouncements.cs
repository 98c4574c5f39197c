namespace Qingjian.Insight.Announcements;

/// <summary>Notices as the bureau keeps them, and as everybody reads them while they run.</summary>
internal static class ReadAnnouncements
{
    internal sealed record Row(
        string Id,
        string CaseId,
        string Division,
        AnnouncementKind Kind,
        string Title,
        string Text,
        DateTimeOffset PostedAt,
        DateOnly LastDay,
        AnnouncementState State
    );

    internal sealed record Shown(
        string Id,
        AnnouncementKind Kind,
        string Title,
        string Text,
        string Agency,
        DateTimeOffset PostedAt,
        DateOnly LastDay,
        string Sha256
    );

    public static readonly ListDefinition<Announcement, Row> Definition = new("公告", Permission.ReadCases, a => a.PostedAt)
    {
        ["title"] = new("标题", 60),
        ["kind"] = new("种类", 16),
        ["state"] = new("状态"),
        ["postedAt"] = new("发布时间"),
        ["lastDay"] = new("公告至"),
    };

    private static readonly Orders<Announcement> Order = new("-posted") { ["posted"] = a => a.PostedAt };

    /// <summary>Those that are shown, or wait for their service to be recorded.</summary>
    public static IQueryable<Announcement> Running(this IQueryable<Announcement> all) =>
        all.Where(a => a.State == AnnouncementState.Shown || a.State == AnnouncementState.Ran);

    /// <summary>The day decides, not the job that ends them: none is shown a minute too long.</summary>
    public static async Task<Ok<Page<Shown>>> Public([AsParameters] ListQuery query, InsightDb db, CancellationToken ct)
    {
        var today = db.Today;
        return TypedResults.Ok(
            await db.Set<Announcement>()
                .IgnoreQueryFilters()
                .AsNoTracking()
                .Where(a => a.State == AnnouncementState.Shown && a.LastDay >= today)
                .WhereContains(query, a => a.Title)
                .InDivision(query.Division)
                .Between(query, a => a.PostedAt)
                .ToPage(query, Order, a => new Shown(a.Id, a.Kind, a.Title, a.Text, a.Agency, a.PostedAt, a.LastDay, a.Sha256), ct)
        );
    }
}
