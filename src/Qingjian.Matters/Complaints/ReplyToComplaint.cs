using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Complaints;

/// <summary>答复 once the complaint was investigated; other complaints about the same matter may be answered with it.</summary>
internal sealed class ReplyToComplaint(MattersDb db) : EntityAction<Complaint, ReplyToComplaint.Request>
{
    /// <param name="Proved">Whether it was true; null leaves that to the visit.</param>
    /// <param name="TaskVersion">Version of the task whose findings the caller has read and passes: it is closed along with the reply.</param>
    /// <param name="Partly">Only a part of it was true (部分属实); it then counts as true.</param>
    internal sealed record Request(
        long Version,
        [FormField<Complaint>(Hint = "核查情况、结果和处理措施。举报人凭查询码可查看全文")] string Reply,
        [FormField("一并答复同一件事的其他举报", Optional = true)] bool All = false,
        bool? Proved = null,
        long? TaskVersion = null,
        bool Partly = false
    ) : IRequest;

    private static readonly ClueState[] UnsettledStates = [ClueState.Registered, ClueState.Verified, ClueState.Inspecting];

    private Rule<(Complaint Complaint, UnitOfWork Work)>[] Rules =>
        [
            new("complaint-open", "线索已经查清", "", async it =>
                await db.Clues.AnyAsync(clue => clue.Id == it.Complaint.ClueId && UnsettledStates.Contains(clue.State), it.Work.Cancellation)
                    ? "线索尚未查清，查清后再答复。"
                    : null
            ),
        ];

    public override Task<Refusal?> Guard(Complaint entity, UnitOfWork work) => Rules.Check((entity, work));

    public override async Task<Refusal?> Execute(Complaint entity, Request request, UnitOfWork work)
    {
        if (request is { Partly: true, Proved: not true })
            return Refusal.OfField("complaint-verdict", "partly", "“部分属实”只适用于属实的举报，请重新选择是否属实。");
        (entity.Reply, entity.RepliedAt) = (request.Reply.Trim(), work.Now);
        if (request.Proved is { } proved)
            (entity.Proved, entity.ProvedAs) = (proved, request.Partly ? ComplaintVerdict.PartlyProved.InChinese() : null);
        // The reply text is stored only on the complaint, where it can be corrected.
        if (await db.Clues.FirstOrDefaultAsync(each => each.Id == entity.ClueId, work.Cancellation) is { Reply: null } clue)
            clue.RecordReply($"已答复，见举报件{entity.Number}。", work);
        if (request.TaskVersion is { } readVersion && await ApproveAndCloseTask(entity, readVersion, work) is { } unreviewed)
            return unreviewed;
        if (!request.All)
            return null;
        var others = db.Set<Complaint>().Where(each => each.ClueId == entity.ClueId && each.Id != entity.Id && each.State == ComplaintState.Accepted);
        foreach (var other in await others.ToListAsync(work.Cancellation))
            if (await work.RunAction<Complaint, ReplyToComplaint, Request>(other, request with { All = false, TaskVersion = null }) is { } why)
                return why;
        return null;
    }

    private async Task<Refusal?> ApproveAndCloseTask(Complaint entity, long readVersion, UnitOfWork work)
    {
        var taskIds = db.Clues.Where(clue => clue.Id == entity.ClueId).Select(clue => clue.TaskId);
        var task = await db.Tasks.FirstOrDefaultAsync(each => taskIds.Contains(each.Id), work.Cancellation);
        if (task?.Version != readVersion)
            return Refusal.Of("complaint-findings-changed", "核查情况刚有更新，请查看后再答复。");
        if (task.State == TaskState.Feedback && await work.RunAction<FieldTask, VerifyTask, RemarkRequest>(task, new(readVersion, Remark: null)) is { } why)
            return why;
        // Where the bureau asks for a form or another role to close it, the task waits there.
        return task.State == TaskState.Verified && TaskRules.StepRules.FindFirstRefusal((task, work)) is null
            ? await work.RunAction<FieldTask, CloseTask, RemarkRequest>(task, new(readVersion, $"随{entity.Number}的答复办结"))
            : null;
    }
}
