using Qingjian.Registry.Contract;
using Qingjian.Registry.People.SignIn;

namespace Qingjian.Registry;

/// <summary>Names enterprises, counties and approvers for corrections.</summary>
internal sealed class CorrectionLookups(ISources sources, IDivisions divisions, IPostHolders holders, SignInDb db) : ICorrectionLookups
{
    public async Task<CorrectedFirm?> FindFirm(string id, CancellationToken ct) =>
        await sources.FindEnterprise(id, ct) is { } firm
            ? new(firm.Id, firm.Name, firm.Division, [("地址", OrUnfilled(firm.Address)), ("区县", firm.DivisionName), ("行业", OrUnfilled(firm.IndustryName))])
            : null;

    public string? FindCountyName(string code) => divisions.Find(code)?.Name;

    public async Task<IReadOnlyList<string>> ListOtherHolders(Permission permission, string division, CancellationToken ct)
    {
        var people = (await holders.ListHoldersIn(permission, division, ct)).Where(person => !db.Caller.Is(person)).ToList();
        var areas = await holders.ListHolders(permission, ct);
        var accounts = await db.Accounts.Where(each => people.Contains(each.PersonId)).Select(each => new { each.PersonId, each.DisplayName }).ToListAsync(ct);
        return
        [
            .. accounts
                .OrderByDescending(each => DivisionScope.Prefix(areas.GetValueOrDefault(each.PersonId, "")).Length)
                .ThenBy(each => each.DisplayName, StringComparer.Ordinal)
                .Select(each => each.DisplayName),
        ];
    }

    private static string OrUnfilled(string text) => text.Length > 0 ? text : "未填写";
}
