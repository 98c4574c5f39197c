using Qingjian.Matters.Contract;
using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Platform.Core.Law;

namespace Qingjian.Matters.Complaints.Rewards;

/// <summary>提出奖励 for a complaint that proved true (环办执法〔2020〕8号). Only the first complaint about a violation is rewarded; the amount is calculated from the
/// fine.</summary>
internal static class ProposeReward
{
    internal sealed record Request([FormField("等级")] HelpGrade Grade);

    internal sealed record Proposed(string Id, Money Amount, string Working);

    public static void Map(RouteGroupBuilder complaints) =>
        complaints.MapPost("/{id}/reward", Handle).Requires(Permission.TriageClues).WithSummary("提请举报奖励");

    private static async Task<Outcome<Proposed>> Handle(
        string id,
        Request request,
        MattersDb db,
        IDecisions decisions,
        RewardLaw law,
        Workflow<Reward> workflow,
        CancellationToken ct
    )
    {
        if (await db.Set<Complaint>().AsNoTracking().SingleOrDefaultAsync(each => each.Id == id, ct) is not { } complaint)
            return Refusal.NotFound;
        var clue = complaint.ClueId is { } clueId ? await db.Clues.AsNoTracking().SingleOrDefaultAsync(each => each.Id == clueId, ct) : null;
        if (!complaint.Named)
            return Refusal.Of("reward-unnamed", "有奖举报须实名：举报人未留下姓名或电话。");
        if (clue?.State is not (ClueState.Confirmed or ClueState.Filed or ClueState.Punished))
            return Refusal.Of("reward-unproved", "尚未查实，查实后再提出奖励。");
        var relatedClueIds = db
            .Clues.Where(each =>
                each.Id == clue.Id
                || (each.CaseId != null && each.CaseId == clue.CaseId)
                || (each.SpotPenaltyId != null && each.SpotPenaltyId == clue.SpotPenaltyId)
            )
            .Select(each => each.Id);
        var relatedComplaints = db.Set<Complaint>().Where(each => relatedClueIds.Contains(each.ClueId));
        if (await db.Set<Reward>().AnyAsync(each => each.State != RewardState.Refused && relatedComplaints.Any(one => one.Id == each.ComplaintId), ct))
            return Refusal.Of("reward-once", "该违法行为已经提出过奖励，同一行为只奖励一次。");
        if (await relatedComplaints.AnyAsync(each => each.ReceivedAt < complaint.ReceivedAt && each.Named, ct))
            return Refusal.Of("reward-first", "奖励最先举报的人：同一件事还有更早的实名举报。");
        var decision = clue.CaseId is { } caseId ? await decisions.Find(caseId, ct) : null;
        if (clue.CaseId is not null && decision is null)
            return Refusal.Of("reward-undecided", "案件尚未作出处罚决定。奖励按罚款计算，请在作出决定后提出。");
        var fine = decision?.Fine;
        var table = law.On(BeijingTime.DayOf(complaint.ReceivedAt));
        if (!LawPlaces.AppliesIn(complaint.Division)(table.Path))
            return Refusal.Of("reward-no-table", "举报当天本地没有施行中的奖励标准。请先到“全部功能 › 法规和规则 › 本地规则”导入举报奖励标准。");
        if (table.Body.Grades.All(each => each.Grade != request.Grade))
            return Refusal.OfField("reward-no-grade", "grade", $"“{table.Title}”中没有该等级，请另选。");
        var (amount, working) = table.Body.CalculateAmount(request.Grade, fine);
        var reward = new Reward
        {
            Id = NewId.Make(),
            Division = complaint.Division,
            ComplaintId = complaint.Id,
            ComplaintNumber = complaint.Number,
            Grade = request.Grade,
            Fine = fine,
            Amount = amount,
            Working = working,
            ProposedBy = db.Caller.PersonId,
            ProposedByName = db.Caller.Name,
            ProposedAt = db.Now,
        };
        await workflow.Commit(reward, workflow.BeginCreate(reward, "propose", $"提出奖励{amount}元", ct));
        return new Proposed(reward.Id, amount, working);
    }
}
