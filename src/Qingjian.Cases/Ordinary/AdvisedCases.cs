using Microsoft.EntityFrameworkCore;
using Qingjian.Matters.Contract;
using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Cases.Ordinary;

/// <summary>Cases, for whoever invites an expert.</summary>
internal sealed class AdvisedCases(MattersDb db) : IAdvisable
{
    public async Task<AdvisedMatter?> Find(string id, CancellationToken stop) =>
        await db.Set<Case>().AsNoTracking().SingleOrDefaultAsync(each => each.Id == id, stop) is { } file
            ? new(
                id,
                file.Division,
                $"{file.Number} {file.Title}".Trim(),
                $"/cases/{id}",
                file.State == CaseState.Filing || CaseLife.Underway.Contains(file.State),
                [.. file.Roles.Select(role => role.PersonId)],
                [.. (await db.Recused(file.EnterpriseId, stop)).Keys]
            )
            : null;

    public async Task<bool> IsArchived(string id, CancellationToken stop) =>
        (await db.Set<Case>().IgnoreQueryFilters().Where(each => each.Id == id).Select(each => each.Closing).SingleOrDefaultAsync(stop))?.Archived is not null;
}
