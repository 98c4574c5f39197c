namespace Qingjian.Registry.Contract;

/// <summary>The units that a form can name: the bureau's own organisations and the outside departments.</summary>
public interface IUnits
{
    /// <summary>Loads all units that are in use, whatever the caller's area.</summary>
    Task<UnitBook> LoadBook(CancellationToken ct);
}

/// <summary>What an outside department is.</summary>
public enum DepartmentKind
{
    /// <summary>Any department of a government that has no kind of its own here.</summary>
    [Label("其他部门")]
    Other,

    /// <summary>公安.</summary>
    [Label("公安机关")]
    Police,

    /// <summary>检察院.</summary>
    [Label("检察院")]
    Procuratorate,

    /// <summary>法院.</summary>
    [Label("法院")]
    Court,

    /// <summary>Of a province, a city or a county.</summary>
    [Label("人民政府")]
    Government,

    /// <summary>Government of a town, or office of a subdistrict.</summary>
    [Label("乡镇街道")]
    Township,

    /// <summary>生态环境部门, this one or another.</summary>
    [Label("生态环境部门")]
    Environment,
}

/// <summary>A unit that a form can name.</summary>
/// <param name="Id">Id of the organisation, or of the department.</param>
/// <param name="Name">Full name, as papers print it.</param>
/// <param name="OtherNames">Short, former and mistyped names that mean it.</param>
/// <param name="Kind">What it is.</param>
/// <param name="Division">Code of the division for which it answers.</param>
/// <param name="Own">An organisation of the bureau, whose people have an inbox here.</param>
public sealed record NamedUnit(string Id, string Name, IReadOnlyList<string> OtherNames, DepartmentKind Kind, string Division, bool Own)
{
    /// <summary>Full name of the branch whose enforcement team this is; null for every other unit.</summary>
    public string? PartOf { get; init; }
}

/// <summary>Finds the unit that a text means.</summary>
/// <param name="all">The units.</param>
public sealed class UnitBook(IReadOnlyList<NamedUnit> all)
{
    private readonly ILookup<string, NamedUnit> byName = all.ToLookup(unit => UserInput.NameKey(unit.Name));
    private readonly ILookup<string, NamedUnit> byOtherName = all.SelectMany(
            unit => unit.OtherNames.Select(UserInput.NameKey).Distinct(),
            (unit, key) => (unit, key)
        )
        .ToLookup(each => each.key, each => each.unit);

    /// <summary>The units, the bureau's own first.</summary>
    public IReadOnlyList<NamedUnit> All => all;

    /// <summary>The unit of this name or other name; null when there is none, or when it cannot be told which is meant.</summary>
    /// <param name="text">As it was typed or stored.</param>
    /// <param name="division">Where the matter lies. Of several with one short name, such as 城管局, the nearest that covers it is meant.</param>
    public NamedUnit? Find(string? text, string division)
    {
        var key = UserInput.NameKey(text ?? "");
        var candidates = (byName.Contains(key) ? byName[key] : byOtherName[key].Where(CanBeMeant)).ToList();
        if (candidates.Count < 2)
            return candidates.FirstOrDefault();
        var nearest = candidates.Where(Covers).GroupBy(unit => DivisionScope.Prefix(unit.Division).Length).MaxBy(same => same.Key);
        return nearest?.ToList() is [var only] ? only : null;

        bool Covers(NamedUnit unit) => division.StartsWith(DivisionScope.Prefix(unit.Division), StringComparison.Ordinal);

        // A short name without a place never means another county's department.
        bool CanBeMeant(NamedUnit unit) => unit.Own || Covers(unit) || key.StartsWith(unit.Name[..Math.Min(2, unit.Name.Length)], StringComparison.Ordinal);
    }

    /// <summary>Refuses a name that is not in the register, to a caller who may add it; else null.</summary>
    public Refusal? CheckKnown(string field, string? text, string division, UnitOfWork work)
    {
        ArgumentNullException.ThrowIfNull(work);
        Rule<string?> knownUnitRule = new(
            "unit-unknown",
            "部门在部门名录中",
            "",
            name => Find(name, division) is null,
            $"部门名录中没有“{UserInput.Text(text)}”，请从列表中选择，或先将其加入名录。"
        )
        {
            Field = field,
        };
        return work.Caller.May(Permission.CheckOrders) ? knownUnitRule.CheckNow(text) : null;
    }
}
