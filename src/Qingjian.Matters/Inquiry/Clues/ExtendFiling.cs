using Qingjian.Matters.Deadlines;

namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>延长立案期限: once, with the head's approval, before the time is over (办法30 art 18).</summary>
internal sealed class ExtendFiling(FilingClock clock, Clocks clocks, IPostHolders holders) : ActOn<Clue, Reasoned>
{
    public override async Task<Refusal?> Not(Clue thing, Work work) =>
        thing.FilingExtended
            ? Refusal.Of("filing-extended-already", "立案期限已经延长过一次，依法不能再延长。")
            : clock.NoExtension(thing.FilingFrom, work.Today)
                ?? (thing.IsHandledBy(work.Caller) ? await holders.LeaveToAnother(Duty.ApproveFiling, thing.Division, work) : null);

    public override async Task<Refusal?> Do(Clue thing, Reasoned ask, Work work)
    {
        (thing.FilingExtended, thing.FilingExtendedOn, thing.FilingExtensionReason) = (true, work.Today, ask.Reason.Trim());
        (thing.FilingWarn, thing.FilingDue) = clock.Extended(thing.FilingFrom, work.Today);
        work.Say($"批准延长立案期限{(thing.IsHandledBy(work.Caller) ? OwnApproval.Noted : "")}");
        return thing.CaseId is { } file ? await clocks.Extend(file, "case_filing", "机关负责人", ask.Reason.Trim(), work.Today, work.Stop) : null;
    }
}
