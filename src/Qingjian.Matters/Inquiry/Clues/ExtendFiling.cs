using Qingjian.Matters.Deadlines;

namespace Qingjian.Matters.Inquiry.Clues;

/// <summary>延长立案期限: once, with the head's approval, before the time is over (办法30 art 18).</summary>
internal sealed class ExtendFiling(FilingClock clock, Clocks clocks, IPostHolders holders) : EntityAction<Clue, ReasonRequest>
{
    private Rule<(Clue Clue, UnitOfWork Work)>[] Rules =>
        [
            new("filing-extended-already", "立案期限只延长一次", "生态环境行政处罚办法第十八条", it =>
                it.Clue.FilingExtended ? "立案期限已经延长过一次，依法不能再延长。" : null
            ),
            new("extension-late", "立案期限尚未届满", "生态环境行政处罚办法第十八条", it => clock.CheckExtension(it.Clue.FilingFrom, it.Work.Today)),
            new("own-approval", "如有其他局领导，经办人不能自行批准", "", async it =>
                it.Clue.IsHandledBy(it.Work.Caller) ? await holders.CheckOwnApproval(Permission.ApproveFiling, it.Clue.Division, it.Work) : null
            ),
        ];

    public override Task<Refusal?> Guard(Clue entity, UnitOfWork work) => Rules.Check((entity, work));

    public override async Task<Refusal?> Execute(Clue entity, ReasonRequest request, UnitOfWork work)
    {
        (entity.FilingExtended, entity.FilingExtendedOn, entity.FilingExtensionReason) = (true, work.Today, request.Reason.Trim());
        (entity.FilingWarn, entity.FilingDue) = clock.CalculateExtended(entity.FilingFrom, work.Today);
        work.AddHistory($"批准延长立案期限{(entity.IsHandledBy(work.Caller) ? OwnApproval.HistorySuffix : "")}");
        return entity.CaseId is { } file ? await clocks.Extend(file, "case_filing", "机关负责人", request.Reason.Trim(), work.Today, work.Cancellation) : null;
    }
}
