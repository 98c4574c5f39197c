using Qingjian.Matters.Contract;

namespace Qingjian.Staff.Experts.Invitations;

/// <summary>Answers the case, which tells, binds and seals its invitations.</summary>
internal sealed class AdviceOnMatters(StaffDb db) : IExpertAdvice
{
    public async Task<IReadOnlyList<ExpertAdvice>> ListFor(IReadOnlyCollection<string> matterIds, CancellationToken ct)
    {
        var all = db.Set<ExpertInvitation>().IgnoreQueryFilters().AsNoTracking();
        var found = await all.Where(each => matterIds.Contains(each.MatterId)).OrderBy(each => each.InvitedAt).ToListAsync(ct);
        return found.ConvertAll(each => new ExpertAdvice(
            each.Id,
            each.ExpertName,
            each.GetPath(),
            each.Material.ConvertAll(file => file.Id),
            each.Enclosures.ConvertAll(file => file.Id),
            each.State is InvitationState.Invited or InvitationState.Accepted
        ));
    }
}
