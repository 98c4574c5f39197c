using Qingjian.Platform.Messaging.Inbox;

namespace Qingjian.Matters.Campaigns;

/// <summary>The points around an exam site are due when its exam begins, which is days before the campaign ends. They are one row for each campaign.</summary>
internal sealed class ExamInbox(MattersDb db) : IInboxSource
{
    private const string Kind = "绿色护考";

    public IReadOnlyList<string> Kinds { get; } = [Kind];

    public async Task<InboxSlice> Read(InboxBox box, int max, CancellationToken ct)
    {
        if (box != InboxBox.Todo || !db.Caller.May(Permission.HandleTasks))
            return InboxSlice.Empty;
        var (now, rows) = (db.Now, new List<InboxItem>());
        var running = db.Set<Campaign>().AsNoTracking().Where(each => each.Kind == CampaignKind.Exams && each.State == CampaignState.Running);
        foreach (var campaign in await running.ToListAsync(ct))
        {
            var sites = await db.Set<ExamSite>()
                .AsNoTracking()
                .Where(site => site.CampaignId == campaign.Id && site.State == ExamSiteState.InUse && site.EndsAt > now)
                .ToListAsync(ct);
            var waiting = await db.Set<CampaignPoint>()
                .AsNoTracking()
                .Where(point => point.CampaignId == campaign.Id)
                .Where(point => point.State == PointState.Waiting || point.State == PointState.Inspecting || point.State == PointState.Missed)
                .ToListAsync(ct);
            var dues = waiting.Select(point => ExamSite.FindNearest(sites, point.Longitude, point.Latitude)?.Site.BeginsAt).OfType<DateTimeOffset>().ToList();
            if (dues.Count > 0)
                rows.Add(
                    new(
                        Kind,
                        $"{campaign.Id}-exam",
                        campaign.Title,
                        "开考前排查",
                        campaign.BegunBy,
                        campaign.BegunAt,
                        dues.Min(),
                        "进行中",
                        $"/campaigns/{campaign.Id}"
                    )
                    {
                        Group = WorkGroup.Visit,
                        Matter = $"考点周边还有{dues.Count}个点位未检查",
                    }
                );
        }
        return new([.. rows.OrderBy(row => row.DueAt).Take(max)], rows.Count);
    }
}
