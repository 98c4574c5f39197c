using Qingjian.Platform.Documents.OfficialSeals.Seals;
using Qingjian.Registry.Contract;
using Qingjian.Registry.People.SignIn;

namespace Qingjian.Registry.People;

/// <summary>Names agencies and their staff for official seals and for lists.</summary>
internal sealed class Officials(RegistryDb registry, SignInDb db, PostHolders holders) : IOfficials
{
    public async Task<IReadOnlyList<Agency>> ListAgencies(CancellationToken ct)
    {
        var all = await registry
            .Organisations.IgnoreQueryFilters()
            .AsNoTracking()
            .Where(each => !each.Closed && (each.Kind == OrganisationKind.Bureau || each.Kind == OrganisationKind.Branch))
            .ToListAsync(ct);
        return [.. all.OrderBy(each => each.Division, StringComparer.Ordinal).Select(each => OfficerQuestions.ToCard(each).AsAgency())];
    }

    public Task<IReadOnlyList<Caller>> ListPosts(CancellationToken ct) => holders.ListAllStaff(ct);

    public async Task<bool> HasStaff(string organisationId, CancellationToken ct)
    {
        var organisation = registry.Organisations.IgnoreQueryFilters().Where(each => each.Id == organisationId);
        var division = await organisation.Select(each => each.Division).FirstOrDefaultAsync(ct);
        var posts = db.QueryActivePosts().Where(post => post.EnterpriseId == null && (post.OrganisationId == organisationId || post.Division == division));
        return (await posts.Select(post => post.Role).Distinct().ToListAsync(ct)).Exists(role => Permissions.Of(role).Contains(Permission.ReadOrders));
    }

    public Task<bool> HasAccount(string enterpriseId, CancellationToken ct) =>
        db.QueryActivePosts().AnyAsync(post => post.EnterpriseId == enterpriseId && post.Role == Role.Enterprise, ct);
}
