using Microsoft.Extensions.Configuration;
using Qingjian.Platform.Settings;

namespace Qingjian.Monitoring.Checking.Morning;

/// <summary>Whether an enterprise is asked about what looks like tampering, or that goes to the officers unannounced.</summary>
internal static class MorningSettings
{
    private const string Key = "Morning:AskAboutTampering";

    public static readonly SettingGroup Group = new("morning", "疑似弄虚作假是否先问企业", Key);

    internal sealed record View(SettingState State, bool AskAboutTampering);

    internal sealed record Request(long Version, bool AskAboutTampering);

    public static bool AsksAboutTampering(IConfiguration now) => now.GetValue<bool>(Key);

    public static void Map(RouteGroupBuilder settings)
    {
        settings.MapGet("/morning", Show).Requires(Duty.ManageSettings).WithSummary("查看疑似弄虚作假是否先问企业");
        settings.MapPut("/morning", Set).Requires(Duty.ManageSettings).WithSummary("设置疑似弄虚作假是否先问企业");
    }

    private static async Task<Ok<View>> Show(SettingsDesk desk, IConfiguration now, CancellationToken stop) =>
        TypedResults.Ok(new View(await desk.StateOf(Group, stop), AsksAboutTampering(now)));

    private static Task<Results<NoContent, ProblemHttpResult>> Set(Request request, SettingsDesk desk, CancellationToken stop) =>
        desk.Save(Group, new(request.Version, request.AskAboutTampering ? "可以先问" : "不问") { Values = { [Key] = $"{request.AskAboutTampering}" } }, stop);
}
