using Qingjian.Platform.Documents.OfficialSeals.Signatures;

namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>What the head of the agency reads before he signs a 行政检查审批表: why officers are to go, and how often the firm was visited.</summary>
internal sealed class VisitBriefs(MattersDb db, VisitBudget budget) : IPaperBriefs
{
    /// <summary>A routine visit within this many days of a visit that found nothing is pointed out. No law sets the number.</summary>
    private const int RepeatedWithinDays = 30;
    private const int PastMonths = 12;

    public async Task<SigningBrief> Complete(SigningBrief brief, Paper paper, CancellationToken ct)
    {
        if (paper.Code != PaperCode.VisitApproval || await db.Tasks.AsNoTracking().FirstOrDefaultAsync(each => each.Id == paper.OwnerId, ct) is not { } task)
            return brief;
        brief = brief with
        {
            Title = $"检查{task.Target}",
            Why = SigningBrief.Quote(task.Facts.Length == 0 || task.DrawId is not null ? task.Title : task.Facts),
            Tag = task.OuterChannel ?? TaskHeadline.GetTag(task),
            Routine = new("sign", "批准", paper.Title, "签后执法人员可以入企检查") { Back = "decline" },
        };
        var replaced = await db.Set<Paper>().AnyAsync(each => each.OwnerId == task.Id && each.Code == paper.Code && each.IssuedAt > paper.IssuedAt, ct);
        if (replaced || task is not { State: TaskState.Dispatched or TaskState.Accepted, VisitOn: { } day })
            return brief with
            {
                Group = WorkGroup.Seal,
                Warning =
                    replaced ? "已经重新派发"
                    : task.ArrivedAt is null ? "任务已有变动"
                    : "已经到过现场",
                Decisive = replaced ? "任务重新派发后另有审批表" : $"任务现在是“{task.State.InChinese()}”",
                Rest = "。如已在纸质文书上签名或无需再签，请打开后取消网上签名。",
            };
        brief = brief with { Group = WorkGroup.Depart, NeededBy = BeijingTime.EndOf(day), Waiting = string.Join("、", task.Crew.Select(each => each.Name)) };
        var (earlier, visits) = (await ListEarlierVisits(task, ct), await budget.CountVisits(task, day, ct));
        var lastVisitText = earlier is [var latest, ..] ? $"最近一次在{PaperWords.Of(latest.On)}，{DescribeFinding(latest.Found)}" : null;
        var historyText =
            task.EnterpriseId is null ? "检查对象还没有污染源档案。"
            : lastVisitText is null ? $"近 {PastMonths} 个月没有检查记录。"
            : $"近 {PastMonths} 个月检查过 {earlier.Count} 次，{lastVisitText}。";
        var frequencyText = visits is null ? "个案检查，不计入年度频次" : $"本年度连同本次已安排 {visits.Made + 1} 次，上限 {visits.Cap} 次";
        if (task.ExtraApprovedBy is not null)
            return brief with { Warning = "超过年度频次", Decisive = frequencyText, Rest = $"。{SigningBrief.Quote(task.ExtraReason)}{historyText}" };
        if (visits is not null && task.CaseId is null && earlier is [{ Found: false } clean, ..] && clean.On.AddDays(RepeatedWithinDays) >= day)
            return brief with { Warning = "不久前刚查过", Decisive = $"{PaperWords.Of(clean.On)}已经检查，未发现问题", Rest = $"。{frequencyText}。" };
        return task.OuterDueAt is { } due
            ? brief with
            {
                Decisive = $"{task.OuterChannel}须在{OuterLimit.FormatMoment(due)}前答复",
                Rest = $"。{historyText}",
            }
            : brief with
            {
                Decisive = frequencyText,
                Rest = $"。{historyText}",
            };
    }

    private static string DescribeFinding(bool? found) =>
        found switch
        {
            true => "发现了问题",
            false => "未发现问题",
            null => "待监测结果",
        };

    // Lists the recent visits to the enterprise, the latest first.
    private async Task<List<(DateOnly On, bool? Found)>> ListEarlierVisits(FieldTask task, CancellationToken ct)
    {
        if (task.EnterpriseId is not { } firm)
            return [];
        var since = db.Now.AddMonths(-PastMonths);
        var pastVisits = await db
            .Tasks.Where(each => each.EnterpriseId == firm && each.InspectionId != null && each.MergedInto == null && each.FeedbackAt >= since)
            .Select(each => new { At = each.ArrivedAt ?? each.FeedbackAt, each.Found })
            .ToListAsync(ct);
        return [.. pastVisits.OrderByDescending(each => each.At).Select(each => (BeijingTime.DayOf(each.At!.Value), each.Found))];
    }
}
