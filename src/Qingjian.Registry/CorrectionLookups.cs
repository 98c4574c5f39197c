using Qingjian.Registry.Contract;
using Qingjian.Registry.People.SignIn;

namespace Qingjian.Registry;

/// <summary>Names enterprises, counties and approvers for corrections.</summary>
internal sealed class CorrectionLookups(ISources sources, IDivisions divisions, IPostHolders holders, SignInDb db) : ICorrectionLookups
{
    public async Task<CorrectedFirm?> Firm(string id, CancellationToken ct) =>
        await sources.Enterprise(id, ct) is { } firm
            ? new(firm.Id, firm.Name, firm.Division, [("地址", Filled(firm.Address)), ("区县", firm.DivisionName), ("行业", Filled(firm.IndustryName))])
            : null;

    public string? County(string code) => divisions.Find(code)?.Name;

    public async Task<IReadOnlyList<string>> Others(Permission permission, string division, CancellationToken ct)
    {
        var people = (await holders.HoldingIn(permission, division, ct)).Where(person => !db.Caller.Is(person)).ToList();
        var areas = await holders.Holding(permission, ct);
        var accounts = await db
            .Accounts.Where(each => people.Contains(each.PersonId))
            .Select(each => new { each.PersonId, each.DisplayName })
            .ToListAsync(ct);
        return
        [
            .. accounts
                .OrderByDescending(each => DivisionScope.Prefix(areas.GetValueOrDefault(each.PersonId, "")).Length)
                .ThenBy(each => each.DisplayName, StringComparer.Ordinal)
                .Select(each => each.DisplayName),
        ];
    }

    private static string Filled(string text) => text.Length > 0 ? text : "未填写";
}
