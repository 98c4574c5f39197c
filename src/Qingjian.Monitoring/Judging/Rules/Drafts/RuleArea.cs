using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Judging.Rules.Drafts;

/// <summary>A rule holds for the whole installation, so it may be introduced and put in force only by posts whose jurisdiction covers its whole area.</summary>
internal sealed class RuleArea(IHomeBureau home, IInstallationArea area)
{
    /// <summary>The field in which an uploaded law file names the installation's division.</summary>
    public const string Field = "brought_in_for";

    private const string AllowedPosts = "执法负责人、监控中心、监管科室或法制审核导入，再由该级的法制审核或局领导核对";

    /// <param name="Refused">Why the caller's post may not introduce rules, and who may; null where its jurisdiction is wide enough.</param>
    internal sealed record Answer(string? Refused);

    /// <summary>The installation's division; null while it has none.</summary>
    public Task<string?> Division(CancellationToken ct) => home.Division(ct);

    /// <summary>Why the caller's jurisdiction is too small, or null.</summary>
    public async Task<Refusal?> CheckCovered(CancellationToken ct) =>
        await area.CheckCovered("规则施行后", AllowedPosts, ct) is { } beyond ? Refusal.OfCaller("rule-beyond-area", beyond.Message) : null;
}
