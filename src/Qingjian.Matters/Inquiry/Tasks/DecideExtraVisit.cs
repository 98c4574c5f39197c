namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>批准超频次检查: by a second person.</summary>
internal sealed class ApproveExtraVisit : ActOn<FieldTask, Plain>
{
    public override Task<bool> Useful(FieldTask thing, Work work) => Task.FromResult(thing.WaitsForExtra);

    public override Task<Refusal?> Not(FieldTask thing, Work work) => Task.FromResult(WhyNot(thing, work));

    public override Task<Refusal?> Do(FieldTask thing, Plain ask, Work work)
    {
        thing.ExtraApprovedBy = work.Caller.Name;
        work.Say("批准超频次检查");
        return Task.FromResult<Refusal?>(null);
    }

    /// <summary>Nothing to decide, or the caller asked for it himself.</summary>
    public static Refusal? WhyNot(FieldTask task, Work work) =>
        !task.WaitsForExtra ? Refusal.Of("extra-not-asked", "没有等待批准的超频次检查申请。")
        : work.Caller.Is(task.ExtraAskedBy) ? Refusal.OfCaller("extra-own", "申请由您提出，请由另一人批准。")
        : null;
}

/// <summary>不批准: the visit waits for the next year, or is dismissed.</summary>
internal sealed class DenyExtraVisit : ActOn<FieldTask, Reasoned>
{
    public override Task<bool> Useful(FieldTask thing, Work work) => Task.FromResult(thing.WaitsForExtra);

    public override Task<Refusal?> Not(FieldTask thing, Work work) => Task.FromResult(ApproveExtraVisit.WhyNot(thing, work));

    public override Task<Refusal?> Do(FieldTask thing, Reasoned ask, Work work)
    {
        (thing.ExtraReason, thing.ExtraAskedBy) = (null, null);
        return Task.FromResult<Refusal?>(null);
    }
}
