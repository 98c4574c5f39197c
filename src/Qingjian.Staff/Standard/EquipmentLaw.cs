using Qingjian.Platform.Core.Law;

namespace Qingjian.Staff.Standard;

/// <summary>The kinds of equipment, and how many an agency has to have, as <c>law/equipment-standard</c> says.</summary>
internal sealed class EquipmentLaw(IOptions<StorageOptions> storage, TimeProvider clock)
{
    private readonly LawTable<EquipmentStandard> enforcementTables = new(storage.Value, "equipment-standard");
    private readonly LawTable<EquipmentStandard> laboratoryTables = new(storage.Value, "station-standard");

    /// <summary>The standard that an enforcement agency must meet.</summary>
    public EquipmentStandard OfEnforcement => enforcementTables.On(Today).Body;

    /// <summary>Every kind that can be registered: the instruments of laboratories too.</summary>
    public EquipmentStandard Now => new([.. OfEnforcement.Equipment, .. laboratoryTables.On(Today).Body.Equipment]);

    private DateOnly Today => BeijingTime.DayOf(clock.GetUtcNow());
}

internal sealed record EquipmentStandard(IReadOnlyList<EquipmentKind> Equipment)
{
    public EquipmentKind? Find(string code) => Equipment.FirstOrDefault(kind => kind.Code == code);
}

/// <summary>What the quantity of a kind is counted for.</summary>
internal enum CountedFor
{
    Persons,
    Agency,
    Office,

    /// <summary>选配: as the work needs it.</summary>
    Demand,
}

/// <param name="Code">B01 and on for 标配, X01 and on for 选配: the line of its table.</param>
/// <param name="Name">As the standard prints it.</param>
/// <param name="Quantity">Null for 选配.</param>
/// <param name="Persons">The number of persons for whom the quantity is needed once; null unless the kind is counted per person.</param>
internal sealed record EquipmentKind(string Code, string Category, string Name, string Unit, CountedFor CountedFor, LevelQuantity? Quantity, int? Persons);

internal sealed record LevelQuantity(int Province, int City, int County);
