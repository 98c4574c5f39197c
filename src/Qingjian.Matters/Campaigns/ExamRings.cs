namespace Qingjian.Matters.Campaigns;

/// <summary>Keeps the points of a campaign in line with its rings: enterprises operating within a ring are added, and waiting points outside all rings are
/// removed.</summary>
internal sealed class ExamRings(MattersDb db, ISources sources)
{
    /// <summary>The sites in use, including those that the current action has added or changed.</summary>
    public async Task<List<ExamSite>> LoadSites(string campaignId, CancellationToken ct)
    {
        await db.Set<ExamSite>().Where(each => each.CampaignId == campaignId).LoadAsync(ct);
        return [.. db.Set<ExamSite>().Local.Where(each => each.CampaignId == campaignId && each.State == ExamSiteState.InUse).OrderBy(each => each.Id)];
    }

    /// <summary>Adds the enterprises within the rings that are not points yet. A point that a user removed stays removed.</summary>
    /// <returns>How many were added.</returns>
    public async Task<Outcome<int>> AddPointsInRings(Campaign campaign, IReadOnlyList<ExamSite> sites, string? group, UnitOfWork work)
    {
        var existingPoints = await db.Set<CampaignPoint>()
            .EvenWithheld()
            .AsNoTracking()
            .Where(each => each.CampaignId == campaign.Id && (each.State != PointState.Removed || each.Note != LeaveRing.Note))
            .ToListAsync(work.Cancellation);
        var found = (await AddPoints.ListOperating(sources, work.Cancellation))
            .Select(firm =>
                ExamSite.FindNearest(sites, firm.Longitude, firm.Latitude) is { } ring ? AddPoints.PointOf(firm, campaign.Id, ring.Site.Name, group) : null
            )
            .OfType<CampaignPoint>();
        var newPoints = AddPoints.SelectNew([.. found], existingPoints);
        if (existingPoints.Count + newPoints.Count > AddPoints.MaxPoints)
            return Refusal.OfField("campaign-many", "radius", $"一次行动最多{AddPoints.MaxPoints}个点位，请缩小半径。");
        foreach (var point in newPoints)
            work.Create(point, "add", $"在{point.Near}周边，列入{campaign.Title}");
        campaign.Guests = NameList.Of([.. NameList.Split(campaign.Guests), .. newPoints.Select(point => point.Division[..6])]);
        return newPoints.Count;
    }

    /// <summary>Updates the points after a site has been moved, renamed or withdrawn.</summary>
    /// <param name="oldName">The site's previous name.</param>
    public async Task<Refusal?> UpdatePoints(ExamSite site, string oldName, UnitOfWork work)
    {
        if (await db.FindAsync<Campaign>([site.CampaignId], work.Cancellation) is not { State: not CampaignState.Ended } campaign)
            return null;
        var sites = await LoadSites(site.CampaignId, work.Cancellation);
        var points = await db.Set<CampaignPoint>().Where(each => each.CampaignId == site.CampaignId && each.Near == oldName).ToListAsync(work.Cancellation);
        foreach (var point in points)
        {
            point.Near = ExamSite.FindNearest(sites, point.Longitude, point.Latitude)?.Site.Name;
            if (
                point is { Near: null, State: PointState.Waiting }
                && await work.RunAction<CampaignPoint, LeaveRing, EmptyRequest>(point, new(point.Version)) is { } refused
            )
                return refused;
        }
        var group = points.Select(point => point.Group).Distinct().ToList() is [var only] ? only : null;
        return site.State != ExamSiteState.InUse || (await AddPointsInRings(campaign, [site], group, work)).Try(out _, out var why) ? null : why;
    }
}

/// <summary>Removes a point that no ring contains any more. It is added again when a ring contains it.</summary>
internal sealed class LeaveRing : EntityAction<CampaignPoint, EmptyRequest>
{
    public const string Note = "考点改动后不在禁噪范围内";

    public override Task<Refusal?> Execute(CampaignPoint entity, EmptyRequest request, UnitOfWork work)
    {
        entity.Note = Note;
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>登记承诺停工 of a point for the days of the exam; without a day the entry is taken back.</summary>
internal sealed class PledgePoint(MattersDb db) : EntityAction<CampaignPoint, PledgePoint.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("承诺的日期", Optional = true, NotFuture = true, Hint = "如登记有误，请清空日期")] DateOnly? On = null
    ) : IRequest;

    public override async Task<bool> IsOffered(CampaignPoint entity, UnitOfWork work) => await Guard(entity, work) is null;

    public override async Task<Refusal?> Guard(CampaignPoint entity, UnitOfWork work) =>
        await db.FindAsync<Campaign>([entity.CampaignId], work.Cancellation) is { Kind: CampaignKind.Exams, State: not CampaignState.Ended }
            ? null
            : Refusal.Of("campaign-no-exam", "只有尚未结束的绿色护考可以登记承诺停工。");

    public override Task<Refusal?> Execute(CampaignPoint entity, Request request, UnitOfWork work)
    {
        entity.PledgedOn = request.On;
        work.AddHistory(request.On is { } day ? $"{BeijingTime.InChinese(day)}承诺考试期间停工" : "撤回承诺停工的登记");
        return Task.FromResult<Refusal?>(null);
    }
}
