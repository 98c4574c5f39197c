using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Matters.Rectification;

namespace Qingjian.Matters.Campaigns;

/// <summary>What the page of a campaign draws: rings, the points that the reader may know of, and their problems.</summary>
internal static class CampaignBoard
{
    /// <param name="Quiet">Whether quiet hours apply at the site now.</param>
    internal sealed record Ring(
        string Id,
        string Name,
        double Longitude,
        double Latitude,
        int Radius,
        DateTimeOffset BeginsAt,
        DateTimeOffset EndsAt,
        string QuietHours,
        string? Keeper,
        bool Quiet
    );

    /// <param name="SiteId">The nearest site whose ring contains the point.</param>
    /// <param name="Metres">Distance from that site.</param>
    /// <param name="On">Beijing day on which the point was visited.</param>
    internal sealed record Spot(ListCampaigns.Point Point, long Version, string? SiteId, int? Metres, DateOnly? On, DateOnly? PledgedOn);

    /// <param name="PointId">Null where its point is not among those shown.</param>
    /// <param name="InQuietHours">Whether the problem was entered during the site's quiet hours.</param>
    internal sealed record Finding(
        string Id,
        long Version,
        string? PointId,
        string Target,
        string Matter,
        ProblemState State,
        string? Owner,
        DateOnly? MendBy,
        string? HandedTo,
        string? Proposal,
        bool InQuietHours,
        RecheckProblem.Recheck? Recheck
    );

    /// <summary>The clue of a complaint about a place within a ring.</summary>
    /// <param name="ArrivedAt">When the officers of its task were on site; null where no arrival is recorded.</param>
    internal sealed record RingComplaint(
        string ClueId,
        string Number,
        string Target,
        ClueState State,
        string SiteId,
        DateTimeOffset RegisteredAt,
        DateTimeOffset? ArrivedAt
    );

    /// <param name="Complaints">Complaints within a ring since the campaign began; null for a reader who may not read clues.</param>
    internal sealed record Board(
        IReadOnlyList<Ring> Sites,
        IReadOnlyList<Spot> Spots,
        IReadOnlyList<Finding> Problems,
        IReadOnlyList<RingComplaint>? Complaints
    );

    public static async Task<Outcome<Board>> Handle([ById<MattersDb>] Campaign campaign, MattersDb db, ExamRings rings, CancellationToken ct)
    {
        var sites = await rings.LoadSites(campaign.Id, ct);
        var points = await db.Set<CampaignPoint>().AsNoTracking().Where(each => each.CampaignId == campaign.Id).OrderBy(each => each.Id).ToListAsync(ct);
        var spots = points.ConvertAll(point =>
        {
            var ring = ExamSite.FindNearest(sites, point.Longitude, point.Latitude);
            DateOnly? on = point is { State: PointState.Clean or PointState.Found, VisitedAt: { } at } ? BeijingTime.DayOf(at) : null;
            return new Spot(ListCampaigns.Points.ApplyView(point), point.Version, ring?.Site.Id, ring?.Metres, on, point.PledgedOn);
        });
        var problems = await db.Set<Problem>()
            .AsNoTracking()
            .Where(each => each.CampaignId == campaign.Id && each.State != ProblemState.Withdrawn)
            .OrderBy(each => each.Id)
            .ToListAsync(ct);
        var rechecks = db.Caller.May(Permission.ReadClues) ? await RecheckProblem.LoadLatest(db, campaign.Id, ct) : [];
        return new Board(
            sites.ConvertAll(s => new Ring(s.Id, s.Name, s.Longitude, s.Latitude, s.Radius, s.BeginsAt, s.EndsAt, s.QuietHours, s.Keeper, s.IsQuietAt(db.Now))),
            spots,
            problems.ConvertAll(problem => ToFinding(problem, spots, sites, rechecks.GetValueOrDefault(problem.Id))),
            sites.Count > 0 && db.Caller.May(Permission.ReadClues) ? await ListComplaints(campaign, sites, spots, db, ct) : null
        );
    }

    private static Finding ToFinding(Problem it, List<Spot> spots, List<ExamSite> sites, RecheckProblem.Recheck? recheck)
    {
        var spot = spots.Find(each => each.Point.ProblemId == it.Id || (it.TaskId is not null && each.Point.TaskId == it.TaskId));
        var quiet = sites.Find(site => site.Id == spot?.SiteId)?.IsQuietAt(it.ListedAt) == true;
        return new(it.Id, it.Version, spot?.Point.Id, it.Target, it.Matter, it.State, it.Owner, it.MendBy, it.HandedTo, it.GetProposedStep(), quiet, recheck);
    }

    private static async Task<List<RingComplaint>> ListComplaints(Campaign campaign, List<ExamSite> sites, List<Spot> spots, MattersDb db, CancellationToken ct)
    {
        var (first, last) = (BeijingTime.StartOf(campaign.From), BeijingTime.EndOf(campaign.Until));
        var siteByEnterprise = spots
            .Where(spot => spot is { SiteId: not null, Point.EnterpriseId: not null })
            .ToLookup(spot => spot.Point.EnterpriseId, spot => spot.SiteId);
        var clues = await db
            .Clues.AsNoTracking()
            .Where(clue => clue.SourceCode == "public_complaint" && clue.RegisteredAt >= first && clue.RegisteredAt <= last)
            .OrderByDescending(clue => clue.RegisteredAt)
            .ThenBy(clue => clue.Id)
            .ToListAsync(ct);
        var ids = clues.Select(clue => clue.TaskId).OfType<string>().ToList();
        var arrivals = await db
            .Tasks.Where(task => ids.Contains(task.Id) && task.ArrivedAt != null)
            .Select(task => new { task.Id, task.ArrivedAt })
            .ToDictionaryAsync(task => task.Id, task => task.ArrivedAt, ct);
        return
        [
            .. from clue in clues
            let site = siteByEnterprise[clue.EnterpriseId].FirstOrDefault() ?? ExamSite.FindNearest(sites, clue.Longitude, clue.Latitude)?.Site.Id
            where site is not null
            select new RingComplaint(clue.Id, clue.Number, clue.Target, clue.State, site!, clue.RegisteredAt, arrivals.GetValueOrDefault(clue.TaskId ?? "")),
        ];
    }
}
