namespace Qingjian.Matters.Campaigns;

internal static class ListCampaigns
{
    internal sealed record Row(
        string Id,
        string Division,
        CampaignKind Kind,
        Presence Presence,
        string Title,
        string Scheme,
        string Hours,
        DateOnly From,
        DateOnly Until,
        IReadOnlyList<CampaignGroup> Groups,
        string BegunBy,
        DateTimeOffset BegunAt,
        string? Summary,
        CampaignState State
    );

    public static readonly ListDefinition<Campaign, Row> Definition = new("专项行动", Permission.ReadCases, c => c.BegunAt)
    {
        ["title"] = new("名称", 40),
        ["state"] = new("状态"),
        ["kind"] = new("类型", 16),
        ["presence"] = new("方式", 8),
        ["from"] = new("开始"),
        ["until"] = new("结束"),
        ["begunBy"] = new("发起人", 10),
        ["summary"] = new("总结", 50) { Hidden = true },
    };

    /// <summary>A point as the page and the map of its campaign show it.</summary>
    internal sealed record Point(
        string Id,
        string CampaignId,
        string Division,
        string Name,
        string? EnterpriseId,
        double? Longitude,
        double? Latitude,
        string? Near,
        string? Group,
        PointState State,
        string? Note,
        IReadOnlyList<string> FileIds,
        string? VisitedBy,
        DateTimeOffset? VisitedAt,
        string? TaskId,
        string? ProblemId
    );

    internal sealed record Site(
        string Id,
        string CampaignId,
        string Division,
        string Name,
        double Longitude,
        double Latitude,
        int Radius,
        DateTimeOffset BeginsAt,
        DateTimeOffset EndsAt,
        string QuietHours,
        string? Keeper,
        ExamSiteState State
    );

    public static readonly ListDefinition<ExamSite, Site> Sites = new("考点和值守表", Permission.ReadCases, site => site.BeginsAt)
    {
        ["name"] = new("考点", 28),
        ["beginsAt"] = new("开考时间"),
        ["endsAt"] = new("考试结束时间"),
        ["quietHours"] = new("禁噪时段", 34),
        ["radius"] = new("禁噪半径（米）", 14),
        ["keeper"] = new("值守", 20) { EmptyText = "未安排" },
        ["state"] = new("状态"),
        ["longitude"] = new("经度", 12) { Hidden = true },
        ["latitude"] = new("纬度", 12) { Hidden = true },
    };

    internal sealed record Filter(string? CampaignId = null);

    public static readonly ListDefinition<CampaignPoint, Point> Points = new(
        "点位",
        Permission.ReadCases,
        ("campaign-point.export", "campaign-point", "list"),
        Rows
    )
    {
        Topic = "campaigns",
        SearchTexts = [point => point.Name, point => point.Group, point => point.Note],
        At = point => point.VisitedAt,
        Tabs = new Tabs<CampaignPoint, PointState>(point => point.State),
        Sort = "name",
        ["name"] = new("点位", 34),
        ["state"] = new("结果"),
        ["near"] = new("位于", 20),
        ["group"] = new("组", 16),
        ["note"] = new("情况", 50),
        ["visitedBy"] = new("检查人", 10),
        ["visitedAt"] = new("检查时间"),
    };

    public static void Map(RouteGroupBuilder points)
    {
        Points.Map<Filter>(points);
        points.MapGet("/{id}/photos/{file}", DownloadPhoto).Requires(Permission.ReadCases).WithSummary("下载行动点位的照片");
        points.MapDetails<CampaignPoint, Point>(Permission.ReadCases, Points.ApplyView);
    }

    private static async Task<Outcome<FileStreamHttpResult>> DownloadPhoto(
        string id,
        string file,
        MattersDb db,
        FileStore files,
        HttpContext http,
        CancellationToken ct
    ) =>
        (await db.Set<CampaignPoint>().AsNoTracking().SingleOrDefaultAsync(point => point.Id == id, ct))?.FileIds.Contains(file) == true
            ? await files.ShowNamed(file, http, ct)
            : Refusal.NotFound;

    private static IQueryable<CampaignPoint> Rows(MattersDb db, Filter filter) =>
        db.Set<CampaignPoint>().AsNoTracking().WhereEquals(point => point.CampaignId, filter.CampaignId);
}
