using Qingjian.Matters.Contract;

namespace Qingjian.Ambient.Laboratories.Stations;

/// <summary>One requirement on a station.</summary>
/// <param name="Has">Null where it is not known.</param>
/// <param name="Lacks">What is missing, by name.</param>
internal sealed record CapabilityCheck(string Name, string Unit, decimal? Has, decimal Needs, IReadOnlyList<string> Lacks);

/// <summary>能力核查: compares a station's current capability with the standard for its level.</summary>
internal sealed class StationCapability(AmbientDb db, LaboratoryLaw law, IInstrumentRegister register, IPersonnel personnel)
{
    internal sealed record Assessment(
        IReadOnlyList<Employee> People,
        IReadOnlyList<RegisteredInstrument> Instruments,
        IReadOnlyList<AccreditedItem> Items,
        IReadOnlyList<CapabilityCheck> Checks
    );

    private IReadOnlyList<Employee>? presentStaff;

    public async Task<Assessment> Assess(Laboratory station, CancellationToken ct)
    {
        var today = db.Today;
        var standard = law.Stations(today).Body;
        var needs = DivisionScope.Prefix(station.Division).Length < 6 ? standard.City : standard.County;
        var people = (presentStaff ??= await personnel.ListPresent(ct)).Where(person => person.OrganisationId == station.Id).ToList();
        var kinds = standard.Equipment.ToDictionary(kind => kind.Code, kind => kind.Name);

        // The organisation's cars and computers are not laboratory instruments.
        var instruments = (await register.ListInstruments(station.Id, today, ct))
            .Where(each => kinds.ContainsKey(each.KindCode) || each.Certificate is not null || each.Unfit is not null)
            .ToList();
        var items = await db.Set<AccreditedItem>().AsNoTracking().Where(item => item.LaboratoryId == station.Id).ToListAsync(ct);
        List<string> missingInstruments =
        [
            .. from code in needs.Codes
            let matching = instruments.FindAll(each => each.KindCode == code)
            where !matching.Exists(each => each.Unfit is null)
            select kinds.GetValueOrDefault(code, code) + (matching is [var first, ..] ? $"（{first.Unfit}）" : ""),
        ];
        List<string> missingItems =
        [
            .. from name in needs.AccreditedFor
            let matching = items.FindAll(each => each.Matrix is SampleMatrix.Water && ItemName.IsSame(each.Name, name))
            where !matching.Exists(each => each.IsValidOn(today))
            select name + (matching.Count > 0 ? "（不在有效期内）" : ""),
        ];
        return new(
            people,
            instruments,
            [.. items.OrderBy(item => item.Matrix).ThenBy(item => item.Name, StringComparer.Ordinal)],
            [
                new("实验室面积", "平方米", station.Area, needs.LaboratoryArea, []),
                new("在岗人员", "人", people.Count, needs.LeastPeople, []),
                new("基本仪器", "种", needs.Codes.Count - missingInstruments.Count, needs.Codes.Count, missingInstruments),
                new("基本项目", "项", needs.AccreditedFor.Count - missingItems.Count, needs.AccreditedFor.Count, missingItems),
            ]
        );
    }
}
