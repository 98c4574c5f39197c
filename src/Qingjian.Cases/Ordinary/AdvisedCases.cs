using Qingjian.Matters.Contract;
using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Cases.Ordinary;

/// <summary>Looks up cases for the feature that invites experts.</summary>
internal sealed class AdvisedCases(MattersDb db) : IAdvisable
{
    public async Task<AdvisedMatter?> Find(string id, CancellationToken ct) =>
        await db.Set<Case>().AsNoTracking().SingleOrDefaultAsync(each => each.Id == id, ct) is { } caseFile
            ? new(
                id,
                caseFile.Division,
                $"{caseFile.Number} {caseFile.Title}".Trim(),
                $"/cases/{id}",
                caseFile.State == CaseState.Filing || CaseStateMachine.Underway.Contains(caseFile.State),
                [.. caseFile.Roles.Select(role => role.PersonId)],
                [.. (await db.LoadRecusalReasons(caseFile.EnterpriseId, ct)).Keys]
            )
            : null;

    // An expert's opinion on a visit is filed with the cases based on that visit, so their archiving counts too.
    public async Task<bool> IsArchived(string id, CancellationToken ct)
    {
        var visits = await db.Inspections.IgnoreQueryFilters().Where(each => each.TaskId == id).Select(each => each.Id).ToListAsync(ct);
        var casesCitingVisits = db.Set<CaseEvidence>()
            .Where(each => each.Origin == "inspection" && visits.Contains(each.OriginId!))
            .Select(each => each.CaseId);
        var closings = await db.Set<Case>()
            .IgnoreQueryFilters()
            .AsNoTracking()
            .Where(each => each.Id == id || visits.Contains(each.InspectionId!) || casesCitingVisits.Contains(each.Id))
            .Select(each => each.Closing)
            .ToListAsync(ct);
        return closings.Exists(closing => closing?.Archived is not null);
    }
}
