namespace Qingjian.Staff.Agencies;

/// <summary>登记编制 of an organisation.</summary>
internal static class SetEstablishment
{
    private const int MaxPosts = 9999;

    /// <param name="Version">0 where nothing is registered yet.</param>
    internal sealed record Request(
        long Version,
        [FormField("核定编制数", Optional = true, Hint = "只填本级的，不含下属机构。")] int? Quota = null,
        [FormField("局队站合一", Optional = true, Hint = "分局、执法大队和监测站是一个单位。")] bool Combined = false
    );

    public static bool MayCombine(OrganisationCard unit) =>
        unit.Kind is OrganisationKind.Bureau or OrganisationKind.Branch && AgencyTree.LevelOf(unit) == AgencyLevel.County;

    [Signals("people")]
    public static async Task<Refusal?> Handle(string id, Request request, StaffDb db, IPersonnel personnel, CancellationToken ct)
    {
        if ((await personnel.ListEmployers(ct)).FirstOrDefault(each => each.Card.Id == id) is not { Card: var unit })
            return Refusal.NotFound;
        if (request.Quota is < 0 or > MaxPosts)
            return Refusal.OfField("quota-unfit", "quota", $"编制数须是0到{MaxPosts}的整数。");
        if (request.Combined && !MayCombine(unit))
            return Refusal.OfField("combined-unfit", "combined", "只有县级的局或分局可以登记为局队站合一。");
        var plan = await db.Establishments.SingleOrDefaultAsync(each => each.Id == id, ct);
        if ((plan?.Version ?? 0) != request.Version)
            return Refusal.ChangedByOther;
        plan ??= db.Establishments.Add(new() { Id = id }).Entity;
        (plan.Quota, plan.Combined) = (request.Quota, request.Combined);
        var title = $"登记{unit.Name}的编制：{(plan.Quota is { } quota ? $"{quota}名" : "未核定")}{(plan.Combined ? "，局队站合一" : "")}";
        await db.Commit(new AuditRecord("establishment.set", "organisation", id, title), ct);
        return null;
    }
}
