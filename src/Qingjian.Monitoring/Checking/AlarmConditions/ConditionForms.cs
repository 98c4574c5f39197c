using Qingjian.Hj212;
using Qingjian.Judgement.AlarmConditions;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Checking.AlarmConditions;

/// <summary>A condition as somebody writes it.</summary>
/// <param name="Name">What it is called, 2 to 60 characters.</param>
/// <param name="Scope">Which outlets.</param>
/// <param name="Rule">Levels, durations, repeats, hours.</param>
/// <param name="Reason">Why it is made or changed, 2 to 500 characters.</param>
/// <param name="Version">Version the page was shown; 0 for a new one.</param>
internal sealed record ConditionForm(string Name, AlarmScope Scope, AlarmRule Rule, string Reason = "", long Version = 0);

/// <summary>Validates the form of an alarm condition.</summary>
internal static class ConditionForms
{
    public static async Task<Refusal?> Validate(ConditionForm form, string area, ISources sources, CancellationToken ct)
    {
        if (form.Name.Trim().Length is < 2 or > 60)
            return Refusal.OfField("alarm-name", "name", "请填写报警条件的名称，2到60个字，例如：锅炉二氧化硫逼近限值。");
        if (form.Reason.Trim().Length is 0 or > 500)
            return Refusal.OfField("reason-missing", "reason", "请填写设置或修改的理由，不超过500字。");
        return await Validate(form.Scope, area, sources, ct) ?? Validate(form.Rule);
    }

    /// <summary>Validates the rule of the condition.</summary>
    public static Refusal? Validate(AlarmRule rule)
    {
        if (AlarmRuleFaults.Validate(rule) is { } fault)
            return fault;
        var unknown = rule.Leaves().Select(leaf => leaf.Factor).FirstOrDefault(code => code.Length > 0 && Pollutants.Find(code) is null);
        return unknown is null ? null : Refusal.OfField("alarm-factor", "levels", $"没有编码为“{unknown}”的监测因子，请从列表中选择。");
    }

    /// <summary>Validates the selection of outlets.</summary>
    public static async Task<Refusal?> Validate(AlarmScope scope, string area, ISources sources, CancellationToken ct)
    {
        if (scope.Medium is { } medium && !Enum.IsDefined(medium))
            return Refusal.OfField("alarm-medium", "scope", "请选择废水、废气或不限。");
        if (!DivisionScope.Prefix(scope.Division).StartsWith(area, StringComparison.Ordinal) && scope.Division.Length > 0)
            return Refusal.OfField("alarm-division", "scope", "行政区须在本岗位的管辖范围之内。");
        if (scope.Industries.Count > 20 || scope.Industries.Any(industry => industry.Length is < 1 or > 4 || !industry.All(char.IsAsciiDigit)))
            return Refusal.OfField("alarm-industry", "scope", "行业填GB/T 4754代码的前几位数字，例如30、3011，最多20个。");
        if (scope.OutletIds.Count > 200)
            return Refusal.OfField("alarm-outlets", "scope", "一个条件最多指定200个排放口，如需更多，请按行业或行政区设置。");
        var found = scope.OutletIds.Count == 0 ? null : await sources.LoadOutlets([.. scope.OutletIds.Distinct()], ct);
        return found is null || found.Count == scope.OutletIds.Distinct().Count()
            ? null
            : Refusal.OfField("outlet-unknown", "scope", "部分排放口不存在或不在您的辖区，请从列表中选择。");
    }
}
