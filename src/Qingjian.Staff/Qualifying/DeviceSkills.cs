using Qingjian.Matters.Contract;
using Qingjian.Staff.Standard;

namespace Qingjian.Staff.Qualifying;

/// <summary>Answers dispatch's query about who is qualified to operate which device.</summary>
internal sealed class DeviceSkills(QualificationTerms terms, EquipmentLaw law) : IDeviceSkills
{
    public IReadOnlyList<TaskDevice> Kinds => [.. law.Now.Equipment.Select(kind => new TaskDevice(kind.Code, kind.Name))];

    public async Task<ILookup<string, string>> LoadQualifications(DateOnly day, IReadOnlyCollection<string> personIds, CancellationToken ct) =>
        (await terms.LoadHeld(personIds, day, ct))
            .SelectMany(his => his)
            .Where(held => held is { Row.DeviceKind: not null, Standing: QualificationStanding.Valid or QualificationStanding.Expiring })
            .Select(held => (held.Row.PersonId, Code: held.Row.DeviceKind!))
            .Distinct()
            .ToLookup(each => each.PersonId, each => each.Code);
}
