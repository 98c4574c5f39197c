namespace Qingjian.Matters.Complaints;

/// <summary>延长办理期限, once and before it has run out, by the head of the bureau (环保举报热线工作管理办法 art 11; 信访工作条例 art 34).</summary>
internal sealed class ExtendComplaint(ReceiveComplaint receive, MattersDb db, IPostHolders holders) : ActOn<Complaint, Reasoned>
{
    public override async Task<Refusal?> Not(Complaint thing, Work work) =>
        thing.Extended ? Refusal.Of("complaint-extended", "办理期限只能延长一次。")
        : Extended(thing, work) is null ? Refusal.Of("extension-late", "办理期限已经届满，不能再延长，请尽快答复。")
        : work.Now > thing.CloseBy ? Refusal.Of("calendar-missing", "最早的届满日已过，能否延长要看当年的工作日历。请系统管理员载入后再试。")
        : await IsHis(thing, work) ? await holders.LeaveToAnother(Duty.ApproveFiling, thing.Division, work)
        : null;

    public override async Task<Refusal?> Do(Complaint thing, Reasoned ask, Work work)
    {
        (thing.Extended, thing.ExtendedFor, thing.CloseBy) = (true, ask.Reason.Trim(), Extended(thing, work));
        thing.DueAt = ReceiveComplaint.Nearer(thing.CloseBy, thing.OuterDueAt);
        if (await IsHis(thing, work))
            work.Say(work.Act.Title + OwnApproval.Noted);
        return null;
    }

    // He is one of the two officers who look into it.
    private Task<bool> IsHis(Complaint thing, Work work)
    {
        var (me, sent) = (work.Caller.PersonId, db.Clues.Where(clue => clue.Id == thing.ClueId).Select(clue => clue.TaskId));
        return db.Tasks.AnyAsync(task => sent.Contains(task.Id) && (task.LeadPersonId == me || task.SecondPersonId == me), work.Stop);
    }

    private DateTimeOffset? Extended(Complaint thing, Work work) =>
        receive.Last("complaint_close", BeijingTime.DayOf(thing.AcceptedAt ?? work.Now), work.Today);
}
