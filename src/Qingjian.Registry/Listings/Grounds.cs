using Qingjian.Registry.Contract;
using Qingjian.Registry.Law;

namespace Qingjian.Registry.Listings;

/// <summary>Asks all modules for the grounds that keep sources off a list.</summary>
internal sealed class Grounds(IEnumerable<IComplianceHistory> conductProviders, RegistryDb db)
{
    /// <summary>The code of the list that is mutually exclusive with this one; null where there is none.</summary>
    public static string? FindOppositeList(SourceList list) =>
        list.Code switch
        {
            "positive" => "special",
            "special" => "positive",
            _ => null,
        };

    /// <summary>Returns why an enterprise cannot be put on a list today, or null when it can. Of these reasons, only the list's grounds also remove an
    /// enterprise that is already listed.</summary>
    public async Task<string?> CheckEligibility(SourceList list, string enterprise, CancellationToken ct)
    {
        var grounds = await FindFirstGrounds(list, [enterprise], db.Today, ct);
        return grounds.GetValueOrDefault(enterprise) ?? await CheckConflicts(list, enterprise, ct);
    }

    private async Task<string?> CheckConflicts(SourceList list, string enterprise, CancellationToken ct)
    {
        var (today, opposite) = (db.Today, FindOppositeList(list));
        var others = db.Listings.Where(l => l.EnterpriseId == enterprise && l.List == opposite && l.State == ListingState.Listed && l.Until >= today);
        if (opposite is not null && await others.Select(l => l.ListName).FirstOrDefaultAsync(ct) is { } other)
            return $"已在{other}中，须先移出";
        if (list.ExemptsVisit)
            foreach (var provider in conductProviders)
                if (await provider.ListComplianceRecords("open-problem", [enterprise], today, today, ct) is [var first, ..])
                    return $"查出的问题尚未处理完（{first.What}）";
        return null;
    }

    /// <summary>Each ground of a list with the deeds on record against one enterprise, including grounds with no deeds.</summary>
    public async Task<IReadOnlyList<(ListGround Ground, IReadOnlyList<Deed> Deeds)>> ListDeedsByGround(
        SourceList list,
        string enterprise,
        DateOnly today,
        CancellationToken ct
    )
    {
        var all = new List<(ListGround, IReadOnlyList<Deed>)>();
        foreach (var ground in list.Grounds)
        {
            var deeds = new List<Deed>();
            foreach (var provider in conductProviders)
                deeds.AddRange(await provider.ListComplianceRecords(ground.Code, [enterprise], today.AddDays(-ground.Days), today, ct));
            all.Add((ground, deeds));
        }
        return all;
    }

    /// <summary>The first ground found against each enterprise, as text; enterprises with none are left out.</summary>
    public async Task<IReadOnlyDictionary<string, string>> FindFirstGrounds(
        SourceList list,
        IReadOnlyCollection<string> enterprises,
        DateOnly today,
        CancellationToken ct
    )
    {
        var found = new Dictionary<string, string>();
        foreach (var ground in list.Grounds)
        foreach (var provider in conductProviders)
        foreach (var deed in await provider.ListComplianceRecords(ground.Code, enterprises, today.AddDays(-ground.Days), today, ct))
            found.TryAdd(deed.EnterpriseId, $"{ground.Name}（{deed.What}）");
        return found;
    }
}
