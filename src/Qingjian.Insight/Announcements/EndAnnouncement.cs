using Qingjian.Insight.Disclosure;
using Qingjian.Matters.Contract;

namespace Qingjian.Insight.Announcements;

/// <summary>Ends a notice whose period is over or whose reason has lapsed.</summary>
internal sealed class EndAnnouncement : EntityAction<Announcement, EndAnnouncement.Why>
{
    internal sealed record Why(AnnouncementState To, string Words);

    public override Task<Refusal?> Execute(Announcement entity, Why request, UnitOfWork work)
    {
        entity.State = request.To;
        work.AddHistory(request.Words);
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>Checks each running notice against its case and the calendar.</summary>
[Job("公告到期检查")]
internal sealed class WatchAnnouncements(InsightDb db, Workflow<Announcement> workflow, ICasePublicity cases) : IRecurringJob
{
    public async Task Run(CancellationToken ct)
    {
        foreach (var notice in await db.Set<Announcement>().AsNoTracking().WhereRunning().ToListAsync(ct))
            if (await Why(notice, ct) is { } why)
                await workflow.RunOnEach<EndAnnouncement, EndAnnouncement.Why>([notice.Id], now => now.State == notice.State ? why : null, ct);
    }

    private async Task<EndAnnouncement.Why?> Why(Announcement notice, CancellationToken ct)
    {
        var (file, expired) = (await cases.FindAnnounceable(notice.CaseId, ct), notice.LastDay < db.Today);
        var hearing = notice.Kind == AnnouncementKind.Hearing;
        var stillNeeded = hearing ? file?.Hearing?.PaperId == notice.PaperId : file?.Unserved.Any(paper => paper.PaperId == notice.PaperId) == true;
        if (!expired && await db.Publications.WhereWithheld(notice.CaseId).AnyAsync(ct))
            return new(AnnouncementState.TakenDown, "决定不予公开，撤下公告");
        return (hearing, expired, stillNeeded) switch
        {
            (true, true, _) => new(AnnouncementState.Ended, "听证日期已过，公告结束"),
            (true, false, false) => new(AnnouncementState.Ended, "听证已举行、改期或取消，公告结束"),
            (false, _, false) => new(AnnouncementState.Ended, "文书已送达或作废，公告结束"),
            (false, true, true) when notice.State == AnnouncementState.Shown => new(AnnouncementState.Ran, "公告期满，视为送达"),
            _ => null,
        };
    }
}
