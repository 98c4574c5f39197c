using Qingjian.Matters.Rectification;

namespace Qingjian.Matters.Campaigns;

/// <summary>更正 and 撤回 of a campaign, its points and its exam sites.</summary>
internal static class CorrectCampaign
{
    public static Task<Refusal?> FollowCampaign(Correcting<Campaign> slip)
    {
        if (slip.Entity is { Approval: { } approval } campaign && (campaign.From < approval.From || campaign.Until > approval.Until))
            slip.Stays(
                "批准和公布的期间",
                $"仍是{BeijingTime.InChinese(approval.From)}至{BeijingTime.InChinese(approval.Until)}；超出的部分须重新报批，再更正批准"
            );
        return Task.FromResult<Refusal?>(null);
    }

    public static async Task<Refusal?> WithdrawCampaign(Correcting<Campaign> slip)
    {
        var (db, id) = (slip.Get<MattersDb>(), slip.Entity.Id);
        var points = await db.Set<CampaignPoint>().EvenWithheld().Where(each => each.CampaignId == id).ToListAsync(slip.Work.Cancellation);
        if (points.Exists(point => point.VisitedAt is not null || point.TaskId is not null))
            return Refusal.Of("campaign-begun", "已经有点位检查过或者派发了检查，不能撤回；请结束行动，并在总结里写明原因。");
        foreach (var point in points)
            slip.With(point).Withdraw();
        foreach (var site in await db.Set<ExamSite>().Where(each => each.CampaignId == id).ToListAsync(slip.Work.Cancellation))
            slip.With(site).Withdraw();
        slip.Follows("点位", $"{points.Count}个点位和考点一并撤回");
        return null;
    }

    public static async Task<Refusal?> FollowPoint(Correcting<CampaignPoint> slip)
    {
        var point = slip.Entity;
        if (await slip.Get<MattersDb>().Set<Problem>().FirstOrDefaultAsync(each => each.Id == point.ProblemId, slip.Work.Cancellation) is not { } problem)
            return null;
        if (problem.State != ProblemState.Listed)
        {
            slip.Stays($"问题 {problem.Number}", "已经交办或者办结，需要时请在问题的页面更正");
            return null;
        }
        slip.With(problem).Set(p => p.Target, point.Name, "对象").Set(p => p.Matter, point.Note ?? problem.Matter, "问题");
        slip.Follows($"问题 {problem.Number}", "对象和问题随之更正");
        return null;
    }

    public static async Task<Refusal?> FollowSite(Correcting<ExamSite> slip)
    {
        var (site, rings) = (slip.Entity, slip.Get<ExamRings>());
        if (AddSites.Reversed(site.BeginsAt, site.EndsAt) is { } reversed)
            return reversed;
        if (!QuietTimes.Read(site.QuietHours).Try(out var hours, out var why))
            return why;
        if (AddPoints.DivisionAt(site.Longitude, site.Latitude, slip.Work.Caller, slip.Get<IDivisions>()) is not { } division)
            return Refusal.Of("campaign-place", AddPoints.Outside);
        if ((await rings.Sites(site.CampaignId, slip.Work.Cancellation)).Exists(other => other.Id != site.Id && UserInput.NameKey(other.Name) == UserInput.NameKey(site.Name)))
            return Refusal.Of("campaign-places", $"已经有考点“{site.Name}”；同名的请加上区县或者校区。");
        (site.QuietHours, site.Division) = (hours, division);
        if (!slip.Changed(nameof(ExamSite.Name), nameof(ExamSite.Longitude), nameof(ExamSite.Latitude), nameof(ExamSite.Radius)))
            return null;
        slip.Follows("点位", "新进入圈内的单位列为点位，不在任何圈内的待查点位移除");
        slip.Stays("已经检查的点位", "结果和问题不变");
        return await rings.Follow(site, slip.Was(s => s.Name), slip.Work);
    }
}

/// <summary>撤回考点: the points that waited only for its sake wait no longer.</summary>
internal sealed class DropSite(ExamRings rings) : EntityAction<ExamSite, ReasonRequest>
{
    public override Task<Refusal?> Execute(ExamSite entity, ReasonRequest request, Work work)
    {
        entity.State = ExamSiteState.Withdrawn;
        return rings.Follow(entity, entity.Name, work);
    }
}

/// <summary>撤回结果 that was entered at the wrong point: it waits again, and its problem leaves the list.</summary>
internal sealed class ReopenPoint(MattersDb db) : EntityAction<CampaignPoint, ReasonRequest>
{
    public override async Task<Refusal?> Guard(CampaignPoint entity, Work work) =>
        entity.TaskId is not null ? Refusal.Of("point-inspected", "这个结果来自检查笔录，请在任务中办理。")
        : (await db.FindAsync<Campaign>([entity.CampaignId], work.Cancellation))?.State != CampaignState.Running ? Refusal.Of("campaign-not-running", "行动已经结束。")
        : await ProblemOf(entity, work.Cancellation) is { State: not ProblemState.Listed } problem
            ? Refusal.Of("point-problem", $"问题{problem.Number}已经交办，请先在它的页面撤回。")
        : null;

    public override async Task<Refusal?> Execute(CampaignPoint entity, ReasonRequest request, Work work)
    {
        if (await ProblemOf(entity, work.Cancellation) is { } problem && await work.Along<Problem, DropProblem, ReasonRequest>(problem, request) is { } refused)
            return refused;
        work.Say($"撤回结果：{entity.State.InChinese()}{(entity.Note is null ? "" : $"，{entity.Note}")}");
        (entity.Note, entity.VisitedBy, entity.VisitedAt, entity.ProblemId, entity.FileIds) = (null, null, null, null, []);
        return null;
    }

    private Task<Problem?> ProblemOf(CampaignPoint point, CancellationToken ct) =>
        db.Set<Problem>().FirstOrDefaultAsync(each => each.Id == point.ProblemId && each.State != ProblemState.Withdrawn, ct);
}
