using Qingjian.Judgement.Electricity;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Devices.Meters;

/// <summary>What is entered of a meter.</summary>
/// <param name="OffShare">This meter's own share of rated power below which it is off, 0 to 1.</param>
/// <param name="IdleShare">This meter's own share of rated power below which it is idle, 0 to 1.</param>
/// <param name="Version">Version the page showed; 0 for a new one.</param>
internal sealed record MeterForm(
    [FormField("企业")] string EnterpriseId,
    [FormField("设备名称", MaxLength = 60, Code = "meter-name", Example = "例如：窑尾除尘风机")] string Name,
    [FormField("类别")] MeterKind Kind,
    [FormField("额定功率（千瓦）", Min = 0.001, Max = 100_000, Code = "meter-rated")] decimal RatedKw,
    [FormField("互感器变比", Min = 0.001, Max = 10_000, Code = "meter-ratio", Hint = "如数采仪上报的已是一次侧功率，请填1")] decimal CtRatio,
    [FormField("用电数采仪MN", Code = "meter-logger", Example = "已登记的24位设备唯一标识")] string Mn,
    [FormField("设施编码", Code = "meter-code", Hint = "HJ 212-2025 的 d 编码，每台设备一个", Example = "例如：d10001")] string Code,
    decimal? OffShare = null,
    decimal? IdleShare = null,
    long Version = 0
)
{
    /// <summary>Outlet of the enterprise whose fan, pump or treatment it drives; null for none, or where there is only one.</summary>
    public string? OutletId { get; init; }
}

/// <summary>What is entered of a linkage.</summary>
/// <param name="EnterpriseId">The enterprise.</param>
/// <param name="Version">Version the page showed; 0 for a new one.</param>
internal sealed record LinkageForm(
    string EnterpriseId,
    [FormField("名称", MaxLength = 60, Code = "linkage-name", Example = "例如：窑磨与除尘、脱硝")] string Name,
    [FormField("生产设施", Code = "linkage-production")] IReadOnlyList<string> Production,
    [FormField("治理设施", Code = "linkage-treatment")] IReadOnlyList<string> Treatment,
    [FormField("要求")] LinkageRelation Relation,
    [FormField("提前启动（分钟）", Max = 240, Optional = true, Code = "linkage-minutes")] int LeadMinutes = 0,
    [FormField("延后停止（分钟）", Max = 240, Optional = true, Code = "linkage-minutes")] int LagMinutes = 0,
    long Version = 0
);

/// <summary>Validates the forms of meters and linkages.</summary>
internal static partial class MeterForms
{
    public static Refusal? Validate(MeterForm form, Station? logger, IReadOnlyCollection<MeterPoint> others)
    {
        if (!Enum.IsDefined(form.Kind))
            return Refusal.OfField("meter-kind", "kind", "请选择生产设施、治理设施或总用电。");
        if (FormFields.Validate(form) is { } invalid)
            return invalid;
        if (form.OffShare is < 0 or > 1 || form.IdleShare is < 0 or > 1 || form.OffShare > form.IdleShare)
            return Refusal.OfField("meter-shares", "idleShare", "停机、待机阈值是额定功率的比例（0至1），停机阈值不能高于待机阈值。");
        if (logger is null || logger.EnterpriseId != form.EnterpriseId)
            return Refusal.OfField("meter-logger", "mn", "该企业未登记该MN的数采仪，请先在“一源一档”中登记用电数采仪。");
        if (!FacilityCode().IsMatch(form.Code))
            return Refusal.OfField("meter-code", "code", "设施编码以字母d开头，后接字母或数字，例如d10001。");
        if (others.FirstOrDefault(other => string.Equals(other.Mn, form.Mn, StringComparison.OrdinalIgnoreCase) && other.Code == form.Code) is { } twin)
            return Refusal.OfField("meter-twice", "code", $"该数采仪的{form.Code}已登记为“{twin.Name}”，一个编码只能对应一台设备。");
        return null;
    }

    public static Refusal? Validate(LinkageForm form, IReadOnlyCollection<MeterPoint> meters)
    {
        if (!Enum.IsDefined(form.Relation))
            return Refusal.OfField("linkage-relation", "relation", "请选择全部治理设施运行或任一台运行。");
        if (FormFields.Validate(form) is { } invalid)
            return invalid;
        if (!AreMetersOfKind(form.Production, MeterKind.Production))
            return Refusal.OfField("linkage-production", "production", "请选择本企业至少一台生产设施。");
        return AreMetersOfKind(form.Treatment, MeterKind.Treatment)
            ? null
            : Refusal.OfField("linkage-treatment", "treatment", "请选择本企业至少一台治理设施。");

        bool AreMetersOfKind(IReadOnlyList<string> ids, MeterKind kind) =>
            ids.All(id => meters.Any(meter => meter.Id == id && meter.Kind == kind && meter.EnterpriseId == form.EnterpriseId && meter.RetiredAt is null));
    }

    [GeneratedRegex("^d[0-9A-Za-z]{1,11}$")]
    private static partial Regex FacilityCode();
}
