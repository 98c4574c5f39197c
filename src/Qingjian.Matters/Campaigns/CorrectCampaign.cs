using Qingjian.Matters.Rectification;

namespace Qingjian.Matters.Campaigns;

/// <summary>更正 and 撤回 of a campaign, its points and its exam sites.</summary>
internal static class CorrectCampaign
{
    public static Task<Refusal?> FollowCampaign(CorrectionContext<Campaign> correction)
    {
        if (correction.Entity is { Approval: { } approval } campaign && (campaign.From < approval.From || campaign.Until > approval.Until))
            correction.NoteUnchanged(
                "批准和公布的期间",
                $"仍是{BeijingTime.InChinese(approval.From)}至{BeijingTime.InChinese(approval.Until)}；超出的部分须重新报批，再更正批准"
            );
        return Task.FromResult<Refusal?>(null);
    }

    public static async Task<Refusal?> WithdrawCampaign(CorrectionContext<Campaign> correction)
    {
        var (db, id) = (correction.Get<MattersDb>(), correction.Entity.Id);
        var points = await db.Set<CampaignPoint>().EvenWithheld().Where(each => each.CampaignId == id).ToListAsync(correction.Work.Cancellation);
        if (points.Exists(point => point.VisitedAt is not null || point.TaskId is not null))
            return Refusal.Of("campaign-begun", "已经有点位检查过或派发了检查，不能撤回；请结束行动，并在总结中说明原因。");
        foreach (var point in points)
            correction.IncludeEntity(point).Withdraw();
        foreach (var site in await db.Set<ExamSite>().Where(each => each.CampaignId == id).ToListAsync(correction.Work.Cancellation))
            correction.IncludeEntity(site).Withdraw();
        correction.NoteConsequence("点位", $"{points.Count}个点位和考点一并撤回");
        return null;
    }

    public static async Task<Refusal?> FollowPoint(CorrectionContext<CampaignPoint> correction)
    {
        var point = correction.Entity;
        if (
            await correction.Get<MattersDb>().Set<Problem>().FirstOrDefaultAsync(each => each.Id == point.ProblemId, correction.Work.Cancellation)
            is not { } problem
        )
            return null;
        if (problem.State != ProblemState.Listed)
        {
            correction.NoteUnchanged($"问题 {problem.Number}", "已经交办或办结，需要时请在问题的页面更正");
            return null;
        }
        correction.IncludeEntity(problem).Set(p => p.Target, point.Name, "对象").Set(p => p.Matter, point.Note ?? problem.Matter, "问题");
        correction.NoteConsequence($"问题 {problem.Number}", "对象和问题随之更正");
        return null;
    }

    public static async Task<Refusal?> FollowSite(CorrectionContext<ExamSite> correction)
    {
        var (site, rings) = (correction.Entity, correction.Get<ExamRings>());
        if (AddSites.CheckTimeOrder(site.BeginsAt, site.EndsAt) is { } reversed)
            return reversed;
        if (!QuietTimes.Read(site.QuietHours).Try(out var hours, out var why))
            return why;
        if (AddPoints.DivisionAt(site.Longitude, site.Latitude, correction.Work.Caller, correction.Get<IDivisions>()) is not { } division)
            return Refusal.Of("campaign-place", AddPoints.OutsideMessage);
        if (
            (await rings.LoadSites(site.CampaignId, correction.Work.Cancellation)).Exists(other =>
                other.Id != site.Id && UserInput.NameKey(other.Name) == UserInput.NameKey(site.Name)
            )
        )
            return Refusal.Of("campaign-places", $"已经有考点“{site.Name}”；如有同名，请加上区县或校区。");
        (site.QuietHours, site.Division) = (hours, division);
        if (!correction.Changed(nameof(ExamSite.Name), nameof(ExamSite.Longitude), nameof(ExamSite.Latitude), nameof(ExamSite.Radius)))
            return null;
        correction.NoteConsequence("点位", "新进入圈内的单位列为点位，不在任何圈内的待查点位移除");
        correction.NoteUnchanged("已经检查的点位", "结果和问题不变");
        return await rings.UpdatePoints(site, correction.GetOldValue(s => s.Name), correction.Work);
    }
}

/// <summary>撤回考点: removes the waiting points that were listed only because of this site.</summary>
internal sealed class DropSite(ExamRings rings) : EntityAction<ExamSite, ReasonRequest>
{
    public override Task<Refusal?> Execute(ExamSite entity, ReasonRequest request, UnitOfWork work)
    {
        entity.State = ExamSiteState.Withdrawn;
        return rings.UpdatePoints(entity, entity.Name, work);
    }
}

/// <summary>撤回结果 that was entered at the wrong point: the point returns to waiting, and its problem is withdrawn.</summary>
internal sealed class ReopenPoint(MattersDb db) : EntityAction<CampaignPoint, ReasonRequest>
{
    public override async Task<Refusal?> Guard(CampaignPoint entity, UnitOfWork work) =>
        entity.TaskId is not null ? Refusal.Of("point-inspected", "该结果来自检查笔录，请在任务中办理。")
        : (await db.FindAsync<Campaign>([entity.CampaignId], work.Cancellation))?.State != CampaignState.Running
            ? Refusal.Of("campaign-not-running", "行动已经结束。")
        : await FindProblem(entity, work.Cancellation) is { State: not ProblemState.Listed } problem
            ? Refusal.Of("point-problem", $"问题{problem.Number}已经交办，请先在其页面撤回。")
        : null;

    public override async Task<Refusal?> Execute(CampaignPoint entity, ReasonRequest request, UnitOfWork work)
    {
        if (
            await FindProblem(entity, work.Cancellation) is { } problem
            && await work.RunAction<Problem, DropProblem, ReasonRequest>(problem, request) is { } refused
        )
            return refused;
        work.AddHistory($"撤回结果：{entity.State.InChinese()}{(entity.Note is null ? "" : $"，{entity.Note}")}");
        (entity.Note, entity.VisitedBy, entity.VisitedAt, entity.ProblemId, entity.FileIds) = (null, null, null, null, []);
        return null;
    }

    private Task<Problem?> FindProblem(CampaignPoint point, CancellationToken ct) =>
        db.Set<Problem>().FirstOrDefaultAsync(each => each.Id == point.ProblemId && each.State != ProblemState.Withdrawn, ct);
}
