using Qingjian.Cases.Ordinary.Responsible;

namespace Qingjian.Cases.Ordinary;

/// <summary>One act on a case. What it is given and what it leaves behind is the same for all: papers, clocks, roles, evidence.</summary>
internal abstract class ActOnCase<TAsk>(CaseOffice office) : ActOn<Case, TAsk>
{
    /// <summary>The role in which the caller stands on the case from now on; somebody in a role that excludes it may not (办法30 arts 38, 47).</summary>
    protected virtual CaseRoleKind? Role(Case file) => null;

    /// <summary>The archive (办法30 art 80) does not bar it: it leaves the file as it is, or the law allows it at any time.</summary>
    protected virtual bool AfterArchive => false;

    /// <summary>Whether there is anything to do it to yet.</summary>
    protected virtual Task<bool> Useful(CaseWork work) => Task.FromResult(true);

    /// <summary>Why it cannot be done now, whatever is asked.</summary>
    protected virtual Task<Refusal?> Not(CaseWork work) => Task.FromResult<Refusal?>(null);

    /// <summary>Does it, or says why not.</summary>
    protected abstract Task<Refusal?> Do(CaseWork work, TAsk request);

    public sealed override Task<bool> Useful(Case thing, Work work) =>
        (Sealed(thing) ?? DailyFine.Forbids(thing, work.Act) ?? LinkedCases.Forbids(thing, work.Act)) is null
            ? Useful(new CaseWork(office, thing, work))
            : Task.FromResult(false);

    public sealed override async Task<Refusal?> Not(Case thing, Work work) =>
        Sealed(thing)
        ?? (Role(thing) is { } role ? CaseSeparation.Check(thing.Roles, work.Caller, role) : null)
        ?? DailyFine.Forbids(thing, work.Act)
        ?? LinkedCases.Forbids(thing, work.Act)
        ?? PartyChange.Forbids(thing, work.Act)
        ?? await ImportedCase.Lacks(new CaseWork(office, thing, work))
        ?? await Not(new CaseWork(office, thing, work))
        ?? (ChangedLaw.Holds(work) ? office.Outdated(thing) : null)
        ?? await office.BeforePapers(GetType(), thing, work.Stop);

    private Refusal? Sealed(Case file) =>
        file.ClosedElsewhere() ? Refusal.Of("past-closed", "历史导入的已办结案件只能更正或者撤回。还要在本系统办理的，请撤回后按“在办案件”导入。")
        : file.Closing?.Archived is null || AfterArchive ? null
        : Refusal.Of("case-archived", "案卷已经归档，不得修改、增加、抽取案卷材料（生态环境行政处罚办法第八十条）。");

    public sealed override async Task<Refusal?> Do(Case thing, TAsk ask, Work work)
    {
        var onCase = new CaseWork(office, thing, work);
        if (Role(thing) is { } role && onCase.Enter(role) is { } same)
            return same;
        office.Name(thing);
        if ((await onCase.Tick(ask) ?? await Do(onCase, ask)) is { } why)
            return why;
        await office.UnitHeads.AskForNew(work);
        if (office.Clocks.LateNow(thing.Id) is { } late)
            work.Say($"{work.Act.Title}（{late}）");
        work.Keep(
            new
            {
                paper = onCase.Paper?.ContentSha256,
                thing.EvidenceVersion,
                ticks = onCase.Approval?.Items,
            }
        );
        thing.Acted(work.Now, await office.Clocks.Running(thing.Id, work.Stop));
        return null;
    }
}
