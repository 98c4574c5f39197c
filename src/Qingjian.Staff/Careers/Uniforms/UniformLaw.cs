using Qingjian.Platform.Core.Law;

namespace Qingjian.Staff.Careers.Uniforms;

/// <summary>What is issued in which climate and how long it has to last, as <c>law/uniforms</c> says.</summary>
internal sealed class UniformLaw(IOptions<StorageOptions> storage)
{
    private readonly LawTable<Body> tables = new(storage.Value, "uniforms");

    public IReadOnlyList<Garment> On(DateOnly day) => tables.On(day).Body.Garments;

    private sealed record Body(IReadOnlyList<Garment> Garments);
}

internal sealed record Garment(string Code, string Name, string Unit, IReadOnlyList<GarmentAllowance> Allowances)
{
    /// <summary>The allowance in a climate zone; null where the garment is not issued there.</summary>
    public GarmentAllowance? FindAllowance(ClimateZone zone) => Allowances.FirstOrDefault(each => each.ClimateZones.Contains(zone.InChinese()));
}

internal sealed record GarmentAllowance(IReadOnlyList<string> ClimateZones, int FirstPieces, int RenewedPieces, int ServiceYears);

internal enum ClimateZone
{
    [Label("热区")]
    Hot,

    [Label("亚热区")]
    Subtropical,

    [Label("南温区")]
    SouthTemperate,

    [Label("北温区")]
    NorthTemperate,

    [Label("寒区")]
    Cold,

    [Label("高寒区")]
    SevereCold,
}
