namespace Qingjian.Matters.Draws;

/// <summary>Another department of a joint draw with its inspectors.</summary>
/// <param name="Department">One of its names in the register of departments.</param>
/// <param name="Inspectors">Their names.</param>
internal sealed record JointPartner(string Department, IReadOnlyList<string> Inspectors);

/// <summary>Checks the departments of a joint draw against the register, and offers the inspectors whom they sent before.</summary>
internal sealed class JointPartners(MattersDb db, IUnits units)
{
    private const int MaxPeople = 2000;
    private const int MaxNameLength = 30;

    /// <summary>The inspectors of earlier draws under their departments' present names, those of the latest draw first. Voided draws are skipped.</summary>
    public async Task<List<JointPartner>> ListEarlier(CancellationToken ct)
    {
        var book = await units.LoadBook(ct);
        var earlier = await (
            from draw in db.Set<Draw>()
            join lists in db.Set<DrawLists>() on draw.Id equals lists.Id
            where draw.State != DrawState.Voided
            orderby draw.PreparedAt descending, draw.Id
            select new { draw.Division, lists.Inspectors }
        ).ToListAsync(ct);
        return
        [
            .. from draw in earlier
            from person in draw.Inspectors
            where person.Department is not null
            group person.Name by book.Find(person.Department, draw.Division)?.Name ?? person.Department into same
            select new JointPartner(same.Key!, [.. same.Distinct()]),
        ];
    }

    /// <summary>Returns the chosen partners, each department under its full name, or a refusal.</summary>
    public async Task<Outcome<List<JointPartner>>> Validate(IReadOnlyList<JointPartner> chosen, CancellationToken ct)
    {
        var (book, read) = (await units.LoadBook(ct), new List<JointPartner>());
        foreach (var partner in chosen)
        {
            if (book.Find(partner?.Department, db.Caller.DivisionCode) is not { Own: false } unit)
                return Refusal.OfField("unit-unknown", "jointInspectors", "请从部门名录中选择本局以外的部门；如名录中没有，请先添加。");
            List<string> names =
            [
                .. (partner!.Inspectors ?? []).Select(name => UserInput.Line(name)).Where(name => name.Length > 0).DistinctBy(UserInput.NameKey),
            ];
            if (names.Count is 0 or > MaxPeople || names.Exists(name => name.Length > MaxNameLength))
                return Refusal.OfField("joint-inspectors", "jointInspectors", $"请逐个选择{unit.Name}的检查人员，每个姓名不超过{MaxNameLength}个字。");
            read.Add(new(unit.Name, names));
        }
        return read;
    }
}
