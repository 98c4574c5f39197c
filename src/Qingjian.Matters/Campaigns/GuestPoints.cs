using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Campaigns;

/// <summary>All that an officer of another city reads here: the campaigns that run today, and his points with what he needs to find them.</summary>
internal static class GuestPoints
{
    /// <param name="Inspected">Officers of this bureau inspect it, so he adds to their task and enters no result of his own.</param>
    /// <param name="Accompanied">What he has added to that task.</param>
    internal sealed record Point(
        string Id,
        long Version,
        string Name,
        string? Address,
        string? Industry,
        string? CreditCode,
        string? PermitNo,
        double? Longitude,
        double? Latitude,
        PointState State,
        string? Note,
        string? VisitedBy,
        bool Inspected,
        int Photos,
        string? Accompanied
    );

    internal sealed record JoinedCampaign(string Id, string Title, string Scheme, DateOnly From, DateOnly Until, string? Group, IReadOnlyList<Point> Points);

    internal sealed record PointStatus(string Id, PointState State);

    public static void Map(IEndpointRouteBuilder app)
    {
        var points = app.MapGroup("/api/guest-points").WithTags("campaigns");
        points.MapGet("/", Read).Requires(Permission.JoinCampaigns).WithSummary("外地参加人员今天参加的行动和点位");
        points.MapWorkflow(CampaignStateMachine.Points, Permission.JoinCampaigns, (point, _) => Task.FromResult(new PointStatus(point.Id, point.State)));
        points.MapPost("/{id}/accompany", Accompany).Requires(Permission.JoinCampaigns).WithSummary("点位：登记协同情况");
    }

    private static async Task<Refusal?> Accompany(string id, NoteOnTask.Request request, Workflow<CampaignPoint> workflow, CancellationToken ct) =>
        (await workflow.RunForUser<AccompanyVisit, NoteOnTask.Request>(id, request, ct)).Try(out _, out var problem) ? null : problem;

    private static async Task<Ok<List<JoinedCampaign>>> Read(MattersDb db, ISources sources, CancellationToken ct)
    {
        var (me, today) = (db.Caller.PersonId, db.Today);
        var joined = await (
            from guest in db.Set<CampaignGuest>()
            join campaign in db.Set<Campaign>() on guest.CampaignId equals campaign.Id
            where guest.PersonId == me && campaign.State == CampaignState.Running && campaign.From <= today && campaign.Until >= today
            orderby campaign.Until, campaign.Id
            select new { Campaign = campaign, guest.Group }
        )
            .AsNoTracking()
            .ToListAsync(ct);
        var points = await db.Set<CampaignPoint>()
            .AsNoTracking()
            .Where(point => point.State != PointState.Removed)
            .OrderBy(point => point.Name)
            .ToListAsync(ct);
        var firms = await sources.LoadEnterprises([.. points.Select(point => point.EnterpriseId).OfType<string>()], ct);
        var taskIds = points.Select(point => point.TaskId).OfType<string>().ToList();
        var notes = (
            await db.Tasks.AsNoTracking().Where(task => taskIds.Contains(task.Id)).Select(task => new { task.Id, task.Companions }).ToListAsync(ct)
        ).ToDictionary(task => task.Id, task => task.Companions.FirstOrDefault(each => each.PersonId == me)?.Note);
        return TypedResults.Ok(
            joined.ConvertAll(one => new JoinedCampaign(
                one.Campaign.Id,
                one.Campaign.Title,
                one.Campaign.Scheme,
                one.Campaign.From,
                one.Campaign.Until,
                one.Group,
                [
                    .. points
                        .Where(point => point.CampaignId == one.Campaign.Id)
                        .Select(point => View(point, firms.GetValueOrDefault(point.EnterpriseId ?? ""), notes.GetValueOrDefault(point.TaskId ?? ""))),
                ]
            ))
        );
    }

    private static Point View(CampaignPoint point, SourceEnterprise? firm, string? accompanied) =>
        new(
            point.Id,
            point.Version,
            point.Name,
            firm?.Address ?? point.Near,
            firm?.IndustryName,
            firm?.CreditCode,
            firm?.PermitNo,
            point.Longitude,
            point.Latitude,
            point.State,
            point.Note,
            point.VisitedBy,
            point.TaskId is not null,
            point.FileIds.Count,
            accompanied
        );
}

/// <summary>登记协同情况: the guest went along with the officers of this bureau, and their task names him with what he found.</summary>
internal sealed class AccompanyVisit(MattersDb db) : EntityAction<CampaignPoint, NoteOnTask.Request>
{
    public override async Task<Refusal?> Execute(CampaignPoint entity, NoteOnTask.Request request, UnitOfWork work)
    {
        var me = work.Caller.PersonId;
        if (
            await db.Tasks.SingleOrDefaultAsync(task => task.Id == entity.TaskId && task.ArrivedAt != null, work.Cancellation) is not { } visit
            || await db.Set<CampaignGuest>().SingleOrDefaultAsync(one => one.CampaignId == entity.CampaignId && one.PersonId == me, work.Cancellation)
                is not { } guest
        )
            return Refusal.Of("point-not-inspected", "本地执法人员尚未到该点位检查。如自行查看，请点击“登记结果”。");
        work.WithReason(request.Note);
        var companion = new Companion(
            me,
            $"{guest.Name}（执法证号{guest.Certificate}）",
            guest.Unit,
            entity.Division,
            Joining.Partner,
            UserInput.Text(request.Note)
        )
        {
            FromElsewhere = true,
        };
        return await work.RunAction<FieldTask, NoteOfGuest, Companion>(visit, companion);
    }
}
