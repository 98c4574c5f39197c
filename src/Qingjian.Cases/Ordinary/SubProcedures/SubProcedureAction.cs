using Qingjian.Cases.Ordinary.Officers;

namespace Qingjian.Cases.Ordinary.SubProcedures;

/// <summary>One act on a side track. It works with the papers, roles and evidence of the case; the papers and clocks that it makes are the track's.</summary>
internal abstract class SubProcedureAction<T, TRequest>(CaseServices services) : EntityAction<T, TRequest>
    where T : SubProcedure
{
    /// <summary>The role in which the caller stands on the case from now on; somebody in a role that excludes it may not.</summary>
    protected virtual CaseRoleKind? Role => null;

    /// <summary>Whether there is anything to do it to yet.</summary>
    protected virtual Task<bool> IsOffered(T procedure, CaseWork work) => Task.FromResult(true);

    /// <summary>Why it cannot be done now, whatever is asked.</summary>
    protected virtual Task<Refusal?> Guard(T procedure, CaseWork work) => Task.FromResult<Refusal?>(null);

    /// <summary>Does it, or says why not.</summary>
    protected abstract Task<Refusal?> Execute(T procedure, TRequest request, CaseWork work);

    public sealed override async Task<bool> IsOffered(T entity, UnitOfWork work) => await IsOffered(entity, await OnCase(entity, work));

    public sealed override async Task<Refusal?> Guard(T entity, UnitOfWork work)
    {
        var onCase = await OnCase(entity, work);
        return Role is { } role && CaseSeparation.Check(onCase.Case.Roles, work.Caller, role) is { } same
            ? same
            : await Guard(entity, onCase) ?? await onCase.Check(PaperHeading.RulesFor(GetType()));
    }

    public sealed override async Task<Refusal?> Execute(T entity, TRequest request, UnitOfWork work)
    {
        var onCase = await OnCase(entity, work);
        if (Role is { } role && onCase.AssignRole(role) is { } same)
            return same;
        if ((await onCase.Tick(request) ?? await Execute(entity, request, onCase)) is { } why)
            return why;
        if (services.Clocks.LateNow(entity.Id) is { } late)
            work.AddHistory($"{work.Audit.Title}（{late}）");
        work.AddEvidenceDetail(
            new
            {
                paper = onCase.Paper?.ContentSha256,
                entity.CaseId,
                ticks = onCase.Approval?.Items,
            }
        );
        entity.Acted(work.Now, await services.Clocks.Running(entity.Id, work.Cancellation));
        if (onCase.Case.OnTheSpot)
            await services.StandIns.Keep(onCase.Case, work.Cancellation);
        return null;
    }

    // Whoever sees the track acts on it, though he may not see the case: the police do not.
    private async Task<CaseWork> OnCase(T procedure, UnitOfWork work) =>
        new(
            services,
            services.Db.Set<Case>().Local.FindEntry(procedure.CaseId)?.Entity
                ?? await services.Db.Set<Case>().IgnoreQueryFilters().SingleOrDefaultAsync(caseFile => caseFile.Id == procedure.CaseId, work.Cancellation)
                ?? (await services.StandIns.Find(procedure.CaseId, work.Cancellation))!,
            work,
            procedure
        );
}

/// <summary>A paper of a side track was served.</summary>
/// <param name="Paper">The paper.</param>
/// <param name="On">Beijing day of receipt.</param>
internal sealed record PaperServed(Paper Paper, DateOnly On);
