namespace Qingjian.Matters.Complaints;

/// <summary>延长办理期限, once and before it has run out, by the head of the bureau (环保举报热线工作管理办法 art 11; 信访工作条例 art 34).</summary>
internal sealed class ExtendComplaint(ReceiveComplaint receive, MattersDb db, IPostHolders holders) : EntityAction<Complaint, ReasonRequest>
{
    private Rule<(Complaint Complaint, UnitOfWork Work)>[] Rules =>
        [
            new("complaint-extended", "办理期限只延长一次", "信访工作条例第三十四条", it => it.Complaint.Extended, "办理期限只能延长一次。"),
            new("extension-late", "办理期限尚未届满", "", it => ExtendedDeadline(it.Complaint, it.Work) is null, "办理期限已经届满，不能再延长，请尽快答复。"),
            new("calendar-missing", "能够算出期限是否届满", "", it =>
                it.Work.Now > it.Complaint.CloseBy ? "最早的届满日已过，能否延长须按当年的工作日历确定。请系统管理员载入后再试。" : null
            ),
            new("own-approval", "如有其他局领导，经办人不能自行批准", "", async it =>
                await IsInvestigator(it.Complaint, it.Work) ? await holders.CheckOwnApproval(Permission.ApproveFiling, it.Complaint.Division, it.Work) : null
            ),
        ];

    public override Task<Refusal?> Guard(Complaint entity, UnitOfWork work) => Rules.Check((entity, work));

    public override async Task<Refusal?> Execute(Complaint entity, ReasonRequest request, UnitOfWork work)
    {
        (entity.Extended, entity.ExtendedFor, entity.CloseBy) = (true, request.Reason.Trim(), ExtendedDeadline(entity, work));
        entity.DueAt = ReceiveComplaint.EarlierOf(entity.CloseBy, entity.OuterDueAt);
        if (await IsInvestigator(entity, work))
            work.AddHistory(work.Audit.Title + OwnApproval.HistorySuffix);
        return null;
    }

    // Whether the caller is one of the two officers who investigate the complaint.
    private Task<bool> IsInvestigator(Complaint entity, UnitOfWork work)
    {
        var (me, taskIds) = (work.Caller.PersonId, db.Clues.Where(clue => clue.Id == entity.ClueId).Select(clue => clue.TaskId));
        return db.Tasks.AnyAsync(task => taskIds.Contains(task.Id) && (task.LeadPersonId == me || task.SecondPersonId == me), work.Cancellation);
    }

    private DateTimeOffset? ExtendedDeadline(Complaint entity, UnitOfWork work) =>
        receive.DeadlineEnd("complaint_close", BeijingTime.DayOf(entity.AcceptedAt ?? work.Now), work.Today);
}
