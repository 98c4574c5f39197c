using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Facts;
using Qingjian.Platform.Inbox;

namespace Qingjian.Matters.Campaigns;

/// <summary>专项行动 and rounds of 监督帮扶: points, groups, daily figures, bulletins.</summary>
internal static class CampaignsModule
{
    public static IServiceCollection AddCampaigns(this IServiceCollection services) =>
        services
            .AddRows(Map)
            .AddScoped<CampaignProgress>()
            .AddScoped<ExamRings>()
            .AddScoped<IInboxSource, ExamInbox>()
            .AddCampaignCorrections()
            .AddScoped<IAfterVisit, AfterVisit>()
            .Hears<SourcesMerged, DropDoubledPoints>()
            .AddLife<MattersDb, Campaign>(CampaignLife.Table)
            .AddLife<MattersDb, CampaignPoint>(CampaignLife.Points)
            .AddLife<MattersDb, ExamSite>(CampaignLife.Sites)
            .AddAttachments<MattersDb, CampaignPoint>(nameof(CampaignPoint.FileIds), Duty.ReadCases);

    public static void MapCampaigns(this IEndpointRouteBuilder app)
    {
        var campaigns = app.MapGroup("/api/campaigns").WithTags("campaigns");
        BeginCampaign.Map(campaigns);
        AddPoints.Map(campaigns);
        CampaignProgress.Map(campaigns);
        campaigns.MapGet("/{id}/board", CampaignBoard.Handle).Requires(Duty.ReadCases).WithSummary("专项行动的考点、点位和问题");
        campaigns.MapPost("/{id}/rechecks", RecheckProblem.Handle).Requires(Duty.DispatchTasks).WithSummary("派人复查专项行动发现的问题");
        campaigns.MapLife(CampaignLife.Table, ListCampaigns.Register);
        var points = app.MapGroup("/api/campaign-points").WithTags("campaigns");
        ListCampaigns.Map(points);
        points.MapLife(CampaignLife.Points);
        app.MapGroup("/api/exam-sites").WithTags("campaigns").MapLife(CampaignLife.Sites, ListCampaigns.Sites);
    }

    private static void Map(ModelBuilder model)
    {
        model.Entity<Campaign>().Property(campaign => campaign.Groups).AsJson();
        model.Entity<Campaign>().Property(campaign => campaign.Matters).AsJson();
        model.Entity<ExamSite>();
        model.Entity<CampaignPoint>().Property(point => point.FileIds).AsJson();
    }
}
