using Qingjian.Registry.Contract;
using Qingjian.Registry.Places;

namespace Qingjian.Registry.Merging;

/// <summary>疑似重复: finds files whose names differ only in their legal form, that have the same location and the same start of the name, or that name the same
/// permit. The plants of one company are not duplicates.</summary>
internal static class FindDoubles
{
    internal sealed record One(string Id, string Name, string? CreditCode, string DivisionName, int Outlets);

    /// <param name="Why">What the sources have in common.</param>
    internal sealed record DuplicateGroup(string Why, IReadOnlyList<One> Sources);

    /// <summary>Registered sources of a county whose names differ from the given name at most in their legal form.</summary>
    public static async Task<Ok<List<One>>> FindSimilar(string name, string? division, RegistryDb db, Divisions divisions, CancellationToken ct)
    {
        var core = FirmName.ToCoreName(name);
        var similarIds = (
            await db.Enterprises.AsNoTracking().Where(e => e.MergedInto == null).InDivision(division).Select(e => new { e.Id, e.Name }).ToListAsync(ct)
        )
            .Where(e => core.Length > 1 && FirmName.ToCoreName(e.Name) == core)
            .Select(e => e.Id)
            .Take(5)
            .ToList();
        var found = await db
            .Enterprises.AsNoTracking()
            .Where(e => similarIds.Contains(e.Id))
            .Select(e => new { Source = e, Outlets = db.Outlets.Count(o => o.EnterpriseId == e.Id) })
            .ToListAsync(ct);
        return TypedResults.Ok(found.ConvertAll(e => new One(e.Source.Id, e.Source.Name, e.Source.CreditCode, divisions.NameOf(e.Source.Division), e.Outlets)));
    }

    public static async Task<Ok<List<DuplicateGroup>>> Handle([AsParameters] ListQuery query, RegistryDb db, Divisions divisions, CancellationToken ct)
    {
        var all = await db
            .Enterprises.AsNoTracking()
            .Where(e => e.MergedInto == null)
            .InDivision(query.Division)
            .Select(e => new
            {
                e.Id,
                e.Name,
                e.CreditCode,
                e.PermitNo,
                e.Division,
                e.Longitude,
                e.Latitude,
                Outlets = db.Outlets.Count(o => o.EnterpriseId == e.Id),
            })
            .ToListAsync(ct);
        var byName = all.GroupBy(e => (FirmName.ToCoreName(e.Name), e.Division[..6]))
            .Where(same => same.Count() > 1)
            .Select(same => ("名称只差组织形式", same.ToList()));
        // Four decimal places of a degree are about eleven metres.
        var byLocation = all.Where(e => e is { Longitude: not null, Latitude: not null })
            .GroupBy(e =>
                (e.Longitude!.Value.RoundTo(4), e.Latitude!.Value.RoundTo(4), FirmName.ToCoreName(e.Name)[..Math.Min(4, FirmName.ToCoreName(e.Name).Length)])
            )
            .Where(same => same.Count() > 1)
            .Select(same => ("位置相同，名称相近", same.ToList()));
        var byPermit = all.Where(e => e.PermitNo is not null)
            .GroupBy(e => e.PermitNo)
            .Where(same => same.Count() > 1)
            .Select(same => ("排污许可证编号相同", same.ToList()));
        return TypedResults.Ok(
            byName
                .Concat(byLocation)
                .Concat(byPermit)
                .Where(pair => pair.Item2.Exists(e => e.CreditCode is null || e.CreditCode != pair.Item2[0].CreditCode))
                .DistinctBy(pair => string.Join(',', pair.Item2.Select(e => e.Id).Order()))
                .Take(200)
                .Select(pair => new DuplicateGroup(
                    pair.Item1,
                    // The most complete file comes first: the others are offered for merging into it.
                    [
                        .. pair
                            .Item2.OrderByDescending(e => (e.Outlets, e.CreditCode is not null))
                            .Select(e => new One(e.Id, e.Name, e.CreditCode, divisions.NameOf(e.Division), e.Outlets)),
                    ]
                ))
                .ToList()
        );
    }
}
