using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Settings;
using Qingjian.Platform.Operations.SettingsPage;

namespace Qingjian.Platform.Core.Corrections;

/// <summary>Who approves a correction of something that others rely on.</summary>
public enum CorrectionApprover
{
    /// <summary>The head of the team, or a leader of the bureau.</summary>
    [Label("执法负责人或局领导")]
    Head,

    /// <summary>A leader of the bureau.</summary>
    [Label("局领导")]
    Leader,

    /// <summary>Any other officer, or a leader.</summary>
    [Label("另一名执法人员或领导")]
    Colleague,

    /// <summary>It takes effect at once, with its record.</summary>
    [Label("无需批准，仅留存记录")]
    Nobody,
}

/// <summary>Section <c>Corrections</c> of the settings.</summary>
public sealed class CorrectionOptions
{
    /// <summary>Who approves a correction of something that others rely on.</summary>
    public CorrectionApprover Approver { get; set; }
}

/// <summary>更正和撤回 on the page 系统设置.</summary>
internal static class CorrectionSettings
{
    public const string Section = "Corrections";
    public const Permission Colleague = Permission.HandleTasks;
    public static readonly SettingGroup Group = new("corrections", "更正和撤回", Section);

    internal sealed record View(SettingState State, CorrectionApprover Approver);

    internal sealed record Choice(
        long Version,
        [FormField("批准人", Hint = "除申请人外没有符合条件的人员时，依次改由执法负责人、另一名执法人员批准。已经提交的申请不受影响。")]
            CorrectionApprover Approver
    );

    /// <summary>The permissions that may approve; each further level applies where nobody but the requester holds a permission of the level before.</summary>
    public static IEnumerable<Permission[]> ListApproverLevels(CorrectionApprover approver)
    {
        if (approver == CorrectionApprover.Leader)
            yield return [Permission.ApproveFiling];
        if (approver != CorrectionApprover.Colleague)
            yield return [Permission.DispatchTasks, Permission.ApproveFiling];
        yield return [Colleague, Permission.ApproveFiling];
    }

    public static void Map(IEndpointRouteBuilder app)
    {
        var settings = app.SettingRoutes();
        settings.MapGet("/corrections", Show).Requires(Permission.ManageSettings).WithSummary("查看更正和撤回由谁批准");
        settings.MapPut("/corrections", Set).Requires(Permission.ManageSettings).WithSummary("设置更正和撤回由谁批准");
    }

    private static async Task<Ok<View>> Show(SettingsStore settingsStore, IOptions<CorrectionOptions> options, CancellationToken ct) =>
        TypedResults.Ok(new View(await settingsStore.LoadState(Group, ct), options.Value.Approver));

    private static async Task<Refusal?> Set(Choice choice, SettingsStore settingsStore, CancellationToken ct)
    {
        if (!Enum.IsDefined(choice.Approver))
            return Refusal.OfField("correction-approver", "approver", "请从列表中选择批准人。");
        var change = new SettingChange(choice.Version, choice.Approver.InChinese());
        change.Values[$"{Section}:{nameof(CorrectionOptions.Approver)}"] = $"{choice.Approver}";
        return await settingsStore.Save(Group, change, ct);
    }
}
