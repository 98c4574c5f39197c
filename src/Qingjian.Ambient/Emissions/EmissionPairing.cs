using Qingjian.Ambient.Contract;

namespace Qingjian.Ambient.Emissions;

/// <summary>Pairs an emitted pollutant with the ambient concentration that it is compared with.</summary>
/// <param name="Emitted">HJ 212 code at the outlets.</param>
/// <param name="Measured">Code at the sites.</param>
internal sealed record EmissionPairing(string Key, string Name, string Emitted, SiteKind Kind, string Measured)
{
    public static readonly EmissionPairing[] All =
    [
        new("nitrogen", "氮氧化物", "a21002", SiteKind.Air, "a21004"),
        new("sulphur", "二氧化硫", "a21026", SiteKind.Air, "a21026"),
        new("dust", "颗粒物", "a34013", SiteKind.Air, "a34004"),
        // Automatic river stations measure the permanganate index, not COD.
        new("oxygen-demand", "化学需氧量", "w01018", SiteKind.Water, "w01019"),
        new("ammonia", "氨氮", "w21003", SiteKind.Water, "w21003"),
        new("phosphorus", "总磷", "w21011", SiteKind.Water, "w21011"),
    ];
}
