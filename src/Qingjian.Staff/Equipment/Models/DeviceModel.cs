using Qingjian.Staff.Library;
using Qingjian.Staff.Standard;

namespace Qingjian.Staff.Equipment.Models;

/// <summary>How a model is used. Whoever scans a label reads all of it.</summary>
internal sealed record ModelGuide(string Maker, string Parameters, string Troubleshooting, IReadOnlyList<GuideFile> Videos, IReadOnlyList<GuideFile> Manuals);

/// <summary>型号: what all devices of a model have in common, stored once for the whole installation. A model is created with its first device.</summary>
internal sealed class DeviceModel : IInstallationWide, IVersioned
{
    public const string Type = "equipment-model";

    public required string Id { get; init; }

    /// <summary>The division of whoever first described the model; that division and those above it may change it. Empty until then.</summary>
    public string KeptBy { get; set; } = "";
    public required string KindCode { get; init; }
    public required string KindName { get; init; }
    public required string Name { get; init; }
    public string Maker { get; set; } = "";
    public string Parameters { get; set; } = "";
    public string Troubleshooting { get; set; } = "";
    public List<GuideFile> Videos { get; set; } = [];
    public List<GuideFile> Manuals { get; set; } = [];
    public long Version { get; set; }

    /// <summary>The model with this name, added if it is new. Its id is derived from the name, so differences in blanks and capitals create no second
    /// model.</summary>
    public static async Task<DeviceModel> FindOrAdd(StaffDb db, EquipmentKind kind, string name, CancellationToken ct)
    {
        var id = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{kind.Code}:{UserInput.NameKey(name)}")), 0, 16);
        return await db.FindAsync<DeviceModel>([id], ct)
            ?? db.Add(
                new DeviceModel
                {
                    Id = id,
                    KindCode = kind.Code,
                    KindName = kind.Name,
                    Name = UserInput.Line(name),
                }
            ).Entity;
    }

    public bool CanBeEditedBy(Caller caller) =>
        caller.May(Permission.KeepEquipment) && (KeptBy.Length == 0 || KeptBy.StartsWith(caller.Division, StringComparison.Ordinal));

    public ModelGuide ToGuide() => new(Maker, Parameters, Troubleshooting, Videos, Manuals);

    public IEnumerable<GuideFile> Files() => Videos.Concat(Manuals);
}
