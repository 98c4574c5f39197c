using Qingjian.Platform.Core.Settings;
using Qingjian.Platform.Operations.SettingsPage;

namespace Qingjian.Insight.Reports;

/// <summary>自动报告 on the page 系统设置: the areas whose reports are drafted automatically.</summary>
internal static class ReportSettings
{
    private const int MaxAreas = 200;
    public static readonly SettingGroup Group = new("reports", "自动报告", "Reports:Divisions");

    internal sealed record View(SettingState State, IReadOnlyList<Area> Areas);

    internal sealed record Area(string Code, string Name);

    internal sealed record Choice(long Version, List<string> Divisions);

    public static void Map(IEndpointRouteBuilder app)
    {
        var settings = app.SettingRoutes();
        settings.MapGet("/reports", Show).Requires(Permission.ManageSettings).WithSummary("查看自动起草报告的区域");
        settings.MapPut("/reports", Set).Requires(Permission.ManageSettings).WithSummary("设置自动起草报告的区域");
    }

    private static async Task<Ok<View>> Show(SettingsStore settingsStore, IOptions<ReportOptions> options, IDivisions divisions, CancellationToken ct) =>
        TypedResults.Ok(
            new View(await settingsStore.LoadState(Group, ct), [.. options.Value.Divisions.Select(code => new Area(code, divisions.NameOf(code)))])
        );

    private static async Task<Refusal?> Set(Choice choice, SettingsStore settingsStore, IDivisions divisions, CancellationToken ct)
    {
        var codes = choice.Divisions.Distinct().Order(StringComparer.Ordinal).ToList();
        if (codes.Count > MaxAreas || codes.Exists(code => code is null || divisions.Find(code) is null))
            return Refusal.OfField("report-areas", "divisions", $"请从列表中选择区域，最多 {MaxAreas} 个。");
        var change = new SettingChange(choice.Version, codes.Count == 0 ? "不自动起草" : string.Join("、", codes.Select(divisions.NameOf)));
        foreach (var (at, code) in codes.Index())
            change.Values[$"Reports:Divisions:{at}"] = code;
        return await settingsStore.Save(Group, change, ct);
    }
}
