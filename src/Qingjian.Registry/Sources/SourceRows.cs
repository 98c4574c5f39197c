using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Sources;

/// <summary>The rows of one file: now, or as they were stored at a past moment.</summary>
/// <param name="Outlets">Open ones first, by code.</param>
/// <param name="Factors">By outlet, in the order of the page.</param>
/// <param name="Standards">By outlet.</param>
/// <param name="Limits">By outlet.</param>
internal sealed record SourceRows(
    Enterprise Enterprise,
    IReadOnlyList<Outlet> Outlets,
    ILookup<string, Factor> Factors,
    ILookup<string, OutletStandard> Standards,
    ILookup<string, OutletLimit> Limits
)
{
    /// <summary>Null when the source was not registered then.</summary>
    public static async Task<SourceRows?> Read(RegistryDb db, string id, DateTimeOffset? moment, CancellationToken ct)
    {
        if (await db.AsOf(db.Enterprises.Where(e => e.Id == id), [id], moment, ct) is not [var enterprise])
            return null;
        var outlets = await db.AsOf(db.Outlets.Where(o => o.EnterpriseId == id), [id], moment, ct);
        List<string> outletIds = [.. outlets.Select(o => o.Id)];
        var factors = await db.AsOf(db.Factors.Where(f => outletIds.Contains(f.OutletId)), outletIds, moment, ct);
        var standards = await db.AsOf(db.Standards.Where(s => outletIds.Contains(s.OutletId)), outletIds, moment, ct);
        var limits = await db.AsOf(db.Limits.Where(l => outletIds.Contains(l.OutletId)), outletIds, moment, ct);
        return new(
            enterprise,
            [.. outlets.OrderBy(o => o.Closed).ThenBy(o => o.Code, StringComparer.Ordinal)],
            factors.OrderBy(f => f.Order).ThenBy(f => f.Code, StringComparer.Ordinal).ToLookup(f => f.OutletId),
            standards.ToLookup(s => s.OutletId),
            limits.ToLookup(l => l.OutletId)
        );
    }

    /// <summary>The factors, standards and limits that apply to an outlet of the file on a Beijing day.</summary>
    public OutletDuties DutiesOf(Outlet outlet, DateOnly day) =>
        SourceQuestions.BuildDuties(
            new(
                outlet.Id,
                Enterprise.Id,
                Enterprise.Name,
                outlet.Division,
                outlet.Code,
                outlet.Name,
                outlet.Medium,
                outlet.ReferenceOxygen,
                outlet.BuiltOn,
                outlet.Closed,
                outlet.Traits
            ),
            day,
            Factors[outlet.Id],
            Standards[outlet.Id],
            Limits[outlet.Id]
        );
}
