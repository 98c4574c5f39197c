using Qingjian.Platform.Core.Overview;
using Qingjian.Staff.Careers;

namespace Qingjian.Staff.Agencies;

/// <summary>机构编制: the tree of agencies, each with its authorised posts compared with its actual staff.</summary>
internal static class ReadAgencies
{
    /// <param name="Quota">Sum of the quotas that are registered; null where none is.</param>
    /// <param name="Vacant">Posts not filled, summed over the organisations with a quota and a file for everybody; null where there is none.</param>
    /// <param name="Unknown">Organisations that <paramref name="Vacant"/> leaves out.</param>
    internal sealed record Strength(
        int? Quota,
        int? Vacant,
        int Unknown,
        Figure Established,
        Figure OnPost,
        Figure Lent,
        Figure Borrowed,
        Figure Certified,
        Figure Uncertified,
        Figure Lapsed,
        Figure Unfiled
    );

    /// <param name="MayCombine">Whether the unit is a bureau or branch of a county.</param>
    /// <param name="Duties">For a unit of 局队站合一: who is on post for each of its three functions.</param>
    /// <param name="IssuesAs">The bureau in whose name its papers go out; null where none is registered.</param>
    /// <param name="OwnPowers">What the unit may also do in its own name.</param>
    /// <param name="Whole">The figures including all units below it.</param>
    internal sealed record Node(
        string Id,
        string Name,
        string ShortName,
        AgencyLevel Level,
        bool MayCombine,
        bool Combined,
        IReadOnlyList<Figure> Duties,
        string? IssuesAs,
        IReadOnlyList<string> OwnPowers,
        long Version,
        Strength Own,
        Strength Whole,
        IReadOnlyList<Node> Below
    );

    public static async Task<Ok<List<Node>>> Handle(
        StaffDb db,
        IPersonnel personnel,
        IOfficers officers,
        ListStaff staff,
        IssuingNames names,
        CancellationToken ct
    )
    {
        var (today, employers) = (db.Today, await personnel.ListEmployers(ct));
        var tree = new AgencyTree(employers);
        var people = (await staff.Rows(new ListQuery(), ct)).ToLookup(row => row.OrganisationId);
        var establishments = await db.Establishments.AsNoTracking().ToDictionaryAsync(plan => plan.Id, ct);
        var bureaux = new Dictionary<string, string?>();
        foreach (var county in employers.Select(each => each.Card.Division[..6]).Distinct())
            bureaux[county] = (await officers.FindCovering(county, OrganisationKind.Bureau, ct))?.Name;
        return TypedResults.Ok(BuildNodes(null));

        List<Node> BuildNodes(string? parent) =>
            [
                .. from unit in tree.ListChildren(parent)
                let plan = establishments.GetValueOrDefault(unit.Id)
                let combined = plan is { Combined: true } && SetEstablishment.MayCombine(unit)
                let ownFilter = $"agency={unit.Id}&own=true"
                select new Node(
                    unit.Id,
                    unit.Name,
                    unit.ShortName,
                    AgencyTree.LevelOf(unit),
                    SetEstablishment.MayCombine(unit),
                    combined,
                    combined ? CountByFunction(people[unit.Id], ownFilter) : [],
                    bureaux[unit.Division[..6]],
                    names.ListOwnPowers(unit, today),
                    plan?.Version ?? 0,
                    Count([GetUnit(unit.Id)], ownFilter),
                    Count([.. tree.ListSubtreeIds(unit.Id).Select(GetUnit)], $"agency={unit.Id}"),
                    BuildNodes(unit.Id)
                ),
            ];

        Unit GetUnit(string id) => new(establishments.GetValueOrDefault(id)?.Quota, [.. people[id].SelectMany(ListStaff.ListTabs)]);
    }

    private sealed record Unit(int? Quota, List<string> Tabs)
    {
        public int? Vacant => Quota is not { } quota || Tabs.Contains("unfiled") ? null : Math.Max(0, quota - Tabs.Count(tab => tab == "established"));
    }

    private static List<Figure> CountByFunction(IEnumerable<ListStaff.Row> people, string filter) =>
        [
            .. Enum.GetValues<StaffWork>()
                .Select(work => new Figure(
                    work.InChinese(),
                    people.Count(row => row.Work == work && ListStaff.ListTabs(row).Contains("onPost")),
                    "人",
                    $"在岗并且档案中从事{work.InChinese()}的人员。",
                    $"/staff-files?{filter}&work={new EnumParameter<StaffWork>(work)}&state=onPost"
                )),
        ];

    private static Strength Count(List<Unit> units, string filter)
    {
        var counts = units.SelectMany(unit => unit.Tabs).CountBy(tab => tab).ToDictionary();
        var established = BuildFigure("established", "在编", "档案中为在编的人员，含借出的，不含借入的和未建档的。");
        var unfiled = BuildFigure("unfiled", "未建档", "尚未填写编制的人员。");
        var (onPost, lent) = (
            BuildFigure("onPost", "在岗", "未离岗、今天未借出的人员，含编外的和借入的。"),
            BuildFigure("lent", "借出", "今天借调在其他单位的人员。")
        );
        return new(
            SumKnown(units.ConvertAll(unit => unit.Quota)),
            SumKnown(units.ConvertAll(unit => unit.Vacant)),
            units.Count(unit => unit.Vacant is null),
            unfiled.Value > 0 && unfiled.Value == onPost.Value + lent.Value ? established with { Value = null } : established,
            onPost,
            lent,
            BuildFigure("borrowed", "借入", "今天从其他单位借调来的人员。"),
            BuildFigure("certified", "持证", "在岗并且执法证今天有效的人员，不含岗位培训超期的。"),
            BuildFigure("uncertified", "缺证", "在岗、从事综合执法而没有有效执法证的人员，以及执法证因岗位培训超期而失效的。"),
            BuildFigure("lapsed", "培训超期", "最近一次岗位培训已超过规定年限的人员，不含未登记培训的。"),
            unfiled
        );

        Figure BuildFigure(string tab, string title, string definition) =>
            new(title, counts.GetValueOrDefault(tab), "人", definition, $"/staff-files?{filter}&state={tab}");
    }

    private static int? SumKnown(List<int?> known) => known.Exists(each => each is not null) ? known.Sum() : null;
}
