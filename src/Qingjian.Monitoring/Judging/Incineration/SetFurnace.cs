using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Judging.Incineration;

/// <summary>Sets the furnace behind an outlet: its name, probes that are not used, whether the public sees it.</summary>
internal static class SetFurnace
{
    /// <param name="Version">Version the page was shown; 0 while nothing is set.</param>
    internal sealed record Request(
        long Version,
        [FormField("名称", MaxLength = 40, Code = "furnace-name", Example = "例如：1号焚烧炉")] string Name,
        [FormField("不用的测点", Optional = true, Hint = "上部 i3331x，中部 i3332x；每一断面至少留一个。")] IReadOnlyList<string> SpareProbes,
        [FormField("公开", Optional = true)] bool Shown
    );

    public static void Map(RouteGroupBuilder incineration) =>
        incineration.MapPut("/furnaces/{outletId}", Handle).Requires(Permission.EditSources).WithSummary("登记焚烧炉的参数");

    [Signals("marks")]
    private static async Task<Refusal?> Handle(string outletId, Request request, MonitoringDb db, ISources sources, JudgeFurnace furnaces, CancellationToken ct)
    {
        if (await sources.DutiesOf(outletId, db.Today, ct) is not { } duties || furnaces.FindRule(duties) is null)
            return Refusal.NotFound;
        if (FormFields.Validate(request) is { } invalid)
            return invalid;
        var spare = request.SpareProbes.Select(code => code.Trim()).Where(code => code.Length > 0).Distinct().Order(StringComparer.Ordinal).ToList();
        if (spare.Find(code => code.Length != 6 || !code.StartsWith("i333", StringComparison.Ordinal)) is { } invalidCode)
            return Refusal.OfField("furnace-probe", "spareProbes", $"“{invalidCode}”不是炉温测点的编码，应为 i3331x（上部）或 i3332x（中部）。");
        var row = await db.Furnaces.FirstOrDefaultAsync(furnace => furnace.OutletId == outletId, ct);
        if (row is null)
            db.Furnaces.Add(
                row = new()
                {
                    OutletId = outletId,
                    EnterpriseId = duties.Outlet.EnterpriseId,
                    Division = duties.Outlet.Division,
                    Name = "",
                }
            );
        else
            db.ExpectVersion(row, request.Version);
        (row.Name, row.SpareProbes, row.Shown) = (request.Name.Trim(), spare, request.Shown);
        await db.Commit(
            new AuditRecord(
                "furnace.set",
                "furnace",
                outletId,
                $"设置{duties.Outlet.EnterpriseName}{row.Name}"
                    + (spare.Count > 0 ? $"，不用测点{string.Join('、', spare)}" : "")
                    + (row.Shown ? "" : "，不公开")
            ),
            ct
        );
        return null;
    }
}
